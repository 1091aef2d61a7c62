package dev.vt.control.iam.quota;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Projects resource events into two core views of usage: {@code quota_holdings}, with one row per resource and
 * dimension, and {@code quota_usage}, the sums that the quota precondition reads. Adding a resource that is already
 * counted, or freeing one that is not, changes nothing, so an event can be applied twice.
 */
final class UsageProjection implements Projection {
    private static final Set<String> TAKING = Set.of(
            "app.created",
            "site.created",
            "env.created",
            "env.ipv4_enabled",
            "route.created",
            "instance.allocated",
            "exec_session.granted",
            "volume.created",
            "attachment.created");
    private static final Set<String> FREEING = Set.of(
            "app.deleted",
            "site.deleted",
            "env.deleted",
            "env.ipv4_disabled",
            "route.deleted",
            "instance.status_changed",
            "exec_session.ended",
            "volume.status_changed",
            "attachment.deleted");
    private static final String IPV4 = ":ipv4";
    private static final String RESIZED = "volume.resized";
    private static final String PUSHED = "repository.manifest_pushed";
    private static final String UNPUSHED = "repository.manifest_deleted";

    /** The status that frees the quota, for status events. A volume counts until its data is actually deleted. */
    private static final Map<String, String> FREEING_STATUS =
            Map.of("instance.status_changed", "stopped", "volume.status_changed", "deleted");

    private static final String HOLDINGS = """
            CREATE TABLE quota_holdings (
              holder text COLLATE "C" NOT NULL,
              dimension text COLLATE "C" NOT NULL,
              org_id text COLLATE "C" NOT NULL,
              amount bigint NOT NULL,
              shared text COLLATE "C",
              last_event_id bigint NOT NULL,
              PRIMARY KEY (holder, dimension)
            )""";

    private static final String USAGE = """
            CREATE TABLE quota_usage (
              org_id text COLLATE "C" NOT NULL,
              dimension text COLLATE "C" NOT NULL,
              used bigint NOT NULL,
              last_event_id bigint NOT NULL,
              PRIMARY KEY (org_id, dimension)
            )""";

    @Override
    public String name() {
        return "quota_usage";
    }

    @Override
    public int codeVersion() {
        return 4;
    }

    @Override
    public List<String> ddl() {
        return List.of(HOLDINGS, "CREATE INDEX ON quota_holdings (dimension, shared) WHERE shared IS NOT NULL", USAGE);
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(
                new ViewTable("quota_holdings", List.of("holder", "dimension")),
                new ViewTable("quota_usage", List.of("org_id", "dimension")));
    }

    @Override
    public boolean handles(String eventType) {
        return TAKING.contains(eventType)
                || FREEING.contains(eventType)
                || Set.of(RESIZED, PUSHED, UNPUSHED).contains(eventType);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        if (event.owner().orgId() == null) {
            // An exec session in a standalone VM, which belongs to no org.
            return;
        }
        if (TAKING.contains(event.type())) {
            taken(event)
                    .forEach((dimension, amount) ->
                            take(event, tx, holder(event), dimension, amount, shared(event, dimension)));
        } else if (event.type().equals(PUSHED)) {
            push(event, tx);
        } else if (event.type().equals(UNPUSHED)) {
            free(event, tx, parts(event));
        } else if (event.type().equals(RESIZED)) {
            resize(event, tx, event.payload().path("size_bytes").asLong());
        } else if (!FREEING_STATUS.containsKey(event.type())
                || event.payload().path("status").asText().equals(FREEING_STATUS.get(event.type()))) {
            free(event, tx, holder(event));
            if (event.type().equals("env.deleted")) {
                free(event, tx, event.aggregate().id() + IPV4);
            }
        }
    }

    /** An environment's IPv4 address has its own holder, because it is enabled and disabled separately. */
    private static String holder(StoredEvent event) {
        return event.type().startsWith("env.ipv4_")
                ? event.aggregate().id() + IPV4
                : event.aggregate().id();
    }

    private static Map<Dimension, Long> taken(StoredEvent event) {
        JsonNode payload = event.payload();
        Map<Dimension, Long> out = new EnumMap<>(Dimension.class);
        switch (event.type()) {
            case "app.created" -> out.put(Dimension.MAX_APPS, 1L);
            case "site.created" -> out.put(Dimension.MAX_SITES, 1L);
            case "env.created" -> out.put(Dimension.MAX_ENVS, 1L);
            case "env.ipv4_enabled" -> out.put(Dimension.MAX_IPV4_ALLOCATIONS, 1L);
            case "attachment.created" -> out.put(Dimension.MAX_VOLUME_ATTACHMENTS, 1L);
            case "volume.created" -> {
                out.put(Dimension.MAX_VOLUMES, 1L);
                out.put(
                        Dimension.MAX_TOTAL_VOLUME_BYTES,
                        payload.path("size_bytes").asLong());
            }
            case "exec_session.granted" -> out.put(Dimension.MAX_EXEC_SESSIONS, 1L);
            case "route.created" -> {
                out.put(Dimension.MAX_ROUTES, 1L);
                if (payload.has("hostname")) {
                    out.put(Dimension.MAX_HOSTNAMES, 1L);
                }
                if (Set.of("tcp_raw", "udp").contains(payload.path("kind").asText())) {
                    out.put(Dimension.MAX_PUBLIC_PORTS, 1L);
                }
            }
            case "instance.allocated" -> {
                JsonNode resources = payload.path("resources");
                out.put(Dimension.MAX_INSTANCES, 1L);
                out.put(
                        Dimension.MAX_TOTAL_MEMORY_BYTES,
                        resources.path("memory_bytes").asLong()
                                + resources.path("overhead_bytes").asLong());
                out.put(
                        Dimension.MAX_TOTAL_CPU_MILLIS,
                        resources.path("cpu_millis").asLong());
            }
            default -> throw new IllegalArgumentException("the event consumes no quota: " + event.type());
        }
        return out;
    }

