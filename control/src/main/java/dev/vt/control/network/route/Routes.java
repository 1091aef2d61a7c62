package dev.vt.control.network.route;

import dev.vt.control.apps.env.Env;
import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.config.section.EdgeSection;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.network.ipv4.Ipv4Addresses;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Hostname;
import dev.vt.kernel.Problem;
import dev.vt.manifest.EffectiveManifest.RouteSpec;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;
import org.jspecify.annotations.Nullable;

/** Looks up routes for other packages, and applies the route changes of a deploy. Thread-safe. */
public final class Routes extends ResourceQueries<Route> {
    /** The number of live routes that share a hostname or port, and the version of the row that stores it. */
    record Count(int routes, long lastEventId) {
        static final Count NONE = new Count(0, 0);
    }

    /**
     * The record of a hostname that a route uses or once used.
     *
     * @param orgId the org of its newest route
     * @param freedAt when its last route was deleted; null while it has a route, and after an operator lifted the
     *     reservation
     */
    record Name(String orgId, @Nullable Instant freedAt, Count count) {
        static final Name NEVER = new Name("", null, Count.NONE);

        static Name of(ResultSet row) throws SQLException {
            return new Name(
                    row.getString("org_id"),
                    AggregateRow.nullableInstant(row, "freed_at"),
                    new Count(row.getInt("routes"), row.getLong("last_event_id")));
        }

        /** Returns whether the hostname is reserved for an org other than the given one. */
        boolean reservedAgainst(String org, Instant now, Duration kept) {
            return freedAt != null && !orgId.equals(org) && now.isBefore(freedAt.plus(kept));
        }
    }

    /**
     * A hostname without routes that only its previous org may use.
     *
     * @param until when the reservation expires
     * @param lastEventId the version of the hostname's row
     */
    public record Reservation(String hostname, String orgId, Instant freedAt, Instant until, long lastEventId) {}

    /** {@code hostname.reservation_lifted}; the aggregate's id is the hostname. */
    public static final String RESERVATION_LIFTED = "hostname.reservation_lifted";

    private static final int SHARED_IPV4_LEVEL = 6;

    private final Supplier<ClusterConfig> config;
    private final Ipv4Addresses ipv4;

    public Routes(StateReader state, Supplier<ClusterConfig> config, Ipv4Addresses ipv4) {
        super(state, Route.TYPE);
        this.config = config;
        this.ipv4 = ipv4;
    }

