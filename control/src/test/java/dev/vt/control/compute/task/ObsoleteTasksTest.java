package dev.vt.control.compute.task;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.server.Catalogue;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.Verification;
import dev.vt.eventlog.store.EventStore;
import dev.vt.eventlog.store.LogArchive;
import dev.vt.kernel.Json;
import dev.vt.testkit.TestBatch;
import dev.vt.testkit.TestDatabase;
import dev.vt.testkit.TestLog;
import dev.vt.testkit.log.Shop;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that upgrades and restores omit pruned tasks, and still build the views of a complete replay. */
class ObsoleteTasksTest {
    private static final Catalogue CATALOGUE = Catalogue.of(Path.of("unused"));
    private static final int TASKS = 60;
    private static final Duration WAIT = Duration.ofMinutes(1);

    @RegisterExtension
    final TestLog log = TestLog.of(ProjectionSet.EMPTY, CATALOGUE.schemas());

    private final AtomicInteger replayedTasks = new AtomicInteger();

    /** An upgrade compares only existing columns. Before you change this list, check that no new value depends on a pruned task. */
    @Test
    void theViewsThatSeeTasksWereReviewed() {
        List<String> types = List.of(
                "task.created",
                "task.blocked",
                "task.started",
                "task.stop_requested",
                "task.finished",
                "task.pruned",
                "instance.allocated",
                "instance.status_changed",
                "instance.desired_state_changed");
        assertThat(CATALOGUE.projections().core())
                .filteredOn(projection -> types.stream().anyMatch(projection::handles))
                .extracting(projection -> projection.name() + "@" + projection.codeVersion())
                .containsExactlyInAnyOrder(
                        "tasks@1", "placement@4", "node_reservations@4", "quota_usage@4", "route_backends@1");
    }

    @Test
    void anUpgradeAndARestoreBuildTheSameViewsFromFewerEvents() throws Exception {
        log.reopen(allViews(1), CATALOGUE.schemas());
        fill();

        replayedTasks.set(0);
        log.reopen(allViews(2), CATALOGUE.schemas());
        assertThat(replayedTasks.getAndSet(0)).isBetween(1, TASKS - 15);
        Verification complete = log.verify();
        log.skipVerification();
        assertThat(replayedTasks.getAndSet(0)).isEqualTo(TASKS);
        assertThat(number("SELECT count(*) FROM groups")).isEqualTo(2);

        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        LogArchive.Contents written = LogArchive.write(log.database().address(), archive);
        try (TestDatabase target = TestDatabase.createEmpty()) {
            assertThat(LogArchive.read(
                            target.address(), new ByteArrayInputStream(archive.toByteArray()), Long.MAX_VALUE))
                    .isEqualTo(written);
            try (EventStore restored =
                    EventStore.open(target.address(), allViews(3), CATALOGUE.schemas(), EventStore.Config.DEFAULT)) {
                assertThat(replayedTasks.getAndSet(0)).isBetween(1, TASKS - 15);
                assertThat(restored.verifyRestored(WAIT).differences()).isEmpty();
                assertThat(replayedTasks.get()).isBetween(1, TASKS - 15);
                assertThat(restored.sideRecords().list("view_checksums", "", 1)).isEmpty();
                assertThat(restored.awaitDerived(written.lastEventId(), WAIT)).isTrue();
                assertThat(restored.verify())
                        .as("with the audit log and the usage of every task")
                        .isEqualTo(complete);
            }
        }
    }

    @Test
    void aViewThatRemembersPrunedTasksGetsEveryEvent() throws Exception {
        log.reopen(withTally(1, "SELECT 1"), CATALOGUE.schemas());
        fill();

        // With the second statement, a replay that omits tasks fails instead of counting too few.
        int version = 2;
        for (String atTheEnd : List.of("SELECT 1", "SELECT 1 / (n / " + TASKS + ") FROM tally")) {
            EventStore upgraded = log.reopen(withTally(version++, atTheEnd), CATALOGUE.schemas());
            assertThat(number("SELECT n FROM tally")).isEqualTo(TASKS);
            assertThat(upgraded.verifyRestored(WAIT).differences()).isEmpty();
        }

        Jdbi.create(log.database().address().dataSource())
                .useHandle(handle -> handle.execute("UPDATE live.tally SET n = 0"));
        assertThat(log.store().verifyRestored(WAIT).differences())
                .singleElement()
                .asString()
                .contains("view tally");
        log.skipVerification();
    }

    private ProjectionSet allViews(int version) {
        Projection probe = Shop.view("probe", version, List.of(), List.of(), (event, tx) -> {
            if (event.type().equals("task.created")) {
                replayedTasks.incrementAndGet();
            }
        });
        return new ProjectionSet(
                Stream.concat(CATALOGUE.projections().core().stream(), Stream.of(probe))
                        .toList(),
                CATALOGUE.projections().derived());
    }

