package dev.vt.agent.boot;

import dev.vt.api.node.WorkloadSpec;
import dev.vt.runtime.DriverFacts;
import java.time.Duration;

/** The timeouts for the steps of a boot. Emulated guests get longer ones. */
public final class BootDeadlines {
    private BootDeadlines() {}

    /** The timeout from VM start to the guest's hello. */
    static Duration hello(DriverFacts facts) {
        return of(facts, 5, 60);
    }

    /** The timeout for the guest to accept its configuration. */
    static Duration config(DriverFacts facts) {
        return of(facts, 10, 60);
    }

    /** The timeout for each of hello and configuration when the guest is restored from a snapshot. */
    static Duration restored(DriverFacts facts) {
        return of(facts, 2, 10);
    }

    /** The timeout from accepted configuration to {@code started}. */
    public static Duration started(DriverFacts facts, WorkloadSpec workload) {
        long prestart = workload.process().prestart().stream()
                .mapToLong(WorkloadSpec.Prestart::timeoutS)
                .sum();
        return of(facts, 10, 60).plusSeconds(prestart);
    }

    private static Duration of(DriverFacts facts, int seconds, int emulated) {
        return Duration.ofSeconds(facts.accelerator().equals("tcg") ? emulated : seconds);
    }
}
