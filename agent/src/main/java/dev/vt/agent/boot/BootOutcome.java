package dev.vt.agent.boot;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The result of a boot: the workload exited, or the platform failed to run it. */
public sealed interface BootOutcome {
    /**
     * The reason code if a VM cannot boot the disk in its image. The user must change the VM or the image; the detail
     * is a sentence that explains how.
     */
    String DISK_REFUSED = "disk_refused";

    /** The reason code of a highly available VM that waits for its node's lease. */
    String LEASE_EXPIRED = "lease_expired";

    /** The reason code if a volume cannot be converted for a container. The detail gives the cause and the fix. */
    String CONVERSION_FAILED = "volume_conversion_failed";

    /** Returns the reason code, which is never empty. */
    String reason();

    /** Returns the detail code, or the exit code or signal of a workload that exited. */
    String detail();

    Optional<Integer> exitCode();

    /** Returns a one-line description for users. */
    default String describe() {
        return reason() + (detail().isEmpty() ? "" : " (" + StartFailures.explain(reason(), detail()) + ")");
    }

    /** Returns whether the node may retry automatically. */
    boolean retryable();

    /**
     * The workload exited.
     *
     * @param code the exit code, or 128 + signal
     * @param signal the number of the signal that killed it, if any
     * @param oom whether the guest's OOM killer killed one of its processes
     * @param failedExec {@code exec_failed} if the program could not be executed; otherwise empty
     */
    record Exited(int code, @Nullable Integer signal, boolean oom, String failedExec) implements BootOutcome {
        @Override
        public String reason() {
            return oom ? "oom_killed" : "exited";
        }

        @Override
        public String detail() {
            if (oom) {
                return "guest";
            }
            if (!failedExec.isEmpty()) {
                return failedExec;
            }
            return signal == null ? "code " + code : "signal " + signal;
        }

        @Override
        public Optional<Integer> exitCode() {
            return Optional.of(code);
        }

        @Override
        public boolean retryable() {
            return true;
        }

        public boolean isSuccess() {
            return code == 0 && signal == null && !oom;
        }
    }

    /** A failure of the platform, the image or the configuration, rather than of the workload. */
    record PlatformFailure(String reason, String detail) implements BootOutcome {
        private static final Set<String> FINAL = Set.of(
                "digest_mismatch",
                "signature_rejected",
                "unsupported",
                "compressed",
                "uncompressed",
                "layers",
                "entries",
                "layer_invalid",
                "init_protocol",
                "config_invalid",
                "spec_invalid",
                "user_unresolved",
                "agent_internal");

        @Override
        public Optional<Integer> exitCode() {
            return Optional.empty();
        }

        @Override
        public boolean retryable() {
            return !FINAL.contains(detail) && !reason.equals("secrets_missing") && !reason.equals(DISK_REFUSED);
        }

        /**
         * Returns whether the boot only waits for a server to provide secrets, a lease or shared volumes. That does not count as a failed boot.
         */
        public boolean isWait() {
            return reason.equals(LEASE_EXPIRED)
                    || detail.equals(VolumeSharing.WAITING)
                    || (reason.equals("secrets_injection_failed") && detail.equals("servers_unreachable"));
        }
    }
}