    private static ProjectionSet withTally(int version, String atTheEnd) {
        return ProjectionSet.core(
                new TaskProjection(),
                Shop.view(
                        "tally",
                        version,
                        List.of("CREATE TABLE tally (id integer PRIMARY KEY, n integer)"),
                        List.of(new Projection.ViewTable("tally", List.of("id"))),
                        (event, tx) -> {
                            if (event.type().equals("task.created")) {
                                tx.execute(
                                        "INSERT INTO tally VALUES (1, 1) ON CONFLICT (id) DO UPDATE SET n = tally.n + 1");
                            } else if (event.eventId() == 10_000) {
                                tx.select(atTheEnd).mapTo(Integer.class).one();
                            }
                        }));
    }

    private int number(String query) {
        return log.store()
                .views()
                .read(handle -> handle.select(query).mapTo(Integer.class).one());
    }

    private static Owner owner(int number) {
        return new Owner("org_" + number, "prj_" + number, "app_" + number, "env_" + number);
    }

    /** Appends overlapping tasks, and then enough other events for a long log. */
    private void fill() throws IOException {
        for (int i = 1; i <= 2; i++) {
            log.append(log.batch()
                    .event(
                            "node",
                            "node_" + i,
                            "node.enrolled",
                            sample("node/node.enrolled@1").put("name", "n" + i))
                    .owner(owner(i))
                    .event(
                            "env",
                            "env_" + i,
                            "env.created",
                            Json.object().put("name", "prod").put("protected", false))
                    .event("env", "env_" + i, "env.scale_set", (ObjectNode) Json.parse(
                            "{\"scales\": [{\"process_type\": \"web\", \"desired\": 1}], \"source\": \"api\"}")));
        }
        Random random = new Random(1);
        List<List<NewEvent>> running = new ArrayList<>();
        for (int number = 0; number < TASKS; number++) {
            TestBatch batch = log.batch();
            List<NewEvent> task = task(number, random);
            // Addresses and scheduled times are assigned in order.
            batch.event(task.removeFirst()).event(task.removeFirst());
            running.add(task);
            while (running.size() > 2) {
                batch.event(running.get(random.nextInt(running.size())).removeFirst());
                running.removeIf(List::isEmpty);
            }
            log.clock().advance(Duration.ofMinutes(1));
            log.append(batch);
        }
        ObjectNode audit = sample("audit/audit.recorded@1");
        for (int i = 0; i < 100; i++) {
            TestBatch batch = log.batch();
            for (int j = 0; j < 100; j++) {
                batch.event("audit", "aud_" + i, "audit.recorded", audit);
            }
            log.append(batch);
        }
    }

    /** The second environment, the second node and the schedule are used only early, so that only pruned tasks have left their last values. */
    private static List<NewEvent> task(int number, Random random) throws IOException {
        Owner owner = owner(number < 15 ? 1 + random.nextInt(2) : 1);
        String node = "node_" + (number < 25 ? 1 + random.nextInt(2) : 1);
        AggregateKey task = new AggregateKey("task", "task_" + number);
        AggregateKey instance = new AggregateKey("instance", "inst_" + number);
        ObjectNode created = sample("task/task.created@1-scheduled")
                .put("process_type", number % 11 == 0 ? "report" : "web")
                .put("scheduled_for", Instant.EPOCH.plusSeconds(60L * number).toString());
        if (number > 40) {
            created.remove("scheduled_for");
        }
        List<NewEvent> events = new ArrayList<>(List.of(new NewEvent(task, "task.created", owner, created)));
        boolean starts = random.nextInt(5) > 0;
        if (starts) {
            ObjectNode allocated = sample("placement/instance.allocated@1-task")
                    .put("node_id", node)
                    .put("overlay_ipv6", "fd00::" + (number + 1));
            allocated.set("process_type", created.get("process_type"));
            allocated.withObjectProperty("task").put("id", task.id());
            events.add(new NewEvent(instance, "instance.allocated", owner, allocated));
            events.add(TaskEvent.CODEC.encode(task, owner, new TaskEvent.Started(instance.id(), node)));
            for (String status : List.of("ready", "stopped")) {
                events.add(new NewEvent(
                        instance,
                        "instance.status_changed",
                        owner,
                        sample("placement/instance.status_changed@1").put("status", status)));
            }
            events.add(new NewEvent(
                    instance,
                    "instance.desired_state_changed",
                    owner,
                    Json.object().put("desired_state", "stopped").put("reason_code", "task_finished")));
        }
        events.add(new NewEvent(task, "task.finished", owner, sample("task/task.finished@1")));
        events.add(TaskEvent.CODEC.encode(task, owner, new TaskEvent.Pruned(starts ? instance.id() : null)));
        return events;
    }

    private static ObjectNode sample(String name) throws IOException {
        try (InputStream in = ObsoleteTasksTest.class.getResourceAsStream("/golden/event/" + name + ".json")) {
            return (ObjectNode) Json.parse(Objects.requireNonNull(in, name).readAllBytes());
        }
    }
}
