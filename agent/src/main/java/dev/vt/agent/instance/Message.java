package dev.vt.agent.instance;

import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.GuestStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A message to an instance's actor. */
sealed interface Message {
    record Desire(Assignment assignment) implements Message {}

    /** The plan no longer contains the instance. */
    record Absent() implements Message {}

    /** A boot phase has completed. */
    record Marked(BootJob job, String mark, long atMs) implements Message {}

    record Booted(BootJob job, GuestChannel channel) implements Message {}

    record JobFailed(BootJob job, Outcome outcome) implements Message {}

    record Guest(String bootId, GuestStatus status) implements Message {}

    /**
     * The guest channel was lost.
     *
     * @param opener the job that opened it
     */
    record ChannelLost(BootJob opener) implements Message {}

    record VmExited(String bootId) implements Message {}

    /**
     * A health probe has finished.
     *
     * @param failure the cause of the failure; empty if it passed
     */
    record Probed(String bootId, Optional<NotReady> failure) implements Message {}

    record Acknowledged(ReportedStatus status) implements Message {}

    /**
     * Pauses the VM temporarily.
     *
     * @param answer completed with empty if the VM cannot be paused
     */
    record Pause(Instant until, CompletableFuture<Optional<Standstill.Hold>> answer) implements Message {}

    record Resume(Standstill.Hold hold, CompletableFuture<Boolean> answer) implements Message {}

    /** The VM has been copied to another node, and the servers have not decided where it resumes. */
    record Part(CompletableFuture<Boolean> answer) implements Message {}

    /** The VM resumes on this node. */
    record Stay() implements Message {}

    /** The VM has moved to the other node. */
    record Leave(CompletableFuture<Boolean> answer) implements Message {}
}
