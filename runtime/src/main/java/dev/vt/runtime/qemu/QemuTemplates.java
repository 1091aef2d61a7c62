package dev.vt.runtime.qemu;

import dev.vt.runtime.BaseSnapshot;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.NoGuestEvents;
import dev.vt.runtime.host.Cgroups;
import dev.vt.runtime.host.EmptyDisk;
import dev.vt.runtime.host.HostCommand.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and finds templates, the base snapshots of the QEMU driver. Thread-safe; templates are created one at a time,
 * on the caller's thread.
 */
final class QemuTemplates {
    static final String ID_PREFIX = Cgroups.TEMPLATE_PREFIX;

    private static final Logger log = LoggerFactory.getLogger(QemuTemplates.class);
    private static final String TRIAL_PREFIX = ID_PREFIX + "trial-";
    private static final TemplateStore.Limits LIMITS = new TemplateStore.Limits(8, 1L << 30);
    /** Creating a template takes its full memory from the node's instances. */
    private static final long MAX_MEMORY = 1L << 30;

    private static final Duration SETTLE = Duration.ofSeconds(10);
    /**
     * A guest is idle if it uses no more than this CPU time in this period. It is never zero, because its clock ticks.
     */
    private static final long IDLE_MILLIS = 250;

    private static final long IDLE_CPU_MICROS = 20_000;

    private final QemuDriver driver;
    private final MigrationStreams streams;
    private final TemplateStore store;
    private final ReentrantLock making = new ReentrantLock();

    QemuTemplates(Path directory, QemuDriver driver, MigrationStreams streams) throws IOException {
        this.streams = streams;
        this.driver = driver;
        this.store = new TemplateStore(directory, LIMITS);
    }

    boolean hasProven() {
        return !store.isEmpty();
    }

    Optional<BaseSnapshot> find(VmSpec spec) {
        if (spec.memoryBytes() > MAX_MEMORY || spec.boot() instanceof VmSpec.Firmware) {
            return Optional.empty();
        }
        return store.find(driver.shape(spec).id()).map(QemuTemplates::snapshot);
    }

