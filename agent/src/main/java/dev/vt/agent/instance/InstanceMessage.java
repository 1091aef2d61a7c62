package dev.vt.agent.instance;

import dev.vt.agent.boot.BootJob;
import dev.vt.agent.boot.BootOutcome;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.GuestStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A message to an instance's actor. */
sealed interface InstanceMessage {
    record Desire(Assignment assignment) implements InstanceMessage {}

    /** The plan no longer contains the instance. */
    record Absent() implements InstanceMessage {}

    /** A boot phase has completed. */
    record Marked(BootJob job, String mark, long atMs) implements InstanceMessage {}

    record Booted(BootJob job, GuestChannel channel) implements InstanceMessage {}

    record JobFailed(BootJob job, BootOutcome outcome) implements InstanceMessage {}

    record Guest(String bootId, GuestStatus status) implements InstanceMessage {}

    /**
     * The guest channel was lost.
     *
     * @param opener the job that opened it
     */
    record ChannelLost(BootJob opener) implements InstanceMessage {}

    /** A connection, a session or the pool needs the actor's attention; {@link SleepLifecycle} has the details. */
    record SleepSignal() implements InstanceMessage {}

    /**
     * A VM has exited.
     *
     * @param watch identifies the VM, of which a boot has a new one after each wake
     */
    record VmExited(int watch) implements InstanceMessage {}

    /**
     * A health probe has finished.
     *
     * @param failure the cause of the failure; empty if it passed
     */
    record Probed(String bootId, Optional<ReadinessFailure> failure) implements InstanceMessage {}

    record Acknowledged(ReportedStatus status) implements InstanceMessage {}

    /**
     * Pauses the VM temporarily.
     *
     * @param answer completed with empty if the VM cannot be paused
     */
    record Pause(Instant until, CompletableFuture<Optional<TemporaryPause.Handle>> answer) implements InstanceMessage {}

    record Resume(TemporaryPause.Handle hold, CompletableFuture<Boolean> answer) implements InstanceMessage {}

    /** The VM has been copied to another node, and the servers have not decided where it resumes. */
    record HoldForMigration(CompletableFuture<Boolean> answer) implements InstanceMessage {}

    /** The VM resumes on this node. */
    record Stay() implements InstanceMessage {}

    /** The VM has moved to the other node. */
    record Leave(CompletableFuture<Boolean> answer) implements InstanceMessage {}
}
