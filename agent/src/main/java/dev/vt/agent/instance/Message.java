package dev.vt.agent.instance;

import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.GuestStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What others tell an instance. */
sealed interface Message {
    record Desire(Assignment assignment) implements Message {}

    /** Nobody names it any more, whatever was wanted of it last. */
    record Absent() implements Message {}

    /** A step of the boot is done (runtime.md §14). */
    record Marked(BootJob job, String mark, long atMs) implements Message {}

    record Booted(BootJob job, GuestChannel channel) implements Message {}

    record JobFailed(BootJob job, Outcome outcome) implements Message {}

    record Guest(String bootId, GuestStatus status) implements Message {}

    /** @param opener of the channel */
    record ChannelLost(BootJob opener) implements Message {}

    record VmExited(String bootId) implements Message {}

    /** @param failure why it is not healthy; empty if it is */
    record Probed(String bootId, Optional<NotReady> failure) implements Message {}

    record Acknowledged(ReportedStatus status) implements Message {}

    /** @param answer absent if there is nothing to hold still */
    record Pause(Instant until, CompletableFuture<Optional<Standstill.Hold>> answer) implements Message {}

    record Resume(Standstill.Hold hold, CompletableFuture<Boolean> answer) implements Message {}

    /** It is on another node too, and nobody knows yet where it goes on. */
    record Part(CompletableFuture<Boolean> answer) implements Message {}

    /** It is here that it goes on. */
    record Stay() implements Message {}

    /** Another node has it. */
    record Leave(CompletableFuture<Boolean> answer) implements Message {}
}
