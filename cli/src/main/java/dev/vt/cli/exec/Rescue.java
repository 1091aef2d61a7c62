package dev.vt.cli.exec;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A task that has the image, settings and volumes of a process, and runs nothing. The process is scaled to zero only until the task has its volumes.
 * It then waits for them, so it starts again when the task ends, even if this client is killed.
 */
final class Rescue {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final int MAX_POLLS = 1200;

    private record Task(String id, String status, String instanceId, String reasonCode, String detail) {}

    private record Created(Task resource) {}

    private record Instance(String status) {}

    private record Group(String processType, int wanted) {}

    private final Session session;
    /** For changes, which must be completed and undone after Ctrl-C too. */
    private final ApiClient changes;

    private final String process;
    private final String org;
    private final String env;

    Rescue(Session session, String process) {
        this.session = session;
        this.process = process;
        this.org = session.target().orgPath();
        this.env = session.target().envPath();
        this.changes = session.apiIgnoringInterrupts();
    }

    int run(@Nullable String reason, InstanceChoice.Work work) throws Exception {
        Map<String, Object> body = new TreeMap<>(Map.of("process_type", process, "rescue", true));
        Optional.ofNullable(reason).ifPresent(text -> body.put("reason", text));
        String id = changes.mutate(
                        "POST", env + "/tasks", body, session.idempotencyKey("rescue"), "starting a rescue task")
                .as(Created.class)
                .resource()
                .id();
        session.note("task " + id);
        try {
            Task task = await(id, now -> isPlaced(now) || now.reasonCode().equals("volume_in_use"));
            if (!isPlaced(task)) {
                takeVolumes(id);
            }
            return work.in(await(id, this::isReady).instanceId());
        } finally {
            Doc _ = changes.mutate(
                    "POST",
                    org + "/tasks/" + id + "/cancel",
                    Map.of(),
                    session.idempotencyKey("cancel"),
                    "cancelling task " + id);
        }
    }

    private void takeVolumes(String id) {
        int wanted = session.api().list(env + "/processes", "reading processes").stream()
                .map(item -> item.as(Group.class))
                .filter(group -> group.processType().equals(process))
                .mapToInt(Group::wanted)
                .sum();
        session.note("stopping " + process + " until this session ends");
        scale(0, "stop");
        try {
            Task _ = await(id, Rescue::isPlaced);
        } finally {
            scale(wanted, "start");
        }
    }

    private void scale(int count, String step) {
        Doc _ = changes.mutate(
                "PATCH",
                env + "/scale",
                Map.of("scales", List.of(Map.of("process_type", process, "desired", count))),
                session.idempotencyKey(step),
                "scaling " + process + " to " + count);
    }

    private static boolean isPlaced(Task task) {
        return task.status().equals("running");
    }

    private boolean isReady(Task task) {
        return session.api()
                .get(org + "/instances/" + task.instanceId(), "reading the rescue instance")
                .as(Instance.class)
                .status()
                .equals("ready");
    }

    private Task await(String id, Predicate<Task> condition) {
        for (int polls = 0; ; polls++) {
            Task task = session.api()
                    .get(org + "/tasks/" + id, "reading task " + id)
                    .as(Task.class);
            if (polls == MAX_POLLS || !(isPlaced(task) || task.status().equals("pending"))) {
                throw new CliException(CliError.of(
                        "transient",
                        6,
                        "unavailable",
                        "the rescue task did not become ready: "
                                + (task.detail().isEmpty() ? task.status() : task.detail()),
                        "vt tasks logs " + id));
            }
            if (condition.test(task)) {
                return task;
            }
            if (!session.pause(POLL_INTERVAL)) {
                throw new CliException(CliError.interrupted());
            }
        }
    }
}
