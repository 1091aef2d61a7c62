package dev.vt.runtime.channel;

import java.util.Map;
import java.util.Optional;

/**
 * The lifecycle status of a guest. Init repeats the latest one after each handshake, so that a restarted agent receives
 * it.
 */
public sealed interface GuestStatus {
    /** The config is valid and being applied. */
    record ConfigApplied() implements GuestStatus {}

    /**
     * The workload's program runs.
     *
     * @param marks milliseconds of guest uptime at which each boot step ended, by name
     */
    record Started(Map<String, Long> marks) implements GuestStatus {
        public Started {
            marks = Map.copyOf(marks);
        }
    }

    /**
     * The workload exited; the guest powers off within a second.
     *
     * @param code exit code 0 to 255, or 128 + signal
     * @param signal the signal number, if a signal killed it
     * @param oom whether the kernel's out-of-memory killer killed one of its processes
     * @param detail {@code exec_failed} with code 126 or 127 if the program could not be run; otherwise empty
     */
    record Exited(int code, Optional<Integer> signal, boolean oom, String detail) implements GuestStatus {}

    /**
     * The boot failed; the guest powers off within a second.
     *
     * @param reason with {@code detail}, the failure codes reported in the instance's status
     * @param message at most 512 bytes, for display; written by the guest, so untrusted
     */
    record Failed(String reason, String detail, String message) implements GuestStatus {}
}
