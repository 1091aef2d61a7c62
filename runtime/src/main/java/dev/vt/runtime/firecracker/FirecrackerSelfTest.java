package dev.vt.runtime.firecracker;

import dev.vt.kernel.Digests;
import dev.vt.runtime.Capability;
import dev.vt.runtime.DriverFacts;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.NoGuestEvents;
import dev.vt.runtime.host.FileTrees;
import dev.vt.runtime.host.ProcessIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tests whether Firecracker can run the kernel bundle on this host: the binaries must be pinned, and a guest must send
 * HELLO in time. Success is cached for this host boot, version and bundle; a failure is retested when the agent
 * restarts. Thread-safe; concurrent callers share one test.
 */
final class FirecrackerSelfTest {
    /** Memory in addition to the guest's, for the VMM, keeper, page tables and pipes. */
    static final long OVERHEAD_BYTES = 64L << 20;

    static final String ID_PREFIX = "selftest-";

    private static final Logger log = LoggerFactory.getLogger(FirecrackerSelfTest.class);
    private static final long PROBE_MEMORY = 128L << 20;

    private final FirecrackerConfig config;
    private final FirecrackerDriver driver;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable Result result;

    FirecrackerSelfTest(FirecrackerConfig config, FirecrackerDriver driver) {
        this.config = config;
        this.driver = driver;
    }

    /**
     * The outcome of the self-test.
     *
     * @param unusable the failure reason; empty if the driver works
     */
    private record Result(@Nullable PinnedBinaries binaries, String unusable) {}

    /** @throws VmDriverException permanent, {@code device}, if the driver cannot run here */
    PinnedBinaries binaries() {
        Result measured = result();
        PinnedBinaries binaries = measured.binaries();
        if (binaries == null || !measured.unusable().isEmpty()) {
            throw new VmDriverException(Kind.PERMANENT, "device", measured.unusable(), null);
        }
        return binaries;
    }

    DriverFacts facts() {
        Result measured = result();
        PinnedBinaries binaries = measured.binaries();
        boolean usable = measured.unusable().isEmpty();
        List<Capability> can = new ArrayList<>();
        if (usable) {
            can.addAll(List.of(
                    Capability.PAUSE,
                    Capability.CONSOLE,
                    Capability.STATS,
                    Capability.FULL_SNAPSHOT,
                    Capability.DISK_SNAPSHOT,
                    Capability.CLONE,
                    Capability.GROW_DISK));
            if (driver.hasProvenSnapshot()) {
                can.add(Capability.BASE_SNAPSHOT);
            }
        }
        return new DriverFacts(
                "firecracker",
                binaries == null ? "" : binaries.version(),
                "vm",
                usable ? "kvm" : "none",
                null,
                usable ? null : measured.unusable(),
                can.stream().map(Capability::word).toList(),
                FirecrackerDriver.MAX_DISKS,
                OVERHEAD_BYTES);
    }

    private Result result() {
        lock.lock();
        try {
            Result known = result;
            if (known == null) {
                known = measure();
                result = known;
                log.info(
                        "self-test done driver=firecracker usable={} reason={}",
                        known.unusable().isEmpty(),
                        known.unusable());
            }
            return known;
        } finally {
            lock.unlock();
        }
    }

    private Result measure() {
        if (!FirecrackerDriver.isRoot()) {
            return new Result(null, "the jailer needs an agent that runs as root");
        }
        PinnedBinaries binaries;
        try {
            binaries = PinnedBinaries.open(config);
        } catch (VmDriverException e) {
            log.debug("firecracker is not offered", e);
            return new Result(null, String.valueOf(e.getMessage()));
        }
        if (!Files.exists(config.kvm())) {
            return new Result(binaries, config.kvm() + " does not exist: KVM is not available on this machine");
        }
        try {
            String key = key(binaries);
            if (key.equals(saved())) {
                return new Result(binaries, "");
            }
            String failure = boot(binaries);
            if (failure.isEmpty()) {
                FileTrees.writeDurably(file(), key.getBytes(StandardCharsets.UTF_8));
            }
            return new Result(binaries, failure);
        } catch (IOException e) {
            log.warn("self-test result not saved", e);
            return new Result(binaries, "the self-test could not run: " + e.getMessage());
        }
    }

    /** @return the failure reason; empty if the guest sent HELLO */
    private String boot(PinnedBinaries binaries) {
        String id = ID_PREFIX + "kvm";
        String bootId = "boot-" + id;
        VmSpec spec = new VmSpec(id, bootId, config.bundle(), 1, PROBE_MEMORY, 100, List.of(), List.of(), Map.of());
        try {
            driver.create(spec, binaries, false);
            driver.start(id);
            GuestChannel.open(driver.control(id), id, bootId, 1, Timeouts.GUEST, new NoGuestEvents("no_workload"))
                    .close();
            return "";
        } catch (VmDriverException | ChannelException | IOException e) {
            log.info("self-test guest failed driver=firecracker reason={}", e.getMessage());
            log.debug("self-test failure driver=firecracker", e);
            return "no guest ran on KVM under Firecracker " + binaries.version() + ": " + e.getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "the self-test was interrupted";
        } finally {
            driver.destroy(id);
        }
    }

    private String saved() throws IOException {
        try {
            return Files.readString(file());
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    private String key(PinnedBinaries binaries) throws IOException {
        return ProcessIdentity.currentHostBoot() + " " + binaries.version() + " "
                + Digests.sha256Hex(Files.readAllBytes(binaries.firecracker())) + " "
                + Digests.sha256Hex(Files.readAllBytes(config.bundle().resolve("bundle.json")));
    }

    private Path file() {
        return config.stateDir().resolve("self-test");
    }
}
