package dev.vt.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.server.Catalogue;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.EventJson;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import dev.vt.eventlog.apply.Chain;
import dev.vt.eventlog.apply.EventRows;
import dev.vt.eventlog.apply.LogHead;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Digests;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Ids;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Generates the log of an app with a scheduled task every minute, an audited request every ten minutes and a new instance every six hours, with
 * default retention. The payloads were recorded from a server. Used by one thread.
 *
 * <p>Appending would take hours, so it copies the events into the table and applies only the newest tasks to the core views. Derived views stay empty.
 */
final class AgedLog {
    static final int EVENTS_PER_DAY = 13_124;

    private static final int RETAINED_TASKS = 20;
    private static final int RETAINED_INSTANCES = 4 * 30;

    private record Task(String id, String instanceId, boolean inViews) {}

    private final Jdbi database;
    private final Catalogue catalogue;
    private final IdSource ids = Ids.uuidV7(Clock.systemUTC(), new SplittableRandom(1));
    private final Map<String, StoredEvent> samples = new HashMap<>();
    private final Map<String, Integer> sequences = new HashMap<>();
    private final Deque<Task> tasks = new ArrayDeque<>();
    private final Deque<String> instances = new ArrayDeque<>();
    private final List<StoredEvent> events = new ArrayList<>();
    private final List<String> payloads = new ArrayList<>();
    private final List<StoredEvent> forViews = new ArrayList<>();
    private String hash = LogHead.EMPTY.chainHash();
    private Instant now;
    private long head;
    private long minutes;
    private int addresses;
    private boolean inViews = true;

    /** @param size the final number of events, so that the log ends about now */
    AgedLog(PostgresAddress address, Catalogue catalogue, long size) throws IOException {
        this.database = Jdbi.create(address.dataSource()).installPlugin(ViewWrites.plugin());
        this.catalogue = catalogue;
        this.now = Instant.now().truncatedTo(ChronoUnit.DAYS).minus(size / EVENTS_PER_DAY + 1, ChronoUnit.DAYS);
        try (InputStream in = Objects.requireNonNull(AgedLog.class.getResourceAsStream("aged-log.jsonl"))) {
            new String(in.readAllBytes(), UTF_8).lines().forEach(this::readSample);
        }
    }

    private void readSample(String line) {
        ObjectNode json = ((ObjectNode) Json.parse(line)).put("occurred_at", now.toString());
        List.of("event_id", "aggregate_seq", "batch_index").forEach(name -> json.put(name, 0));
        List.of("request_id", "batch_id", "chain_hash").forEach(name -> json.put(name, ""));
        StoredEvent sample = EventJson.read(json);
        samples.put(sample.type(), sample);
        if (!sample.type().matches("(task|instance|audit)\\..*")) {
            add(sample, sample.type(), sample.aggregate(), sample.payload());
        }
    }

    String clusterId() {
        return sample("cluster.created").aggregate().id();
    }

    long head() {
        return head;
    }

    void growTo(long size) {
        try (Handle handle = database.open()) {
            handle.execute("SET search_path TO live; SET synchronous_commit = off; SET jit = off");
            while (head < size) {
                addMinute(size - head < 10 * RETAINED_TASKS);
                if (events.size() >= 5000 || head >= size) {
                    handle.useTransaction(this::flush);
                }
            }
            handle.execute("ANALYZE");
        }
    }

    private void addMinute(boolean recent) {
        now = now.plusSeconds(60);
        inViews = true;
        if (minutes % 360 == 0) {
            replaceInstance();
        }
        if (minutes++ % 10 == 0) {
            add("audit.recorded", ids.next("aud"), payload("audit.recorded"));
        }
        inViews = recent;
        Task task = new Task(ids.next("task"), ids.next("inst"), recent);
        add("task.created", task.id(), payload("task.created").put("scheduled_for", now.toString()));
        ObjectNode allocation =
                allocation().put("group_spec_hash", Digests.ofJson(Json.object().put("task_id", task.id())));
        allocation.withObjectProperty("task").put("id", task.id());
        add("instance.allocated", task.instanceId(), allocation);
        add("task.started", task.id(), payload("task.started").put("instance_id", task.instanceId()));
        List.of("booting", "ready", "stopped").forEach(status -> report(task.instanceId(), status));
        add("task.finished", task.id(), payload("task.finished"));
        add("instance.desired_state_changed", task.instanceId(), payload("instance.desired_state_changed"));
        tasks.add(task);
        if (tasks.size() > RETAINED_TASKS) {
            Task old = tasks.remove();
            inViews = old.inViews();
            add(
                    sample("task.finished"),
                    "task.pruned",
                    new AggregateKey("task", old.id()),
                    Json.object().put("instance_id", old.instanceId()));
            sequences.remove(old.id());
            sequences.remove(old.instanceId());
        }
    }

