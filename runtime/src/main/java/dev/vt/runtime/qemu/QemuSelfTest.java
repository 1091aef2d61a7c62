package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Digests;
import dev.vt.kernel.GuestCpus;
import dev.vt.kernel.Json;
import dev.vt.runtime.Capability;
import dev.vt.runtime.DriverFacts;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.NoGuestEvents;
import dev.vt.runtime.host.ProcessIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the accelerator under which the kernel bundle boots and sends HELLO in time. That {@code /dev/kvm} opens, or
 * that the kernel prints, is not sufficient. The result is cached for this host boot, QEMU version and bundle, so that
 * a restarted agent does not wait for it. Thread-safe; concurrent callers share one test.
 */
final class QemuSelfTest {
    /** Memory in addition to the guest's, measured at about 100 MiB with TCG. */
    static final long OVERHEAD_BYTES = 128L << 20;

    static final String ID_PREFIX = "selftest-";

    private static final Logger log = LoggerFactory.getLogger(QemuSelfTest.class);
    private static final long PROBE_MEMORY = 128L << 20;
    private static final Duration KVM_HEAD_START = Duration.ofSeconds(10);

    private final QemuConfig config;
    private final QemuDriver driver;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable Result result;

    QemuSelfTest(QemuConfig config, QemuDriver driver) {
        this.config = config;
        this.driver = driver;
    }

    /**
     * The outcome of the self-test.
     *
     * @param accelerator empty if none works
     * @param cpus null if no accelerator works
     * @param kvmReason why KVM is not used; empty if it is
     * @param unusableReason why no accelerator works; empty if one does
     */
    record Result(
            String version,
            Optional<Accelerator> accelerator,
            @Nullable GuestCpus cpus,
            String kvmReason,
            String unusableReason) {}

    /** @throws VmDriverException permanent, {@code device}, if no accelerator works */
    Accelerator accelerator() {
        Result measured = result();
        return measured.accelerator()
                .orElseThrow(() -> new VmDriverException(Kind.PERMANENT, "device", measured.unusableReason(), null));
    }

    /** @throws VmDriverException as {@link #accelerator} */
    GuestCpus cpus() {
        Result measured = result();
        return Optional.ofNullable(measured.cpus())
                .orElseThrow(() -> new VmDriverException(Kind.PERMANENT, "device", measured.unusableReason(), null));
    }

    String qemuVersion() {
        return result().version();
    }

    DriverFacts facts() {
        Result measured = result();
        return new DriverFacts(
                "qemu",
                measured.version(),
                "vm",
                measured.accelerator().map(Accelerator::word).orElse("none"),
                measured.kvmReason().isEmpty() ? null : measured.kvmReason(),
                measured.unusableReason().isEmpty() ? null : measured.unusableReason(),
                capabilities(measured.cpus()),
                QemuCommand.MAX_DISKS,
                OVERHEAD_BYTES,
                measured.cpus());
    }

    /** Most capabilities follow from a successful boot. Base snapshots are listed once one has been restored. */
    private List<String> capabilities(@Nullable GuestCpus cpus) {
        Set<Capability> all = EnumSet.of(
                Capability.PAUSE,
                Capability.CONSOLE,
                Capability.STATS,
                Capability.FULL_SNAPSHOT,
                Capability.DISK_SNAPSHOT,
                Capability.SUSPEND,
                Capability.CLONE,
                Capability.GROW_DISK,
                Capability.LIVE_MIGRATION);
        if (FirmwareFiles.areInstalled()) {
            all.addAll(List.of(Capability.FIRMWARE_BOOT, Capability.HOT_DISK, Capability.POWER_BUTTON));
        }
        if (cpus != null && CpuQuery.NESTING.stream().anyMatch(cpus.nestedFeatures()::contains)) {
            all.add(Capability.NESTED_VIRTUALIZATION);
        }
        if (driver.hasProvenTemplate()) {
            all.addAll(List.of(Capability.BASE_SNAPSHOT, Capability.STANDBY));
        }
        return all.stream().map(Capability::word).toList();
    }

    private Result result() {
        lock.lock();
        try {
            Result known = result;
            if (known == null) {
                known = load().orElseGet(this::measureAndSave);
                result = known;
            }
            return known;
        } finally {
            lock.unlock();
        }
    }

    private Result measureAndSave() {
        Result measured = measure();
        log.info(
                "self-test done driver=qemu accelerator={} kvm_reason={} unusable_reason={}",
                measured.accelerator().map(Accelerator::word).orElse("none"),
                measured.kvmReason(),
                measured.unusableReason());
        if (measured.accelerator().isPresent()) {
            save(measured);
        }
        return measured;
    }

