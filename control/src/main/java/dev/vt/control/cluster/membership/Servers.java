package dev.vt.control.cluster.membership;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.metadata.Cluster;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.store.LogRecovery;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** The facade for servers: looks them up and builds their events. Thread-safe. */
public final class Servers {
    /** The feature level that introduced the regions of servers. */
    static final int REGION_LEVEL = 5;

    /**
     * A server that has not left the cluster.
     *
     * @param voter whether it was a voter when the controller last recorded the group
     * @param eligible whether it may be promoted when there are too few voters
     * @param condition the code of its current problem; empty if there is none
     * @param zone its failure domain; empty if not set
     * @param region empty if the server has none
     * @param addresses empty for a server in direct mode
     */
    public record Server(
            String id,
            int version,
            String name,
            boolean voter,
            boolean eligible,
            String state,
            String condition,
            String zone,
            String region,
            Optional<ServerAddresses> addresses) {}

    private static final String NAME_TAKEN = "another server already has this name";

    private final StateReader state;

    public Servers(StateReader state) {
        this.state = state;
    }

    /** Returns the servers that have not left, ordered by id. */
    public List<Server> live() {
        return state.read(handle -> handle.createQuery(
                        "SELECT id, resource_version, name, member, voter_eligible, state,"
                                + " reason_code, zone, region, addresses"
                                + " FROM servers WHERE deleted_at IS NULL ORDER BY id")
                .map((row, context) -> new Server(
                        row.getString("id"),
                        row.getInt("resource_version"),
                        row.getString("name"),
                        row.getString("member").equals("voter"),
                        row.getBoolean("voter_eligible"),
                        row.getString("state"),
                        row.getString("reason_code"),
                        row.getString("zone"),
                        row.getString("region"),
                        addresses(row.getString("addresses"))))
                .list());
    }

    /** Returns the names of the servers that have not left, by id. */
    public SortedMap<String, String> names() {
        SortedMap<String, String> names = new TreeMap<>();
        live().forEach(server -> names.put(server.id(), server.name()));
        return names;
    }

    /** Returns the addresses of the servers that have not left, within the caller's transaction. */
    public static List<ServerAddresses> liveAddresses(Handle handle) {
        return handle
                .createQuery("SELECT addresses FROM servers WHERE deleted_at IS NULL")
                .mapTo(String.class)
                .list()
                .stream()
                .flatMap(json -> addresses(json).stream())
                .toList();
    }

    /**
     * Returns the API addresses of the servers that have left, as {@code HOST:PORT}.
     *
     * @param port assumed for a server in direct mode, which registers only its gRPC address
     */
    public List<String> formerApiAddresses(int port) {
        return state
                .read(handle -> handle.createQuery(
                                "SELECT DISTINCT addresses FROM servers WHERE deleted_at IS NOT NULL")
                        .mapTo(String.class)
                        .list())
                .stream()
                .map(json -> addresses(json)
                        .map(found -> found.api().getAuthority())
                        .orElseGet(() -> {
                            String host = Json.parse(json).path(0).asText().replaceFirst(":\\d+$", "");
                            return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
                        }))
                .toList();
    }

    /** Returns the ids of the servers that left or were removed, within the caller's transaction. */
    public static List<String> departedIds(Handle handle) {
        return handle.createQuery("SELECT id FROM servers WHERE deleted_at IS NOT NULL")
                .mapTo(String.class)
                .list();
    }

    /** Returns a server's region before the views are migrated: the table may be missing, or from a version without regions. */
    public static Optional<String> regionAtStart(Handle views, String id) {
        if (!views.createQuery("SELECT to_regclass('servers') IS NOT NULL")
                .mapTo(Boolean.class)
                .one()) {
            return Optional.empty();
        }
        return views.createQuery("SELECT coalesce(to_jsonb(servers) ->> 'region', '') FROM servers WHERE id = :id")
                .bind("id", id)
                .mapTo(String.class)
                .findOne();
    }

    public Optional<Server> find(String id) {
        return live().stream().filter(server -> server.id().equals(id)).findFirst();
    }