    /**
     * Writes the template's scratch disk for this VM and returns the state file to restore.
     *
     * @throws VmDriverException if the snapshot was deleted or has a different shape
     */
    Path prepare(BaseSnapshot snapshot, VmSpec spec) {
        Path state = store.find(snapshot.id())
                .filter(template -> template.id().equals(driver.shape(spec).id()))
                .orElseThrow(() -> new VmDriverException(Kind.TRANSIENT, "snapshot", "there is no such snapshot", null))
                .state();
        try {
            TemplateScratch.restore(state, spec);
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "snapshot", "the snapshot's disk could not be written", e);
        }
        return state;
    }

    void discard(String id) {
        store.drop(id);
    }

    void take(VmSpec like) throws InterruptedException {
        if (like.memoryBytes() > MAX_MEMORY) {
            throw new VmDriverException(Kind.UNSUPPORTED, "snapshot", "too much memory for a template", null);
        }
        making.lockInterruptibly();
        try {
            TemplateShape shape = driver.shape(like);
            if (store.find(shape.id()).isPresent()) {
                return;
            }
            long begin = System.nanoTime();
            String guestBootId = "boot-" + shape.id();
            String sha256 = save(shape, machine(ID_PREFIX + shape.id(), guestBootId, like));
            prove(snapshot(new TemplateStore.Template(shape.id(), guestBootId, store.unproven(shape.id()))), like);
            store.publish(shape.id(), guestBootId, sha256);
            log.info(
                    "template created template={} vcpus={} memory_bytes={} ms={}",
                    shape.id(),
                    shape.vcpus(),
                    shape.memoryBytes(),
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
        } catch (IOException | ChannelException | CommandException e) {
            throw new VmDriverException(Kind.TRANSIENT, "snapshot", "the template could not be created", e);
        } finally {
            making.unlock();
        }
    }

    private static BaseSnapshot snapshot(TemplateStore.Template template) {
        return new BaseSnapshot(template.id(), ID_PREFIX + template.id(), template.guestBootId());
    }

    private static VmSpec machine(String id, String bootId, VmSpec like) {
        List<VmSpec.Nic> nics = new ArrayList<>();
        for (VmSpec.Nic nic : like.nics()) {
            nics.add(new VmSpec.Nic("tap" + nics.size(), "02:00:00:00:00:0" + nics.size(), nic.mtu()));
        }
        return new VmSpec(
                id,
                bootId,
                new VmSpec.Kernel(like.kernel()),
                like.vcpus(),
                like.memoryBytes(),
                Cgroups.TEMPLATE_WEIGHT,
                List.of(),
                nics,
                Map.of(),
                like.nested());
    }

    /** Boots a template and saves it once its init is idle. */
    private String save(TemplateShape shape, VmSpec machine) throws IOException, InterruptedException {
        String id = machine.id();
        Path scratch = store.scratch(shape.id());
        boolean mounts = shape.scratchBytes() > 0;
        try {
            if (mounts) {
                EmptyDisk.make(scratch, shape.scratchBytes()).write(scratch);
            }
            driver.createTemplate(
                    mounts ? machine.withDisks(List.of(new VmSpec.Disk(scratch, false, null, false))) : machine, shape);
            driver.start(id);
            try (GuestChannel channel = GuestChannel.open(
                    driver.control(id), id, machine.bootId(), 0, Timeouts.GUEST, new NoGuestEvents("no_workload"))) {
                if (!channel.hello().template()) {
                    throw new VmDriverException(
                            Kind.UNSUPPORTED, "snapshot", "the kernel bundle's init does not support templates", null);
                }
                // The reply proves that init has processed WELCOME.
                channel.initLog(Timeouts.GUEST);
            }
            awaitIdle(id);
            driver.pause(id);
            return streams.save(id, stream -> {
                InputStream state = new ZeroPageFilter(Channels.newInputStream(stream));
                return store.receive(
                        shape.id(), Channels.newChannel(mounts ? TemplateScratch.append(state, scratch) : state));
            });
        } finally {
            driver.destroy(id);
            Files.deleteIfExists(scratch);
        }
    }

    /** Waits until the guest is idle. Every VM restored from the template would repeat any pending work. */
    private void awaitIdle(String id) throws InterruptedException {
        long deadline = System.nanoTime() + SETTLE.toNanos();
        long before;
        long now = driver.stats(id).cpuMicros();
        do {
            before = now;
            TimeUnit.MILLISECONDS.sleep(IDLE_MILLIS);
            now = driver.stats(id).cpuMicros();
        } while (now - before > IDLE_CPU_MICROS && System.nanoTime() < deadline);
    }

    /** Verifies that a guest restored from the template sends HELLO. */
    private void prove(BaseSnapshot snapshot, VmSpec like) throws IOException, InterruptedException {
        String id = TRIAL_PREFIX + snapshot.id();
        TemplateShape shape = driver.shape(like);
        try {
            driver.restoreTrial(machine(id, snapshot.guestBootId(), like), shape, store.unproven(snapshot.id()));
            driver.resume(id);
            greet(id, snapshot).close();
        } finally {
            driver.destroy(id);
        }
    }

    /** Warms up a running standby VM before it is needed. */
    void warm(String id, BaseSnapshot snapshot, Accelerator accelerator) throws IOException, InterruptedException {
        try (GuestChannel channel = greet(id, snapshot)) {
            if (accelerator == Accelerator.TCG && !channel.rehearse(Timeouts.GUEST)) {
                log.warn(
                        "standby vm did not rehearse its start standby={} init={}",
                        id,
                        new String(channel.initLog(Timeouts.GUEST), StandardCharsets.UTF_8)
                                .lines()
                                .reduce("", (earlier, last) -> last));
            }
        }
        awaitIdle(id);
    }

    /** Waits for the HELLO of a restored and running guest, without assigning an identity. */
    private GuestChannel greet(String id, BaseSnapshot snapshot) throws IOException, InterruptedException {
        return GuestChannel.open(
                driver.control(id),
                snapshot.guestId(),
                snapshot.guestBootId(),
                0,
                Timeouts.GUEST,
                new NoGuestEvents("no_workload"));
    }
}