    private Result measure() {
        String version;
        try {
            version = version();
        } catch (IOException e) {
            return new Result("", Optional.empty(), null, "", "QEMU is not installed: " + config.binary());
        }
        Map<Accelerator, GuestCpus> cpus = new ConcurrentHashMap<>();
        AcceleratorRace.Outcome outcome;
        try {
            outcome = new AcceleratorRace(accelerator -> boot(accelerator, cpus))
                    .run(KVM_HEAD_START, config.allowEmulation());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Result(version, Optional.empty(), null, "", "the self-test was interrupted");
        }
        String unusable = config.allowEmulation()
                ? "no guest boots: " + outcome.emulationFailure()
                : "KVM does not work and emulation is not allowed: " + outcome.kvmFailure();
        return new Result(
                version,
                outcome.winner(),
                outcome.winner().map(cpus::get).orElse(null),
                outcome.kvmFailure(),
                outcome.winner().isPresent() ? "" : unusable);
    }

    /**
     * @param cpus receives the CPUs that the accelerator offers
     * @return the failure reason; empty if the guest sent HELLO
     */
    private Optional<String> boot(Accelerator accelerator, Map<Accelerator, GuestCpus> cpus) {
        if (accelerator == Accelerator.KVM && !Files.isReadable(Path.of("/dev/kvm"))) {
            return Optional.of("/dev/kvm is missing or not readable");
        }
        String id = ID_PREFIX + accelerator.word();
        String bootId = "boot-" + id;
        // Nested, so that QEMU reports every feature of the host.
        VmSpec spec = new VmSpec(
                id,
                bootId,
                new VmSpec.Kernel(config.bundle()),
                1,
                PROBE_MEMORY,
                100,
                List.of(),
                List.of(),
                Map.of(),
                true);
        long begin = System.nanoTime();
        try {
            driver.create(spec, accelerator);
            cpus.put(accelerator, driver.offeredCpus(id, accelerator));
            driver.start(id);
            GuestChannel.open(driver.control(id), id, bootId, 1, Timeouts.GUEST, new NoGuestEvents("no_workload"))
                    .close();
            log.info(
                    "self-test guest sent hello accelerator={} ms={}",
                    accelerator.word(),
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
            return Optional.empty();
        } catch (VmDriverException | ChannelException | IOException e) {
            // Expected where /dev/kvm opens but cannot run guests, so the stack trace is logged only at debug level.
            log.info("self-test guest failed accelerator={} reason={}", accelerator.word(), e.getMessage());
            log.debug("self-test failure accelerator={}", accelerator.word(), e);
            return Optional.of("no guest ran on " + accelerator.word() + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        } finally {
            // The loser of the race is interrupted, which would end the wait for its VMM to exit.
            boolean interrupted = Thread.interrupted();
            driver.destroy(id);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private String version() throws IOException {
        Process process = new ProcessBuilder(config.binary(), "--version")
                .redirectErrorStream(true)
                .start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String first = text.lines().findFirst().orElse("");
        return first.replaceAll("^QEMU emulator version (\\S+).*$", "$1");
    }

    private Optional<Result> load() {
        try {
            JsonNode saved = Json.parse(Files.readAllBytes(file()));
            Optional<GuestCpus> cpus = GuestCpus.parse(saved.path("cpus"));
            if (!saved.path("key").asText().equals(key(version())) || cpus.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(new Result(
                    saved.path("version").asText(),
                    Optional.of(Accelerator.valueOf(saved.path("accelerator").asText())),
                    cpus.get(),
                    saved.path("kvm_reason").asText(),
                    ""));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private void save(Result measured) {
        try {
            ObjectNode json = Json.object();
            json.put("key", key(measured.version()));
            json.put("version", measured.version());
            json.put("accelerator", measured.accelerator().orElseThrow().name());
            json.set("cpus", Json.toTree(Objects.requireNonNull(measured.cpus())));
            json.put("kvm_reason", measured.kvmReason());
            Files.write(file(), Json.bytes(json));
        } catch (IOException e) {
            log.warn("self-test result not saved", e);
        }
    }

    /** Changes with the host's boot, QEMU, the bundle's content and KVM's support for nesting. */
    private String key(String version) throws IOException {
        String bundle = Digests.sha256Hex(Files.readAllBytes(config.bundle().resolve("bundle.json")));
        return ProcessIdentity.currentHostBoot() + "/" + version + "/" + config.allowEmulation() + "/" + bundle + "/"
                + nesting();
    }

    private static String nesting() throws IOException {
        for (String module : List.of("kvm_amd", "kvm_intel")) {
            Path parameter = Path.of("/sys/module", module, "parameters/nested");
            if (Files.isReadable(parameter)) {
                return Files.readString(parameter).strip();
            }
        }
        return "";
    }

    private Path file() {
        return config.stateDir().resolve("self-test.json");
    }
}
