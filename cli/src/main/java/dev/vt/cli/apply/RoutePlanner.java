package dev.vt.cli.apply;

import dev.vt.cli.apply.ProjectPlan.Phase;
import dev.vt.cli.apply.Step.Change;
import dev.vt.manifest.ProjectFile.Route;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Plans the routes that are not part of a manifest. */
final class RoutePlanner implements ResourcePlanner {
    @Override
    public void plan(ProjectState state, ProjectPlan plan) {
        state.declared.forEach(env -> plan(state, plan, env));
    }

    private static void plan(ProjectState state, ProjectPlan plan, DeclaredEnv env) {
        Map<String, RouteItem> left = new LinkedHashMap<>();
        state.actual(env).routes().stream()
                .filter(route -> !route.isInManifest())
                .forEach(route -> left.put(route.declared().address(), route));
        for (Route wanted : env.settings().routes()) {
            RouteItem actual = left.remove(wanted.address());
            if (actual == null || !actual.declared().equals(wanted)) {
                plan.add(Phase.PROCESSES, state.existing(env), step(state, env, actual, wanted));
            }
        }
        // Before the deploys, because a manifest may take over the address.
        left.forEach((address, route) -> plan.addUndeclared(
                Phase.PREREQUISITES,
                new Step(Change.delete("route", name(address, env), ""), () -> delete(state, route))));
    }

    private static Step step(ProjectState state, DeclaredEnv env, @Nullable RouteItem actual, Route wanted) {
        String name = name(wanted.address(), env);
        if (actual == null) {
            return new Step(
                    Change.create("route", name, "to " + wanted.process() + ":" + wanted.port()),
                    () -> create(state, env, wanted));
        }
        if (!actual.kind().equals(wanted.kind())) {
            return new Step(new Change("update", "route", name, actual.kind() + " -> " + wanted.kind(), true), () -> {
                delete(state, actual);
                create(state, env, wanted);
            });
        }
        Map<String, Object> before = settings(actual.declared());
        Map<String, Object> patch = settings(wanted);
        patch.entrySet().removeAll(before.entrySet());
        return new Step(
                Change.update("route", name, String.join(", ", patch.keySet())),
                () -> state.send("PATCH", state.reader.path("routes", actual.id()), patch));
    }

    private static String name(String address, DeclaredEnv env) {
        return address + " of " + env.reference();
    }

    private static void create(ProjectState state, DeclaredEnv env, Route route) {
        Map<String, Object> body = settings(route);
        body.put("kind", route.kind());
        body.put("listen_port", route.listenPort());
        Optional.ofNullable(route.hostname()).ifPresent(hostname -> body.put("hostname", hostname));
        Optional.ofNullable(route.pathPrefix()).ifPresent(prefix -> body.put("path_prefix", prefix));
        state.send("POST", state.envPath(env) + "/routes", body);
    }

    private static void delete(ProjectState state, RouteItem route) {
        state.send("DELETE", state.reader.path("routes", route.id()), null);
    }

    /** Returns the members that both a create and an update request have. */
    private static Map<String, Object> settings(Route route) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("target", Map.of("process_type", route.process(), "port", route.port()));
        body.put("proxy_protocol", route.proxyProtocol());
        body.put("backend_expects_proxy_protocol", route.backendExpectsProxyProtocol());
        body.put("ipv4", route.ipv4());
        body.put("allow_no_sni", route.allowNoSni());
        if (route.kind().equals("http")) {
            body.put(
                    "options",
                    new TreeMap<>(Map.of(
                            "strip_prefix", route.stripPrefix(),
                            "sticky", route.sticky(),
                            "compress", route.compress(),
                            "http2", route.http2(),
                            "max_body_bytes", route.maxBodyBytes(),
                            "allow", route.allow(),
                            "redirect_to", route.redirectTo())));
        }
        return body;
    }
}
