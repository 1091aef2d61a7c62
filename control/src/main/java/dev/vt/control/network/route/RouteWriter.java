package dev.vt.control.network.route;

import dev.vt.control.apps.env.Env;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.iam.quota.Dimension;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the route events of one environment into a draft. {@link #finish} then adds the claims for all of them
 * together, so that a creation can claim what a deletion in the same batch releases. Used by one thread.
 */
final class RouteWriter {
    /** Owns the ports that TLS routes share, so that a raw route cannot take one. */
    private static final AggregateKey TLS_LISTENER = new AggregateKey("listener", "tls");

    /** Owns a hostname and port that HTTP routes share, so that a passthrough route cannot take them. */
    private static final AggregateKey HTTP_LISTENER = new AggregateKey("listener", "http");

    private final Routes routes;
    private final Draft draft;
    private final Env env;
    private final @Nullable String correlationId;

    /** The version of each hostname's row and the routes that it counts, which are read once. */
    private record Snapshot(Routes.Name name, SharedHostname users) {}

    private final Map<String, Snapshot> snapshots = new HashMap<>();
    private final Map<String, Integer> hostnames = new TreeMap<>();
    private final Map<Integer, Integer> tlsPorts = new TreeMap<>();
    private final List<Runnable> claims = new ArrayList<>();
    private final List<Route> deletedRoutes = new ArrayList<>();
    private final List<RouteDefinition> createdRoutes = new ArrayList<>();
    private long added;
    private long rawPorts;

    RouteWriter(Routes routes, Draft draft, Env env, @Nullable String correlationId) {
        this.routes = routes;
        this.draft = draft;
        this.env = env;
        this.correlationId = correlationId;
    }

    /** Returns whether an event was appended, as do {@link #update} and {@link #delete}. */
    boolean create(String id, RouteDefinition route, RouteDecider.Facts facts) {
        AggregateKey key = Route.TYPE.key(id);
        draft.expect(key, 0);
        String hostname = route.hostname();
        // The facts may be older than the snapshot that the preconditions name.
        if (hostname != null && !snapshot(hostname).users().admits(route)) {
            draft.refuse(RouteDecider.hostnameTaken(hostname));
        }
        claims.add(() -> claim(key, route));
        createdRoutes.add(route);
        return decided(key, route, 1, new RouteState.Absent(), new RouteCommand.Create(route), facts);
    }

    boolean update(Route route, RouteDefinition wanted, RouteDecider.Facts facts) {
        draft.expect(route.key(), route.row().resourceVersion());
        return decided(route.key(), wanted, 0, route.state(), new RouteCommand.Update(wanted), facts);
    }

    boolean delete(Route route) {
        draft.expect(route.key(), route.row().resourceVersion());
        boolean deleted = decided(
                route.key(),
                route.definition(),
                -1,
                route.state(),
                new RouteCommand.Delete(),
                new RouteDecider.Facts(null, false));
        if (deleted) {
            draft.require(new Precondition.ReleaseAll(route.key()));
            deletedRoutes.add(route);
        }
        return deleted;
    }

    private boolean decided(
            AggregateKey key,
            RouteDefinition route,
            int delta,
            RouteState state,
            RouteCommand command,
            RouteDecider.Facts facts) {
        boolean changed = draft.decided(RouteDecider.decide(state, command, facts), event -> encode(key, route, event));
        if (changed) {
            count(route, delta);
        }
        return changed;
    }

    /** Adds the claims; nothing may be written afterwards. */
    void finish() {
        requireQuota();
        hostnames.forEach(this::claimHostname);
        tlsPorts.forEach(this::releaseIfUnused);
        deletedRoutes.stream()
                .map(Route::definition)
                .filter(RouteDefinition::http)
                .forEach(this::releaseIfLast);
        claims.forEach(Runnable::run);
    }

    private Snapshot snapshot(String hostname) {
        // The row is read before the routes, so that a change in between repeats the attempt.
        return snapshots.computeIfAbsent(
                hostname, name -> new Snapshot(routes.hostname(name), new SharedHostname(env, routes.named(name))));
    }

    /**
     * Gives the claim on a hostname to the environment of its oldest remaining route, or releases it. The claim must not stay with an
     * environment without a route, because deleting that environment would release it.
     */
    private void claimHostname(String hostname, int delta) {
        Snapshot read = snapshot(hostname);
        draft.require(new Precondition.Row(
                "route_hostnames", hostname, read.name().count().lastEventId()));
        if (delta > 0 && routes.isReserved(read.name(), draft, env)) {
            draft.refuse(RouteDecider.hostnameTaken(hostname));
        }
        read.users().routes().stream()
                .map(RouteWriter::envKey)
                .distinct()
                .forEach(user -> draft.require(new Precondition.Release("hostname", hostname, user)));
        if (read.name().count().routes() + delta > 0) {
            AggregateKey holder =
                    remaining(hostname).findFirst().map(RouteWriter::envKey).orElse(env.key());
            draft.require(new Precondition.Claim("hostname", hostname, holder), RouteDecider.hostnameTaken(hostname));
        }
    }

    private static AggregateKey envKey(Route route) {
        return new AggregateKey("env", Objects.requireNonNull(route.row().envId()));
    }

    /** Frees a hostname and port for passthrough when the last HTTP route on them is deleted. */
    private void releaseIfLast(RouteDefinition route) {
        if (remainingOnAddress(route).noneMatch(RouteDefinition::http)) {
            draft.require(new Precondition.Release("route", address(route), HTTP_LISTENER));
        }
    }

    /** Returns the existing routes of a hostname that this draft does not delete. */
    private Stream<Route> remaining(String hostname) {
        return snapshot(hostname).users().routes().stream()
                .filter(other ->
                        deletedRoutes.stream().noneMatch(deleted -> deleted.id().equals(other.id())));
    }

    private Stream<RouteDefinition> remainingOnAddress(RouteDefinition route) {
        return remaining(Objects.requireNonNull(route.hostname()))
                .map(Route::definition)
                .filter(other -> other.listenPort() == route.listenPort());
    }

    private static String address(RouteDefinition route) {
        return "v6/" + route.listenPort() + "/" + route.hostname();
    }

    /** Another route on a hostname that the org already uses does not count as a new hostname. */
    private void requireQuota() {
        long fresh = hostnames.entrySet().stream()
                .filter(hostname -> hostname.getValue() > 0
                        && snapshot(hostname.getKey()).name().count().routes() == 0)
                .count();
        if (added > 0 || fresh > 0 || rawPorts > 0) {
            draft.require(Quotas.more(
                    Objects.requireNonNull(env.owner().orgId()),
                    Map.of(
                            Dimension.MAX_ROUTES, added,
                            Dimension.MAX_HOSTNAMES, fresh,
                            Dimension.MAX_PUBLIC_PORTS, rawPorts)));
        }
    }

    /**
     * Releases a TLS port when its last route is deleted. Additions need no row precondition, because concurrent
     * additions keep the claim held.
     */
    private void releaseIfUnused(int port, int delta) {
        if (delta < 0) {
            Routes.Count count = routes.tlsListener(port);
            draft.require(new Precondition.Row("route_listeners", Integer.toString(port), count.lastEventId()));
            if (count.routes() + delta == 0) {
                draft.require(new Precondition.Release("listener", "v6/" + port, TLS_LISTENER));
            }
        }
    }

    private void claim(AggregateKey key, RouteDefinition route) {
        if (route.plain()) {
            requirePassthrough(route);
        }
        String port = (route.udp() ? "udp/" : "v6/") + route.listenPort();
        if (route.raw()) {
            draft.require(new Precondition.Claim("listener", port, key), portTaken(route, "is already in use"));
        } else {
            draft.require(
                    new Precondition.Claim("listener", port, TLS_LISTENER),
                    portTaken(route, "is already in use by a raw route"));
            claimAddress(key, route);
        }
    }

    /** Plain HTTP is only for a process that terminates TLS itself, and needs port 80 for its redirects and ACME challenges. */
    private void requirePassthrough(RouteDefinition plain) {
        String hostname = Objects.requireNonNull(plain.hostname());
        if (Stream.concat(createdRoutes.stream(), remaining(hostname).map(Route::definition))
                .noneMatch(other -> other.kind().equals(RouteDefinition.TLS) && hostname.equals(other.hostname()))) {
            draft.refuse(Problem.of(
                            ErrorCode.PORT_DENIED, "a route on port 80 needs a tls_passthrough route for " + hostname)
                    .withHint("create that route first, or use listen_port 443, which serves both ports"));
        }
    }

    /** Identifies the route that has the port only if it belongs to the same org. */
    private Problem portTaken(RouteDefinition route, String reason) {
        int port = route.listenPort();
        Problem problem = Problem.of(ErrorCode.PORT_TAKEN, "port " + port + " " + reason)
                .withHint("choose another port: listen_port in vt.toml, or --port");
        return routes.firstOnPort(Objects.requireNonNull(env.owner().orgId()), port, route.udp())
                .map(id -> problem.withDetails(Map.of("route_id", id)))
                .orElse(problem);
    }

    /** A passthrough route has its hostname and port to itself; HTTP routes share them and each own a path prefix. */
    private void claimAddress(AggregateKey key, RouteDefinition route) {
        Problem duplicate = duplicate(route);
        Problem mixed = Problem.of(
                        ErrorCode.ROUTE_KIND_CONFLICT,
                        route.hostname() + ":" + route.listenPort()
                                + " cannot have both an http and a tls_passthrough route")
                .withHint("delete the existing route, or choose another hostname or port");
        if (route.http()) {
            String prefix = Objects.requireNonNullElse(route.pathPrefix(), "/");
            draft.require(new Precondition.Claim("route", address(route), HTTP_LISTENER), mixed)
                    .require(new Precondition.Claim("route", address(route) + prefix, key), duplicate);
        } else {
            boolean hasHttp = remainingOnAddress(route).anyMatch(RouteDefinition::http);
            draft.require(new Precondition.Claim("route", address(route), key), hasHttp ? mixed : duplicate);
        }
    }

    private Problem duplicate(RouteDefinition route) {
        SharedHostname users =
                snapshot(Objects.requireNonNull(route.hostname())).users();
        return users.routes().stream().anyMatch(other -> other.name().equals(route.name()) && !users.isOwn(other))
                ? Problem.of(ErrorCode.HOSTNAME_TAKEN, "another environment of the org has a route for " + route.name())
                        .withHint(
                                "choose another hostname, or share this one under a path: path_prefix in vt.toml, or --path-prefix")
                : Problem.of(ErrorCode.HOSTNAME_TAKEN, "the environment already has a route for " + route.name());
    }

    private void count(RouteDefinition route, int delta) {
        if (delta == 0) {
            return;
        }
        added += delta;
        rawPorts += route.raw() ? delta : 0;
        if (route.hostname() != null) {
            hostnames.merge(route.hostname(), delta, Integer::sum);
        }
        if (!route.raw()) {
            tlsPorts.merge(route.listenPort(), delta, Integer::sum);
        }
    }

    private NewEvent encode(AggregateKey key, RouteDefinition route, RouteEvent event) {
        String hostname = route.hostname();
        boolean shares = event instanceof RouteEvent.Created
                && hostname != null
                && snapshot(hostname).users().hasOthers();
        return new NewEvent(
                key,
                RouteEvent.CODEC.type(event),
                shares ? Math.max(RouteEvent.SHARED_HOSTNAME_VERSION, event.version()) : event.version(),
                env.owner(),
                RouteEvent.CODEC.payload(event),
                correlationId,
                null);
    }
}
