package dev.vt.control.compute.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.testing.EventGoldens;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TaskEventCodecTest {
    private static final Map<String, TaskEvent> EVENTS = Map.of(
            "created",
            new TaskEvent.Created(
                    TaskKind.RELEASE, "web", "rel_1", "prod", List.of("migrate"), 600, "dep_1", null, null),
            "created_scheduled",
            new TaskEvent.Created(
                    TaskKind.SCHEDULED, "report", "rel_1", "prod", List.of(), 3600, null, "2030-01-02T03:00:00Z", null),
            "blocked",
            new TaskEvent.Blocked("no_capacity_memory", "no node has 256 MiB free"),
            "started",
            new TaskEvent.Started("inst_1", "node_1"),
            "stop_requested",
            new TaskEvent.StopRequested("timeout", "timed out after 600 s"),
            "finished",
            new TaskEvent.Finished(TaskStatus.FAILED, 3, "exited", "exited with code 3"),
            "pruned",
            new TaskEvent.Pruned("inst_1"));

    @Test
    void eventsAreGoldenAndRoundTrip() {
        EVENTS.forEach((name, event) -> {
            NewEvent encoded = TaskEvent.CODEC.encode(Task.key("task_1"), Owner.NONE, event);
            EventGoldens.check(TaskFeature.class, "task", name, encoded.type(), encoded.payload());
            assertThat(TaskEvent.CODEC.parse(encoded.type(), encoded.payload())).isEqualTo(event);
        });
    }
}
