package dev.vt.runtime.container;

import dev.vt.runtime.DriverFacts;
import dev.vt.runtime.KernelBundle;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.NoGuestEvents;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds an OCI runtime that can run a container with a root image whose init sends HELLO in time. The test takes a
 * fraction of a second, so it runs once per agent start. A failure is retested later, because a runtime may have been
 * installed or the host may have been too busy. Thread-safe; concurrent callers share one test.
 */
final class ContainerSelfTest {
    static final String ID_PREFIX = "selftest-";

    private static final Logger log = LoggerFactory.getLogger(ContainerSelfTest.class);
    private static final Duration HELLO = Duration.ofSeconds(10);
    private static final Duration RETEST_INTERVAL = Duration.ofMinutes(5);
    private static final long MEMORY = 64L << 20;

    private final ContainerConfig config;
    private final ContainerDriver driver;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable Result result;
    private long measuredAt;

    ContainerSelfTest(ContainerConfig config, ContainerDriver driver) {
        this.config = config;
        this.driver = driver;
    }

    /**
     * The outcome of the self-test.
     *
     * @param unusableReason empty if a runtime works
     */
    private record Result(Optional<OciRuntime> runtime, String version, String unusableReason) {
        static Result unusable(String reason) {
            return new Result(Optional.empty(), "", reason);
        }
    }

    /** @throws VmDriverException permanent, {@code device}, if no runtime works or containers are not allowed */
    OciRuntime runtime() {
        Result measured = result();
        return measured.runtime()
                .orElseThrow(() -> new VmDriverException(Kind.PERMANENT, "device", measured.unusableReason(), null));
    }

    DriverFacts facts() {
        Result measured = result();
        boolean supportsVolumes = measured.runtime().isPresent()
                && driver.programs(config.bundle()).supportsVolumes();
        return new DriverFacts(
                "container",
                measured.version(),
                "namespaces (weak)",
                "none",
                null,
                measured.unusableReason().isEmpty() ? null : measured.unusableReason(),
                List.of("pause", "console", "stats"),
                LaunchCommand.OWN_DISKS + (supportsVolumes ? LaunchCommand.MAX_VOLUMES : 0),
                OciBundle.OVERHEAD_BYTES);
    }

    private Result result() {
        lock.lock();
        try {
            Result known = result;
            boolean stale = known != null
                    && known.runtime().isEmpty()
                    && System.nanoTime() - measuredAt > RETEST_INTERVAL.toNanos();
            if (known == null || stale) {
                known = measure();
                result = known;
                measuredAt = System.nanoTime();
                log.info(
                        "self-test done driver=container version={} unusable_reason={}",
                        known.version(),
                        known.unusableReason());
            }
            return known;
        } finally {
            lock.unlock();
        }
    }

    private Result measure() {
        if (!config.allowed()) {
            return Result.unusable("weak isolation is not allowed on this node");
        }
        if (!"root".equals(System.getProperty("user.name"))) {
            return Result.unusable("containers need an agent that runs as root");
        }
        List<String> reasons = new ArrayList<>();
        for (OciRuntime runtime : driver.runtimes()) {
            Optional<String> version = runtime.version();
            if (version.isEmpty()) {
                reasons.add(runtime.binary() + " is not installed");
                continue;
            }
            Optional<String> failure = run(runtime);
            if (failure.isEmpty()) {
                return new Result(Optional.of(runtime), version.get(), "");
            }
            reasons.add(version.get() + ": " + failure.get());
        }
        return Result.unusable("no container could be started: " + String.join("; ", reasons));
    }

    /** @return the failure reason; empty if init sent HELLO */
    private Optional<String> run(OciRuntime runtime) {
        String id = ID_PREFIX + runtime.binary();
        String bootId = "boot-" + id;
        try {
            VmSpec.Disk root =
                    new VmSpec.Disk(KernelBundle.file(config.bundle(), "empty.squashfs"), true, "root", false);
            VmSpec spec = new VmSpec(id, bootId, config.bundle(), 1, MEMORY, 100, List.of(root), List.of(), Map.of());
            driver.create(spec, runtime);
            driver.start(id);
            GuestChannel.open(driver.control(id), id, bootId, 1, HELLO, new NoGuestEvents("no_workload"))
                    .close();
            return Optional.empty();
        } catch (VmDriverException | ChannelException | IOException e) {
            log.info("self-test container failed runtime={}", runtime.binary(), e);
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        } finally {
            driver.destroy(id);
        }
    }
}