    /** Returns the live routes of an environment, ordered by id. */
    public List<Route> of(String envId) {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM routes WHERE env_id = :env AND deleted_at IS NULL ORDER BY id")
                .bind("env", envId)
                .map((row, context) -> Route.of(row))
                .list());
    }

    /** Returns the undeleted routes of these environments ordered by id, within the caller's transaction. */
    public static List<Route> inEnvs(Handle handle, List<String> envIds) {
        return handle.createQuery("SELECT * FROM routes WHERE deleted_at IS NULL AND env_id = ANY(:envs) ORDER BY id")
                .bindArray("envs", String.class, envIds)
                .map((row, context) -> Route.of(row))
                .list();
    }

    /** Returns the undeleted routes to standalone VMs, ordered by id. Runs in the caller's transaction. */
    public static List<Route> toVms(Handle handle) {
        return handle.createQuery("SELECT * FROM routes WHERE vm_id IS NOT NULL AND deleted_at IS NULL ORDER BY id")
                .map((row, context) -> Route.of(row))
                .list();
    }

    /** Returns the environment of a route, which may be deleted. Empty if it targets a VM or is unknown. */
    public static Optional<String> envOfProcessRoute(Handle handle, String routeId) {
        return handle.select("SELECT env_id FROM routes WHERE id = ? AND vm_id IS NULL", routeId)
                .mapTo(String.class)
                .findOne();
    }

    /** Returns the VMs that these routes target. */
    public static List<String> vmIds(List<Route> routes) {
        return routes.stream()
                .map(route -> route.definition().target().vmId())
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** Returns the routes that edges serve, which excludes those with an unverified hostname, in no particular order. */
    public static List<Route> served(Handle handle) {
        return handle.createQuery("SELECT * FROM routes WHERE deleted_at IS NULL AND challenge IS NULL")
                .map((row, context) -> Route.of(row))
                .list();
    }

    /** Returns the HTTPS routes that edges serve, ordered by id. Runs in the caller's transaction. */
    public static List<Route> http(Handle handle) {
        return handle.createQuery(
                        "SELECT * FROM routes WHERE kind = 'http' AND listen_port <> 80 AND deleted_at IS NULL AND challenge IS NULL ORDER BY id")
                .map((row, context) -> Route.of(row))
                .list();
    }

    /** Returns an org's HTTPS routes of one hostname that edges serve, ordered by id. Runs in the caller's transaction. */
    public static List<Route> http(Handle handle, String orgId, String hostname) {
        return handle.createQuery("""
                        SELECT * FROM routes WHERE hostname = :hostname AND org_id = :org
                        AND kind = 'http' AND listen_port <> 80 AND deleted_at IS NULL AND challenge IS NULL ORDER BY id""")
                .bind("hostname", hostname)
                .bind("org", orgId)
                .map((row, context) -> Route.of(row))
                .list();
    }

    /** Returns the live routes of a hostname, oldest first. They belong to one org. */
    List<Route> named(String hostname) {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM routes WHERE hostname = :hostname AND deleted_at IS NULL ORDER BY id")
                .bind("hostname", hostname)
                .map((row, context) -> Route.of(row))
                .list());
    }

    /**
     * Refuses an environment's first route on a hostname that other environments use. Only an admin may add it, because it receives their
     * visitors' cookies and takes paths from them.
     */
    public void refuseJoining(Draft draft, Env env, List<RouteAction> actions) {
        for (RouteAction action : actions) {
            if (action instanceof RouteAction.Create(RouteDefinition route) && route.hostname() != null) {
                SharedHostname users = new SharedHostname(env, named(route.hostname()));
                if (users.admits(route) && users.isNewcomer()) {
                    draft.refuse(
                            Problem.of(
                                            ErrorCode.FORBIDDEN,
                                            "another environment uses " + route.hostname()
                                                    + ": sharing the hostname needs an admin of the org")
                                    .withHint(
                                            "ask an admin to create this route or to deploy once; later changes need no admin"));
                }
            }
        }
    }

    /** Returns the routes of an environment that deploys manage. */
    public List<Route> managed(String envId) {
        return of(envId).stream()
                .filter(route -> route.definition().managedBy().equals(RouteDefinition.MANIFEST))
                .toList();
    }

    /**
     * Adds the events and claims of a plan to a draft.
     *
     * @param correlationId the id of the deploy
     */
    public void apply(Draft draft, Env env, List<RouteAction> actions, String correlationId) {
        RouteWriter writer = new RouteWriter(this, draft, env, correlationId);
        Map<String, String> challenges = new HashMap<>();
        for (RouteAction action : actions) {
            switch (action) {
                case RouteAction.Create(RouteDefinition definition) ->
                    writer.create(
                            draft.newId(Route.TYPE.idPrefix()),
                            definition,
                            manifestFacts(draft, env, definition, challenges));
                case RouteAction.Update(Route route, RouteDefinition wanted) ->
                    writer.update(route, wanted, manifestFacts(draft, env, wanted, challenges));
                case RouteAction.Delete(Route route) -> writer.delete(route);
            }
        }
        writer.finish();
    }

    /**
     * Applies the HTTP routes of a manifest ahead of its deploy, hidden from search engines. The deploy retains that option and the password.
     *
     * @param passwordSha256 empty for no password
     */
    public void applyUnlisted(
            Draft draft, Env env, List<RouteSpec> wanted, String passwordSha256, String correlationId) {
        apply(
                draft,
                env,
                RoutePlanner.plan(
                        managed(env.id()),
                        wanted,
                        route -> route.with(route.optionsOrNone().unlisted(passwordSha256))),
                correlationId);
    }

    /** Manifest validation has already checked that the route's target port is declared. */
    private RouteDecider.Facts manifestFacts(
            Draft draft, Env env, RouteDefinition route, Map<String, String> challenges) {
        return facts(draft, env, route, Set.of(route.target().port()), challenges);
    }

    /**
     * @param declaredPorts the ports of the target; null if the environment has no such process type
     * @param challenges the challenges generated for this draft by hostname; this method may add to it
     */
    RouteDecider.Facts facts(
            Draft draft,
            Env env,
            RouteDefinition route,
            @Nullable Set<Integer> declaredPorts,
            Map<String, String> challenges) {
        EdgeSection edge = config.get().edge();
        String hostname = route.hostname();
        PortPolicy ports = PortPolicy.of(config.get());
        boolean sharesIpv4 = new Clusters(state).require().featureLevel() >= SHARED_IPV4_LEVEL;
        Optional<Precondition> held = ipv4.held(env.id());
        if (route.ipv4().equals("required")) {
            held.ifPresent(draft::require);
        }
        if (hostname == null) {
            return new RouteDecider.Facts(declaredPorts, held.isPresent(), false, ports, sharesIpv4, null);
        }
        SharedHostname users = new SharedHostname(env, named(hostname));
        boolean taken = !users.admits(route)
                || isReserved(hostname(hostname), draft, env)
                || overlapsAnotherOrg(hostname, env, edge);
        String challenge =
                edge.hostnameProof().equals("txt") ? challenge(draft, users.routes(), hostname, challenges) : null;
        return new RouteDecider.Facts(declaredPorts, held.isPresent(), taken, ports, sharesIpv4, challenge);
    }

    /**
     * All routes of a hostname share one challenge. A hostname that the org has already verified needs none.
     */
    private @Nullable String challenge(Draft draft, List<Route> same, String hostname, Map<String, String> challenges) {
        if (same.stream().anyMatch(route -> route.challenge() == null)) {
            return null;
        }
        return same.stream()
                .map(Route::challenge)
                .findFirst()
                .orElseGet(() -> challenges.computeIfAbsent(hostname, name -> draft.newId("vtc")));
    }

    /** Returns whether the hostname is reserved for another org at the time of the draft. */
    boolean isReserved(Name name, Draft draft, Env env) {
        String org = Objects.requireNonNull(env.owner().orgId());
        return name.reservedAgainst(org, draft.now(), config.get().edge().hostnameReservation());
    }

    /**
     * A name wins over the wildcard that covers it, so both must belong to one org. All orgs have names under the app domain. Unverified routes
     * do not count, so that they cannot block a whole domain.
     */
    private boolean overlapsAnotherOrg(String hostname, Env env, EdgeSection edge) {
        boolean wildcard = Hostname.isWildcard(hostname);
        if (wildcard && Hostname.withoutWildcard(hostname).equals(edge.appDomain())) {
            return true;
        }
        String overlap =
                wildcard ? "'*' || substr(hostname, strpos(hostname, '.')) = :wildcard" : "hostname = :wildcard";
        return state.read(handle -> handle.createQuery("SELECT EXISTS (SELECT 1 FROM routes WHERE " + overlap
                        + " AND org_id <> :org AND challenge IS NULL AND deleted_at IS NULL)")
                .bind("wildcard", Hostname.wildcardOf(hostname))
                .bind("org", env.owner().orgId())
                .mapTo(Boolean.class)
                .one());
    }

    Name hostname(String hostname) {
        return state.read(handle -> handle.createQuery("SELECT * FROM route_hostnames WHERE hostname = :hostname")
                .bind("hostname", hostname)
                .map((row, context) -> Name.of(row))
                .findOne()
                .orElse(Name.NEVER));
    }

    /** Returns the active reservation of a hostname. */
    public Optional<Reservation> reservation(String hostname, Instant now) {
        Name name = hostname(hostname);
        return reservation(hostname, name).filter(reservation -> now.isBefore(reservation.until()));
    }

    /**
     * Returns at most {@code limit} active reservations, ordered by hostname.
     *
     * @param after the last hostname of the previous page
     */
    public List<Reservation> reservations(Instant now, boolean descending, @Nullable String after, int limit) {
        String sql = "SELECT * FROM route_hostnames WHERE freed_at > :since"
                + (after == null ? "" : " AND hostname " + (descending ? "<" : ">") + " :after")
                + " ORDER BY hostname " + (descending ? "DESC" : "ASC") + " LIMIT :limit";
        return state.read(handle -> {
            Query query = handle.createQuery(sql)
                    .bind("since", now.minus(config.get().edge().hostnameReservation()))
                    .bind("limit", limit);
            if (after != null) {
                query.bind("after", after);
            }
            return query.map((row, context) -> reservation(row.getString("hostname"), Name.of(row))).list().stream()
                    .flatMap(Optional::stream)
                    .toList();
        });
    }

    private Optional<Reservation> reservation(String hostname, Name name) {
        Instant freedAt = name.freedAt();
        return freedAt == null
                ? Optional.empty()
                : Optional.of(new Reservation(
                        hostname,
                        name.orgId(),
                        freedAt,
                        freedAt.plus(config.get().edge().hostnameReservation()),
                        name.count().lastEventId()));
    }

    /** Returns at most {@code limit} routes that await verification, oldest first. */
    public List<Route> pending(int limit) {
        return state.read(handle -> handle.createQuery("""
                        SELECT * FROM routes WHERE challenge IS NOT NULL AND deleted_at IS NULL
                        ORDER BY created_at, id LIMIT :limit""")
                .bind("limit", limit)
                .map((row, context) -> Route.of(row))
                .list());
    }

    /**
     * Records that a route's challenge was found in the DNS. Does nothing if the route is deleted or already verified.
     */
    public void verify(Draft draft, String routeId) {
        Route route = route(routeId);
        RouteDecider.Facts none = new RouteDecider.Facts(null, false);
        draft.expect(route.key(), route.row().resourceVersion())
                .decided(
                        RouteDecider.decide(route.state(), new RouteCommand.Verify(), none),
                        event -> RouteEvent.CODEC.encode(route.key(), route.owner(), event));
    }

    private Route route(String routeId) {
        return state.read(handle -> handle.createQuery("SELECT * FROM routes WHERE id = :id")
                .bind("id", routeId)
                .map((row, context) -> Route.of(row))
                .one());
    }

    /**
     * Deletes a route whose hostname was never verified, so that the hostname's owner can use it. Does nothing to any
     * other route.
     */
    public void deleteUnverified(Draft draft, Env env, String routeId) {
        Route route = route(routeId);
        if (route.challenge() != null && !route.row().deleted()) {
            RouteWriter writer = new RouteWriter(this, draft, env, null);
            writer.delete(route);
            writer.finish();
        }
    }

    /** Returns the id of the org's oldest live route on a port. */
    Optional<String> firstOnPort(String orgId, int port, boolean udp) {
        return state.read(handle -> handle.createQuery("""
                        SELECT id FROM routes WHERE org_id = :org AND listen_port = :port AND deleted_at IS NULL
                        AND (kind = 'udp') = :udp ORDER BY id LIMIT 1""")
                .bind("udp", udp)
                .bind("org", orgId)
                .bind("port", port)
                .mapTo(String.class)
                .findOne());
    }

    List<String> sharedPorts() {
        return config.get().edge().sharedPorts();
    }

    Count tlsListener(int port) {
        return count(
                "SELECT routes, last_event_id FROM route_listeners WHERE listen_port = :key", Integer.toString(port));
    }

    private Count count(String sql, String key) {
        return state.read(handle -> handle.createQuery(sql)
                .bind("key", key)
                .map((row, context) -> new Count(row.getInt("routes"), row.getLong("last_event_id")))
                .findOne()
                .orElse(Count.NONE));
    }
}
