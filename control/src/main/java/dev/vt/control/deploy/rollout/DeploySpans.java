package dev.vt.control.deploy.rollout;

import dev.vt.control.compute.task.Task;
import dev.vt.control.compute.task.TaskStatus;
import dev.vt.telemetry.Span;
import java.time.Instant;
import java.util.Objects;

/**
 * Builds the spans of a deploy's trace, except those of its instances, which {@code compute.instance} adds. They hold
 * ids and reason codes, and no text from users. Pure.
 */
final class DeploySpans {
    private DeploySpans() {}

    /** Returns the root span of a deploy that has reached its final status. */
    static Span root(Deploy deploy, Instant end) {
        Span span = Span.root(
                        Span.Id.root(deploy.id()), deploy.kind(), deploy.row().createdAt(), end)
                .with("vt.deploy.id", deploy.id())
                .with("vt.deploy.status", deploy.status().text())
                .with("vt.deploy.strategy", deploy.strategy())
                .with("vt.release.id", deploy.releaseId())
                .with("vt.org.id", deploy.row().orgId())
                .with("vt.app.id", deploy.row().appId())
                .with("vt.env.id", deploy.row().envId());
        return deploy.status() == DeployStatus.FAILED
                ? span.failed(Objects.requireNonNullElse(deploy.reasonCode(), "failed"))
                : span;
    }

    /** Returns the span of the API request that created a deploy. */
    static Span request(Deploy deploy, String operation, String requestId, Instant start, Instant end) {
        return child(deploy, "request", start, end)
                .with("vt.operation", operation)
                .with("vt.request.id", requestId);
    }

    /** Returns the span from a deploy's creation to the start of its rollout. */
    static Span queued(Deploy deploy, Instant end) {
        return child(deploy, "queued", deploy.row().createdAt(), end);
    }

    /** @param deployEnd ends the span of a command that is still running */
    static Span releaseCommand(Deploy deploy, Task task, Instant deployEnd) {
        Instant end = Objects.requireNonNullElse(task.finishedAt(), deployEnd);
        Span span =
                child(deploy, "release command", task.row().createdAt(), end).with("vt.task.id", task.id());
        return task.status() == TaskStatus.FAILED
                ? span.failed(Objects.requireNonNullElse(task.reasonCode(), "failed"))
                : span;
    }

    private static Span child(Deploy deploy, String name, Instant start, Instant end) {
        return Span.child(Span.Id.root(deploy.id()), name, name, start, end);
    }
}