    private void replaceInstance() {
        String id = ids.next("inst");
        add("instance.allocated", id, allocation().put("process_type", "web").without("task"));
        report(id, "ready");
        if (!instances.isEmpty()) {
            add("instance.desired_state_changed", instances.getLast(), payload("instance.desired_state_changed"));
            report(instances.getLast(), "stopped");
        }
        instances.add(id);
        if (instances.size() > RETAINED_INSTANCES) {
            ObjectNode expired = Json.object().put("kind", "instances");
            expired.putArray("ids").add(instances.remove());
            add(
                    sample("cluster.created"),
                    "retention.applied",
                    new AggregateKey("retention", "ret_" + clusterId().substring(4)),
                    expired);
        }
    }

    private ObjectNode allocation() {
        addresses++;
        return payload("instance.allocated")
                .put("overlay_ipv6", "fd00:1:2:0:101:0:%x:%x".formatted(addresses >> 16, addresses & 0xffff));
    }

    private void report(String instanceId, String status) {
        ObjectNode report =
                payload("instance.status_changed").put("status", status).put("reported_at", now.toString());
        if (!status.equals("stopped")) {
            report.remove(List.of("detail", "exit_code", "reason_code"));
        }
        add("instance.status_changed", instanceId, report);
    }

    private StoredEvent sample(String type) {
        return Objects.requireNonNull(samples.get(type), type);
    }

    private ObjectNode payload(String type) {
        return sample(type).payload().deepCopy();
    }

    private void add(String type, String id, ObjectNode payload) {
        add(sample(type), type, new AggregateKey(sample(type).aggregate().type(), id), payload);
    }

    private void add(StoredEvent like, String type, AggregateKey key, ObjectNode payload) {
        head++;
        int sequence = sequences.merge(key.id(), 1, Integer::sum);
        String request = ids.next("req");
        String batch = ids.next("bat");
        Function<String, StoredEvent> withHash = value -> new StoredEvent(
                head,
                now,
                key,
                sequence,
                type,
                like.version(),
                like.actor(),
                like.owner(),
                request,
                batch,
                0,
                null,
                null,
                null,
                payload,
                value);
        String text = CanonicalJson.text(payload);
        hash = Chain.next(hash, withHash.apply(""), text);
        events.add(withHash.apply(hash));
        payloads.add(text);
        if (inViews) {
            forViews.add(events.getLast());
        }
    }

    private void flush(Handle tx) {
        EventRows.copy(tx, events, payloads);
        tx.execute("""
                INSERT INTO log.aggregates AS old
                SELECT aggregate_type, aggregate_id, max(aggregate_seq),
                       NOT bool_or(event_type IN ('task.finished', 'instance.desired_state_changed')), min(org_id), min(project_id), min(app_id), min(env_id)
                FROM log.events WHERE event_id BETWEEN ? AND ? GROUP BY 1, 2
                ON CONFLICT (aggregate_id, aggregate_type) DO UPDATE SET seq = excluded.seq, alive = old.alive AND excluded.alive""", events.getFirst().eventId(), head);
        for (StoredEvent event : forViews) {
            catalogue.projections().core().stream()
                    .filter(projection -> projection.handles(event.type()))
                    .forEach(projection -> ViewWrites.of(tx)
                            .project(projection, catalogue.schemas().lift(event)));
        }
        tx.execute("""
                UPDATE log.log_head SET (applied_index, event_id, chain_hash, occurred_at, log_time, epoch) =
                  (SELECT event_id, event_id, chain_hash, occurred_at, occurred_at, 1 FROM log.events WHERE event_id = ?)""", head);
        tx.execute("UPDATE log.checkpoints SET last_event_id = ?", head);
        events.clear();
        payloads.clear();
        forViews.clear();
    }
}