    /** Returns the common prefix of the holders of a manifest's parts. */
    private static String parts(StoredEvent event) {
        return event.aggregate().id() + "/" + event.payload().path("digest").asText() + "/";
    }

    /** Counts a manifest and its blobs. A layer shared by several images of an org counts once. */
    private static void push(StoredEvent event, Handle tx) {
        JsonNode manifest = event.payload();
        hold(event, tx, manifest);
        manifest.path("blobs").forEach(blob -> hold(event, tx, blob));
    }

    private static void hold(StoredEvent event, Handle tx, JsonNode part) {
        String digest = part.path("digest").asText();
        long size = part.path("size_bytes").asLong();
        take(event, tx, parts(event) + digest, Dimension.MAX_IMAGE_BYTES, size, digest);
    }

    /** Routes that share a hostname count as one hostname. */
    private static @Nullable String shared(StoredEvent event, Dimension dimension) {
        return dimension == Dimension.MAX_HOSTNAMES
                ? event.payload().path("hostname").asText()
                : null;
    }

    /**
     * Adds to the sum only if the row is new and no other row shares it. The statement does not see the row that it
     * inserts.
     */
    private static void take(
            StoredEvent event, Handle tx, String holder, Dimension dimension, long amount, @Nullable String shared) {
        String org = Objects.requireNonNull(event.owner().orgId());
        ViewWrites.of(tx)
                .update("""
                        WITH taken AS (
                          INSERT INTO quota_holdings VALUES (:holder, :dimension, :org, :amount, :shared, :event)
                          ON CONFLICT (holder, dimension) DO NOTHING
                          RETURNING org_id, dimension, amount, shared, last_event_id)
                        INSERT INTO quota_usage SELECT org_id, dimension, amount, last_event_id FROM taken
                        WHERE NOT EXISTS (SELECT 1 FROM quota_holdings AS other WHERE other.org_id = taken.org_id
                          AND other.dimension = taken.dimension AND other.shared = taken.shared)
                        ON CONFLICT (org_id, dimension) DO UPDATE
                        SET used = quota_usage.used + excluded.used, last_event_id = excluded.last_event_id""")
                .bind("holder", holder)
                .bind("dimension", dimension.text())
                .bind("org", org)
                .bind("amount", amount)
                .bind("shared", shared)
                .bind("event", event.eventId())
                .add();
    }

    private static void resize(StoredEvent event, Handle tx, long bytes) {
        String dimension = Dimension.MAX_TOTAL_VOLUME_BYTES.text();
        long before = tx.createQuery(
                        "SELECT amount FROM quota_holdings WHERE holder = :holder AND dimension = :dimension")
                .bind("holder", event.aggregate().id())
                .bind("dimension", dimension)
                .mapTo(Long.class)
                .findOne()
                .orElse(bytes);
        ViewWrites.of(tx)
                .update("UPDATE quota_holdings SET amount = :amount, last_event_id = :event"
                        + " WHERE holder = :holder AND dimension = :dimension")
                .bind("amount", bytes)
                .bind("event", event.eventId())
                .bind("holder", event.aggregate().id())
                .bind("dimension", dimension)
                .add();
        add(event, tx, Objects.requireNonNull(event.owner().orgId()), dimension, bytes - before);
    }

    /** @param holder one holder, or a prefix of holders if it ends with a slash */
    private static void free(StoredEvent event, Handle tx, String holder) {
        // The exclusive upper bound: '0' follows '/', and '!' sorts before every character of an id.
        String end = holder.endsWith("/") ? holder.substring(0, holder.length() - 1) + "0" : holder + "!";
        record Holding(
                String org,
                String dimension,
                long amount,
                @Nullable String shared) {}
        List<Holding> freed = tx.createQuery("SELECT * FROM quota_holdings WHERE holder >= :holder AND holder < :end"
                        + " ORDER BY holder, dimension")
                .bind("holder", holder)
                .bind("end", end)
                .map((row, context) -> new Holding(
                        row.getString("org_id"),
                        row.getString("dimension"),
                        row.getLong("amount"),
                        row.getString("shared")))
                .list();
        ViewWrites.of(tx)
                .update("DELETE FROM quota_holdings WHERE holder >= :holder AND holder < :end")
                .bind("holder", holder)
                .bind("end", end)
                .add();
        for (Holding holding : freed) {
            if (holding.shared() == null || !isShared(tx, holding.org(), holding.dimension(), holding.shared())) {
                add(event, tx, holding.org(), holding.dimension(), -holding.amount());
            }
        }
    }

    private static boolean isShared(Handle tx, String org, String dimension, String shared) {
        return tx.createQuery("""
                        SELECT EXISTS (SELECT 1 FROM quota_holdings
                        WHERE org_id = :org AND dimension = :dimension AND shared = :shared)""")
                .bind("org", org)
                .bind("dimension", dimension)
                .bind("shared", shared)
                .mapTo(Boolean.class)
                .one();
    }

    private static void add(StoredEvent event, Handle tx, String org, String dimension, long amount) {
        ViewWrites.of(tx)
                .update("""
                        INSERT INTO quota_usage VALUES (:org, :dimension, :amount, :event)
                        ON CONFLICT (org_id, dimension) DO UPDATE
                        SET used = quota_usage.used + :amount, last_event_id = :event""")
                .bind("org", org)
                .bind("dimension", dimension)
                .bind("amount", amount)
                .bind("event", event.eventId())
                .add();
    }
}
