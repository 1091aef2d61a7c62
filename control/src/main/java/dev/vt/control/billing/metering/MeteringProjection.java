package dev.vt.control.billing.metering;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.eventlog.ClockEvents;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.Projection.ViewTable;
import dev.vt.eventlog.StoredEvent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Defines when each charge starts and ends. The view is derived, so it adds no work to an append.
 *
 * <p>A rebuild applies these rules to past months too. A new rule must therefore depend on a new event or field, or it
 * would change closed statements.
 */
final class MeteringProjection implements Projection {
    static final String NAME = "metering";

    private record Allocation(
            String processType,
            String nodeId,
            String groupSpecHash,
            Resources resources,
            @Nullable Task task) {
        record Resources(long cpuMillis, long memoryBytes) {}

        record Task(String id) {}
    }

    private static final Set<String> NAMING = Set.of(
            "org.created",
            "org.updated",
            "project.created",
            "project.updated",
            "app.created",
            "app.updated",
            "env.created",
            "env.updated",
            "volume.created",
            "volume.updated",
            "site.created");

    private static final Map<String, BiConsumer<Ledger, StoredEvent>> RULES = Map.ofEntries(
            Map.entry("instance.allocated", MeteringProjection::allocate),
            // The new state is draining or stopped, and an instance never returns from either.
            Map.entry("instance.desired_state_changed", (ledger, _) -> ledger.release()),
            Map.entry("instance.status_changed", releaseAt("stopped")),
            Map.entry(
                    "node.state_changed",
                    (ledger, event) -> ledger.setPaused(text(event, "health").equals("offline")
                            || text(event, "state").equals("revoked"))),
            Map.entry("node.deleted", (ledger, _) -> ledger.setPaused(true)),
            Map.entry("volume.created", (ledger, event) -> ledger.reserve(Meter.VOLUME, size(event))),
            Map.entry("volume.resized", (ledger, event) -> ledger.resize(size(event))),
            Map.entry("volume.deleted", (ledger, _) -> ledger.setPaused(true)),
            Map.entry("volume.undeleted", (ledger, _) -> ledger.setPaused(false)),
            Map.entry("volume.status_changed", releaseAt("deleted")),
            Map.entry("volume_move.advanced", MeteringProjection::pauseCopy),
            Map.entry("volume_move.ended", (ledger, _) -> ledger.setPaused(false)),
            Map.entry("env.ipv4_enabled", (ledger, _) -> ledger.reserve(Meter.IPV4, 1)),
            Map.entry("env.ipv4_disabled", (ledger, _) -> ledger.release()),
            Map.entry("env.deleted", (ledger, _) -> ledger.release()),
            Map.entry(ClockEvents.REWOUND, (ledger, _) -> ledger.rewind()),
            Map.entry("site.created", (ledger, _) -> ledger.reserve(Meter.SITE, 1)),
            Map.entry("site.deleted", (ledger, _) -> ledger.release()));

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int codeVersion() {
        return 1;
    }

    @Override
    public List<String> ddl() {
        return Ledger.DDL;
    }

    @Override
    public List<ViewTable> tables() {
        return Ledger.TABLES;
    }

    @Override
    public boolean fillsInBackground() {
        return true;
    }

    @Override
    public boolean handles(String eventType) {
        return NAMING.contains(eventType) || RULES.containsKey(eventType);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        Ledger ledger = new Ledger(event, tx);
        if (NAMING.contains(event.type()) && event.payload().has("name")) {
            ledger.name(text(event, "name"));
        }
        BiConsumer<Ledger, StoredEvent> rule = RULES.get(event.type());
        if (rule != null) {
            rule.accept(ledger, event);
        }
    }

    private static void allocate(Ledger ledger, StoredEvent event) {
        Allocation instance = RecordJson.read(event.payload(), Allocation.class);
        ledger.reserve(
                Map.of(
                        Meter.CPU,
                        instance.resources().cpuMillis(),
                        Meter.MEMORY,
                        instance.resources().memoryBytes()),
                instance.task() == null
                        ? event.owner().envId() + "/" + instance.processType()
                        : instance.task().id(),
                instance.groupSpecHash(),
                instance.nodeId());
    }

    /** The new volume of a move is free until the move ends. */
    private static void pauseCopy(Ledger ledger, StoredEvent event) {
        if (event.payload().has("new_volume_id")) {
            ledger.addDependent(text(event, "new_volume_id"));
            ledger.setPaused(true);
        }
    }

    private static BiConsumer<Ledger, StoredEvent> releaseAt(String status) {
        return (ledger, event) -> {
            if (text(event, "status").equals(status)) {
                ledger.release();
            }
        };
    }

    private static long size(StoredEvent event) {
        return event.payload().path("size_bytes").asLong();
    }

    private static String text(StoredEvent event, String member) {
        return event.payload().path(member).asText();
    }
}
