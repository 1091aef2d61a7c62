package dev.vt.runtime.qemu;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Chooses between KVM and emulation. No time limit can tell a slow host from one whose KVM runs no guest, so KVM gets a
 * head start and loses only if it fails, or if it then needs twice as long as an emulated guest. Each guest is booted by
 * its own virtual thread, and both threads have exited when {@link #run} returns.
 */
final class AcceleratorRace {
    private static final String OUTRUN = "no guest ran on kvm in twice the time that an emulated guest needed";

    /**
     * @param winner empty if no guest booted
     * @param kvmFailure empty if KVM won
     * @param emulationFailure empty unless both failed
     */
    record Outcome(Optional<Accelerator> winner, String kvmFailure, String emulationFailure) {}

    private record Finish(Accelerator accelerator, Optional<String> failure) {}

    private final Function<Accelerator, Optional<String>> boot;
    private final BlockingQueue<Finish> finishes = new ArrayBlockingQueue<>(2);

    /** @param boot boots a guest within a bounded time and returns why that failed; it returns early if interrupted */
    AcceleratorRace(Function<Accelerator, Optional<String>> boot) {
        this.boot = boot;
    }

    /** @param allowEmulation if false, the emulated guest only shows how long a boot takes on this host */
    Outcome run(Duration headStart, boolean allowEmulation) throws InterruptedException {
        Thread kvmThread = start(Accelerator.KVM);
        Thread emulationThread = null;
        try {
            Finish kvm = finishes.poll(headStart.toNanos(), TimeUnit.NANOSECONDS);
            Finish emulation = null;
            long begin = System.nanoTime();
            if (kvm == null || (kvm.failure().isPresent() && allowEmulation)) {
                emulationThread = start(Accelerator.TCG);
            }
            if (kvm == null) {
                kvm = finishes.take();
            }
            if (kvm.accelerator() == Accelerator.TCG) {
                emulation = kvm;
                kvm = emulation.failure().isPresent()
                        ? finishes.take()
                        : finishes.poll(System.nanoTime() - begin, TimeUnit.NANOSECONDS);
            }
            Optional<String> kvmFailure = kvm == null ? Optional.of(OUTRUN) : kvm.failure();
            if (kvmFailure.isEmpty()) {
                return new Outcome(Optional.of(Accelerator.KVM), "", "");
            }
            if (!allowEmulation) {
                return new Outcome(Optional.empty(), kvmFailure.get(), "");
            }
            Optional<String> failure = (emulation == null ? finishes.take() : emulation).failure();
            return new Outcome(
                    failure.isEmpty() ? Optional.of(Accelerator.TCG) : Optional.empty(),
                    kvmFailure.get(),
                    failure.orElse(""));
        } finally {
            stop(kvmThread);
            stop(emulationThread);
        }
    }

    private Thread start(Accelerator accelerator) {
        return Thread.ofVirtual().name("self-test " + accelerator.word()).start(() -> {
            Optional<String> failure = Optional.of("the test on " + accelerator.word() + " failed unexpectedly");
            try {
                failure = boot.apply(accelerator);
            } finally {
                finishes.add(new Finish(accelerator, failure));
            }
        });
    }

    private static void stop(@Nullable Thread thread) throws InterruptedException {
        if (thread != null) {
            thread.interrupt();
            thread.join();
        }
    }
}
