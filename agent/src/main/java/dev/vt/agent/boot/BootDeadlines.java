package dev.vt.agent.boot;

import dev.vt.api.node.RunOnce;
import dev.vt.api.node.WorkloadSpec;
import java.time.Duration;

/**
 * The timeouts for the steps of one boot. They do not depend on the accelerator, because a guest under KVM on a busy or
 * nested host is as slow as an emulated one. They only detect a guest that hangs; a VM that exits ends its boot
 * immediately.
 *
 * @param step the timeout of each step of a cold boot: the guest's hello, and the acceptance of its configuration
 */
public record BootDeadlines(Duration step) {
    private static final Duration MIN_STEP = Duration.ofSeconds(90);
    private static final Duration MAX_STEP = Duration.ofMinutes(5);

    /**
     * A first boot gets three quarters of the start-up timeout, so that its failure is reported before the scheduler
     * replaces the instance. Each further boot gets that much more. A task boots only once and gets the maximum.
     *
     * @param number of the boot, from 1
     */
    public static BootDeadlines of(WorkloadSpec workload, int number) {
        if (RunOnce.appliesTo(workload)) {
            return new BootDeadlines(MAX_STEP);
        }
        WorkloadSpec.Startup startup = workload.startup();
        long first = Math.max(MIN_STEP.toSeconds(), startup == null ? 0 : startup.timeoutS() * 3L / 4);
        return new BootDeadlines(Duration.ofSeconds(Math.min(first * number, MAX_STEP.toSeconds())));
    }

    /** The timeout of each step for a guest that has already booted. It leaves time to fall back to a cold boot. */
    Duration resumed() {
        return step.dividedBy(3);
    }

    /** The timeout from accepted configuration to {@code started}. */
    public Duration started(WorkloadSpec workload) {
        return step.plusSeconds(workload.process().prestart().stream()
                .mapToLong(WorkloadSpec.Prestart::timeoutS)
                .sum());
    }
}
