package dev.vt.control.compute.task;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.env.Env;
import dev.vt.control.cluster.config.section.LimitsSection;
import dev.vt.control.compute.log.InstanceLog;
import dev.vt.control.compute.log.LogQueries;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.StreamSink;
import dev.vt.control.framework.http.StreamSlots;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.iam.audit.ReadAudits;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Streams a task's log records from the first to the last. An object of type {@code task} is sent whenever the task changes, and
 * one of type {@code done} after the last record. Thread-safe; each stream runs on its connection's thread.
 */
final class TaskOutput {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

    /** How long a node may be unreachable before the output is reported as incomplete. */
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(10);

    private final Tasks tasks;
    private final LogQueries logs;
    private final ReadAudits audits;
    private final StreamSlots slots;
    private final Clock clock;

    TaskOutput(Tasks tasks, LogQueries logs, ReadAudits audits, Supplier<LimitsSection> limits, Clock clock) {
        this.tasks = tasks;
        this.logs = logs;
        this.audits = audits;
        this.slots = new StreamSlots(
                "task output streams of this org", () -> limits.get().logStreamsPerOrg());
        this.clock = clock;
    }

    Reply stream(Call call, Env env, Task task) {
        String cursor =
                call.parameter("cursor").or(() -> call.header("last-event-id")).orElse(null);
        if (cursor != null && !InstanceLog.isPosition(cursor)) {
            throw new ProblemException(Problem.of(ErrorCode.CURSOR_INVALID, "the cursor is not from a task's output")
                    .withHint("start again without a cursor"));
        }
        boolean follow = call.flag("follow");
        if (env.guarded()) {
            audits.record(call, "log.read", env.id());
        }
        StreamSlots.Slot slot = slots.take(call.org().orgId());
        return new Reply.Stream(
                sink -> {
                    try {
                        new Reader(sink, task, cursor).run(follow);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                slot::close);
    }

    private final class Reader {
        private final StreamSink sink;
        private Task task;
        private @Nullable String position;
        private Instant lastSent = clock.instant();
        private Instant nextRefresh = Instant.MIN;

        Reader(StreamSink sink, Task task, @Nullable String position) {
            this.sink = sink;
            this.task = task;
            this.position = position;
        }

        void run(boolean follow) throws InterruptedException {
            send("task", Json.object().set("task", RecordJson.write(TaskResponse.of(task))));
            while (follow && !task.status().isFinal() && !sink.ended()) {
                read(true);
                Thread.sleep(task.status().isFinal() ? Duration.ZERO : POLL);
                refresh();
            }
            // The node has stored every line before it reports that the instance stopped.
            boolean complete = false;
            Instant giveUp = clock.instant().plus(NODE_TIMEOUT);
            while (!complete && clock.instant().isBefore(giveUp) && !sink.ended()) {
                String before = position;
                complete = read(false);
                if (!complete) {
                    giveUp = Objects.equals(before, position)
                            ? giveUp
                            : clock.instant().plus(NODE_TIMEOUT);
                    Thread.sleep(POLL);
                }
            }
            if (!sink.ended()) {
                send(
                        "done",
                        Json.object().put("complete", complete).set("task", RecordJson.write(TaskResponse.of(task))));
            }
        }

        /**
         * Sends records from the current position.
         *
         * @param follow continue until the task has finished, rather than to the end of what is stored
         * @return whether the end of what is stored was reached
         */
        private boolean read(boolean follow) throws InterruptedException {
            String instanceId = task.instanceId();
            String nodeId = task.nodeId();
            if (instanceId == null || nodeId == null) {
                return true;
            }
            try (InstanceLog log = InstanceLog.open(logs, nodeId, instanceId, position, follow, clock)) {
                while (!sink.ended() && !(follow && task.status().isFinal())) {
                    switch (log.next(POLL)) {
                        case InstanceLog.Next.Entry(ObjectNode record, String at) -> {
                            position = at;
                            send(record.path("type").asText("log"), record);
                        }
                        case InstanceLog.Next.Idle() -> {}
                        case InstanceLog.Next.End(boolean complete) -> {
                            return complete;
                        }
                    }
                    if (follow) {
                        refresh();
                    }
                }
                return false;
            }
        }

        private void refresh() {
            Instant now = clock.instant();
            if (now.isBefore(nextRefresh)) {
                return;
            }
            nextRefresh = now.plus(POLL);
            Task current = tasks.find(task.id()).orElseThrow(Refusals::notFound);
            if (current.row().resourceVersion() != task.row().resourceVersion()) {
                task = current;
                send("task", Json.object().set("task", RecordJson.write(TaskResponse.of(task))));
            } else if (lastSent.plus(KEEP_ALIVE).isBefore(now)) {
                send("head", Json.object());
            }
        }

        private void send(String type, ObjectNode data) {
            sink.send(type, position, data);
            lastSent = clock.instant();
        }
    }
}