    /** Returns the servers that left or were removed, with the reason from their {@code server.left}. */
    public Map<String, String> gone() {
        return state.read(handle -> handle
                .createQuery("SELECT id, state FROM servers WHERE deleted_at IS NOT NULL ORDER BY id")
                .map((row, context) -> Map.entry(row.getString("id"), row.getString("state")))
                .list()
                .stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    private static Optional<ServerAddresses> addresses(String json) {
        List<String> all = new ArrayList<>();
        for (JsonNode address : Json.parse(json)) {
            all.add(address.asText());
        }
        return ServerAddresses.parse(all);
    }

    public static AggregateKey key(String id) {
        return new AggregateKey("server", id);
    }

    /**
     * Adds a new server to the draft. The caller must consume the enrollment token in the same draft.
     *
     * @param zone from the token's label; empty if it has none
     */
    public void enroll(Draft draft, String id, String name, List<String> addresses, String version, String zone) {
        // A server that started the cluster holds no claim on its name.
        if (names().containsValue(name)) {
            draft.refuse(Problem.of(ErrorCode.NAME_TAKEN, NAME_TAKEN));
            return;
        }
        draft.expect(key(id), 0)
                .require(new Precondition.Claim("server_name", name, key(id)), ErrorCode.NAME_TAKEN, NAME_TAKEN)
                .append(joined(id, name, addresses, version));
        if (!zone.isEmpty()) {
            draft.append(zone(id, zone));
        }
    }

    static NewEvent joined(String id, String name, List<String> addresses, String version) {
        ObjectNode payload = Json.object().put("name", name);
        addresses.forEach(payload.putArray("addresses")::add);
        payload.put("version", version);
        return new NewEvent(key(id), "server.joined", Owner.NONE, payload);
    }

    /** Releases the server's name for reuse. Use it together with {@link #left}. */
    static Precondition freed(String id) {
        return new Precondition.ReleaseAll(key(id));
    }

    /** @param reason {@code left} or {@code removed}; earlier releases also wrote {@code failed} */
    static NewEvent left(String id, String reason) {
        return new NewEvent(key(id), "server.left", Owner.NONE, Json.object().put("reason", reason));
    }

    static NewEvent eligibility(String id, boolean eligible) {
        return new NewEvent(
                key(id), "server.eligibility_changed", Owner.NONE, Json.object().put("voter_eligible", eligible));
    }

    static NewEvent addressesSet(String id, List<String> addresses) {
        ObjectNode payload = Json.object();
        addresses.forEach(payload.putArray("addresses")::add);
        return new NewEvent(key(id), "server.addresses_set", Owner.NONE, payload);
    }

    static NewEvent zone(String id, String zone) {
        return new NewEvent(
                key(id), "server.zone_set", Owner.NONE, Json.object().put("zone", zone));
    }

    /** @param region empty to remove the server from its region */
    public static NewEvent region(String id, String region) {
        return new NewEvent(
                key(id), "server.region_set", Owner.NONE, Json.object().put("region", region));
    }

    /** Releases the names of all servers except the survivor. Use it together with {@link #recovered}. */
    public static List<Precondition> freed(List<Server> live, Optional<String> survivor) {
        return live.stream()
                .map(Server::id)
                .filter(id -> !survivor.equals(Optional.of(id)))
                .map(Servers::freed)
                .toList();
    }

    /**
     * Returns the events with which a cluster resumes after losing servers, and possibly events.
     *
     * @param survivor the only server that remains
     * @param kind {@code backup} or {@code survivor}
     * @param last the id of the last surviving event
     */
    public static List<NewEvent> recovered(
            Cluster cluster, List<Server> live, Optional<String> survivor, String kind, long last, int epoch) {
        List<NewEvent> events = new ArrayList<>();
        events.add(new NewEvent(
                Cluster.key(cluster.id()),
                LogRecovery.EVENT,
                Owner.NONE,
                Json.object().put("kind", kind).put("last_event_id", last).put("recovery_epoch", epoch)));
        // Only this server remains, so the cluster can use its feature level.
        for (int level = cluster.featureLevel() + 1; level <= FeatureLevels.SUPPORTED; level++) {
            events.add(new NewEvent(
                    Cluster.key(cluster.id()),
                    "cluster.feature_level_raised",
                    Owner.NONE,
                    Json.object().put("level", level)));
        }
        live.stream()
                .map(Server::id)
                .filter(id -> !survivor.equals(Optional.of(id)))
                .forEach(id -> events.add(left(id, "removed")));
        return events;
    }

    /** Appends an event that records a change to the server in the Raft group. */
    static void changed(Draft draft, Server server, String type, ObjectNode payload) {
        draft.expect(key(server.id()), server.version())
                .append(new NewEvent(key(server.id()), type, Owner.NONE, payload));
    }
}
