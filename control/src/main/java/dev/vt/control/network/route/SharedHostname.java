package dev.vt.control.network.route;

import dev.vt.control.apps.env.Env;
import java.util.List;
import java.util.Objects;

/**
 * The users of a hostname, seen from one environment. Environments of one org can share a hostname that has only HTTP routes. Pure.
 *
 * @param routes the live routes of the hostname, oldest first
 */
record SharedHostname(Env env, List<Route> routes) {
    SharedHostname {
        routes = List.copyOf(routes);
    }

    /** Whether another environment uses the hostname. */
    boolean hasOthers() {
        return !routes.stream().allMatch(this::isOwn);
    }

    /** Whether only other environments use the hostname. */
    boolean isNewcomer() {
        return hasOthers() && routes.stream().noneMatch(this::isOwn);
    }

    /** Whether the environment may have this route, provided that its path is free. */
    boolean admits(RouteDefinition route) {
        return !hasOthers()
                || (route.http()
                        && routes.stream()
                                .allMatch(each -> each.definition().http()
                                        && Objects.equals(
                                                each.row().orgId(), env.owner().orgId())));
    }

    boolean isOwn(Route route) {
        return env.id().equals(route.row().envId());
    }
}
