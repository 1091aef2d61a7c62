package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.GuestCpus;
import dev.vt.kernel.Json;
import dev.vt.runtime.BaseSnapshot;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.Capability;
import dev.vt.runtime.DriverFacts;
import dev.vt.runtime.GuestAgent;
import dev.vt.runtime.KernelBundle;
import dev.vt.runtime.Migration;
import dev.vt.runtime.SnapshotWriter;
import dev.vt.runtime.UnixChannel;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSnapshot;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import dev.vt.runtime.VmState.Phase;
import dev.vt.runtime.VmStats;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.host.HostException;
import dev.vt.runtime.host.ProcessIdentity;
import dev.vt.runtime.host.TscFrequency;
import dev.vt.runtime.qemu.VmProcesses.Machine;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs VMs as QEMU processes that outlive this one. Thread-safe, with one call per VM at a time. The package
 * description shows the lifecycle.
 */
public final class QemuDriver implements VmDriver {
    private static final Logger log = LoggerFactory.getLogger(QemuDriver.class);
    /** In a snapshot's directory: QEMU's migration stream. */
    private static final String STATE = "machine.state";

    private static final Path NOTHING = Path.of("/dev/null");

    private final QemuConfig config;
    private final OptionalLong tscKhz;
    private final Machines machines;
    private final MigrationStreams streams;
    private final Suspension suspension;
    private final QemuSelfTest selfTest;
    private final QemuTemplates templates;
    private final Map<Path, KernelBundle> bundles = new ConcurrentHashMap<>();
    private final AtomicBoolean warming = new AtomicBoolean();

    public QemuDriver(QemuConfig config) {
        this.config = config;
        this.tscKhz = TscFrequency.detectKhz();
        this.selfTest = new QemuSelfTest(config, this);
        try {
            this.machines = new Machines(config);
            this.streams = new MigrationStreams(machines);
            this.suspension = new Suspension(config.binary(), machines, streams);
            this.templates = new QemuTemplates(config.templateDir(), this, streams);
        } catch (IOException e) {
            throw new VmDriverException(Kind.PERMANENT, "api", "the driver's directories could not be created", e);
        }
    }

    @Override
    public String name() {
        return "qemu";
    }

    @Override
    public DriverFacts selfTest() {
        if (bundles.isEmpty() && warming.compareAndSet(false, true)) {
            // The first boot after an agent start would otherwise wait for 50 MB to be hashed.
            Thread.ofVirtual().name("bundle-check").start(this::checkBundle);
        }
        return selfTest.facts();
    }

    private void checkBundle() {
        try {
            bundle(config.bundle());
        } catch (VmDriverException e) {
            log.error("kernel bundle is not usable", e);
        }
    }

    private KernelBundle bundle(Path directory) {
        return bundles.computeIfAbsent(directory, KernelBundle::open);
    }

    @Override
    public OptionalInt tapOwner(String vmId) {
        return OptionalInt.of(Math.max(0, machines.uid(vmId)));
    }

    @Override
    public void create(VmSpec spec) {
        create(spec, selfTest.accelerator());
    }

    void create(VmSpec spec, Accelerator accelerator) {
        if (exists(spec)) {
            return;
        }
        bootOrRemove(spec, accelerator, booting(spec, accelerator));
    }

    private Machine booting(VmSpec spec, Accelerator accelerator) {
        return switch (spec.boot()) {
            case VmSpec.Kernel kernel -> {
                KernelBundle bundle = bundle(kernel.bundle());
                List<String> argv = QemuCommand.boot(config.binary(), spec, bundle, accelerator, tscKhz);
                yield new Machine(argv, bundle.kernel(), bundle.initramfs());
            }
            case VmSpec.Firmware firmware -> {
                List<String> argv = QemuCommand.firmware(config.binary(), spec, accelerator);
                yield new Machine(argv, iso(spec), FirmwareFiles.of(firmware));
            }
        };
    }

    /** Returns the file to open as descriptor 4 for a restored or migrated VM. */
    private static Path firmware(VmSpec spec) {
        return spec.boot() instanceof VmSpec.Firmware firmware ? FirmwareFiles.of(firmware) : NOTHING;
    }

    /** Returns the file to open as descriptor 3 for a VM that is not restored from a file. */
    private static Path iso(VmSpec spec) {
        return Optional.ofNullable(spec.peripherals())
                .map(VmSpec.Peripherals::iso)
                .orElse(NOTHING);
    }

    /** Creates the VM from which a template is saved. */
    void createTemplate(VmSpec spec, TemplateShape shape) {
        KernelBundle bundle = bundle(spec.kernel());
        List<String> argv = QemuCommand.template(config.binary(), spec, shape, bundle, shape.accelerator(), tscKhz);
        bootOrRemove(spec, shape.accelerator(), new Machine(argv, bundle.kernel(), bundle.initramfs(), true));
    }

    private boolean exists(VmSpec spec) {
        Optional<QemuVm> known = machines.find(spec.id());
        if (known.isPresent()) {
            if (known.get().spec().equals(spec)) {
                return true;
            }
            throw new VmDriverException(
                    Kind.PERMANENT, "config_invalid", "the VM already exists with a different spec", null);
        }
        if (spec.disks().size() > QemuCommand.MAX_DISKS
                || spec.disks().size() + spec.nics().size() > QemuCommand.MAX_DISKS + 1) {
            throw new VmDriverException(Kind.UNSUPPORTED, "device", "too many disks or network devices", null);
        }
        return false;
    }

    private void requireAbsent(VmSpec spec) {
        if (exists(spec)) {
            throw new VmDriverException(Kind.PERMANENT, "config_invalid", "the VM already exists", null);
        }
    }

    private void bootOrRemove(VmSpec spec, Accelerator accelerator, Machine machine) {
        try {
            machines.launch(spec, accelerator, machine);
        } catch (IOException | HostException e) {
            String output = machines.output(spec.id());
            log.warn("vmm did not start vm={} output={}", spec.id(), output, e);
            machines.remove(spec.id());
            String detail = output.contains("disk is locked") ? "disk_busy" : "api";
            throw new VmDriverException(Kind.TRANSIENT, detail, "QEMU did not start: " + output, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            machines.remove(spec.id());
            throw new VmDriverException(Kind.TRANSIENT, "api", "interrupted while starting QEMU", e);
        }
    }

    @Override
    public Optional<BaseSnapshot> baseSnapshot(VmSpec shape) {
        return templates.find(shape);
    }

    @Override
    public void takeBaseSnapshot(VmSpec shape) throws InterruptedException {
        templates.take(shape);
    }

    @Override
    public void discard(BaseSnapshot snapshot) {
        templates.discard(snapshot.id());
    }

    boolean hasProvenTemplate() {
        return templates.hasProven();
    }

    TemplateShape shape(VmSpec spec) {
        String hash = spec.boot() instanceof VmSpec.Kernel kernel
                ? bundle(kernel.bundle()).hash()
                : "";
        return TemplateShape.of(
                spec, hash, selfTest.cpus().of(spec.nested()), selfTest.qemuVersion(), selfTest.accelerator(), tscKhz);
    }

    @Override
    public void restore(BaseSnapshot snapshot, VmSpec spec) {
        requireAbsent(spec);
        Path state = templates.prepare(snapshot, spec);
        Accelerator accelerator = selfTest.accelerator();
        try {
            streams.restore(spec, accelerator, restoring(spec, accelerator, state));
        } catch (VmDriverException e) {
            templates.discard(snapshot.id());
            throw e;
        }
    }

    @Override
    public void restoreStandby(BaseSnapshot snapshot, VmSpec spec) throws InterruptedException {
        requireAbsent(spec);
        Accelerator accelerator = selfTest.accelerator();
        VmSpec empty = spec.withDisks(shape(spec).disks());
        Path state = templates.prepare(snapshot, empty);
        try {
            List<String> argv = QemuCommand.standby(config.binary(), version(), empty, accelerator);
            streams.restore(empty, accelerator, new Machine(argv, state, NOTHING));
            resume(spec.id());
            templates.warm(spec.id(), snapshot, accelerator);
            pause(spec.id());
        } catch (VmDriverException | ChannelException | IOException e) {
            templates.discard(snapshot.id());
            destroy(spec.id());
            throw new VmDriverException(Kind.TRANSIENT, "snapshot", "the standby VM did not send HELLO", e);
        } catch (InterruptedException e) {
            destroy(spec.id());
            throw e;
        }
    }

    @Override
    public void takeStandby(String standbyId, VmSpec spec) {
        QemuVm vm = machines.require(standbyId);
        try {
            machines.require(standbyId, Phase.PAUSED);
            if (exists(spec) || !shape(spec).withoutScratch().equals(shape(vm.spec()))) {
                throw new VmDriverException(
                        Kind.PERMANENT, "config_invalid", "the standby VM does not match the requested VM", null);
            }
            new StandbyDisks(vm, machines.run(standbyId)).fill(spec.disks());
            machines.become(vm, spec);
        } catch (IOException | HostException e) {
            destroy(standbyId);
            destroy(spec.id());
            throw new VmDriverException(Kind.TRANSIENT, "standby", "the standby VM could not be taken", e);
        } catch (VmDriverException e) {
            destroy(standbyId);
            throw e;
        }
    }

    void restoreTrial(VmSpec spec, TemplateShape shape, Path state) {
        Accelerator accelerator = shape.accelerator();
        List<String> argv = QemuCommand.restoreTrial(config.binary(), spec, shape, accelerator);
        streams.restore(spec, accelerator, new Machine(argv, state, NOTHING, true));
    }

    private QemuVersion version() {
        return new QemuVersion(selfTest.qemuVersion());
    }

    /** Uses the version of the VM's own process, which may be older than the installed one. */
    private GuestMachine describe(QemuVm vm) {
        try {
            JsonNode running = vm.execute("query-version", Json.object()).path("qemu");
            String version =
                    running.path("major").asInt() + "." + running.path("minor").asInt() + "."
                            + running.path("micro").asInt();
            TemplateShape shape = shape(vm.spec()).withQemuVersion(version);
            return new GuestMachine(
                    shape.machineId(),
                    new GuestMachine.Details(
                            version, shape.devicesId(), shape.cpuQuery().of(vm)),
                    vm.spec().peripherals() != null);
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "api", "QEMU did not report its version and CPU", e);
        }
    }

    GuestCpus offeredCpus(String vmId, Accelerator accelerator) throws IOException {
        return new CpuQuery(accelerator, tscKhz).offered(machines.require(vmId));
    }

    /** Returns the command line with the CPU that the guest has had so far. */
    private List<String> continuing(GuestMachine guest, List<String> argv) {
        return QemuCommand.hiding(
                argv, selfTest.accelerator(), guest.hiddenFrom(selfTest.cpus().of(true)));
    }

    private Machine restoring(VmSpec spec, Accelerator accelerator, Path state) {
        return new Machine(QemuCommand.restore(config.binary(), version(), spec, accelerator), state, firmware(spec));
    }

    @Override
    public VmSnapshot snapshot(String vmId, VmSnapshot.Contents contents, Path target) {
        QemuVm vm = machines.require(vmId);
        if (contents == VmSnapshot.Contents.FULL) {
            machines.require(vmId, Phase.RUNNING, Phase.PAUSED);
            requireFirstDisks(vm);
        }
        boolean runs = vm.phase() == Phase.RUNNING;
        if (runs) {
            command(vm, "stop", Phase.PAUSED);
        }
        try {
            GuestMachine guest =
                    contents == VmSnapshot.Contents.FULL ? describe(vm) : new GuestMachine("", null, false);
            return SnapshotWriter.write(vm.spec(), contents, name(), guest.id(), target, directory -> {
                guest.write(directory);
                streams.save(vmId, stream -> StateFiles.write(directory.resolve(STATE), stream));
            });
        } finally {
            if (runs && vm.phase() == Phase.PAUSED) {
                command(vm, "cont", Phase.RUNNING);
            }
        }
    }

    @Override
    public void restore(VmSnapshot snapshot, VmSpec spec) {
        requireAbsent(spec);
        if (snapshot.contents() != VmSnapshot.Contents.FULL
                || !snapshot.driver().equals(name())) {
            throw new VmDriverException(Kind.PERMANENT, "snapshot", "the snapshot has no memory of a QEMU VM", null);
        }
        if (!iso(spec).equals(NOTHING)) {
            throw new VmDriverException(
                    Kind.PERMANENT, "snapshot", "memory cannot be restored with an ISO in the drive", null);
        }
        GuestMachine guest = GuestMachine.read(snapshot);
        VmSpec fitted = guest.fit(spec);
        List<String> argv = QemuCommand.restore(config.binary(), version(), fitted, selfTest.accelerator());
        Machine machine =
                new Machine(continuing(guest, argv), snapshot.directory().resolve(STATE), firmware(spec));
        streams.restore(fitted, shape(fitted), guest, machine);
    }

    @Override
    public void suspend(String vmId, OutputStream state) throws IOException, InterruptedException {
        suspension.write(machines.require(vmId, Phase.RUNNING), selfTest.accelerator(), state);
    }

    @Override
    public void wake(String vmId, InputStream state) throws IOException, InterruptedException {
        suspension.read(vmId, selfTest.accelerator(), state);
    }

    @Override
    public void clone(String vmId, VmSpec spec) {
        QemuVm vm = machines.require(vmId, Phase.CREATED, Phase.PAUSED, Phase.STOPPED);
        if (exists(spec)) {
            return;
        }
        SnapshotWriter.copyDisks(vm.spec().disks(), spec.disks());
        create(spec);
    }

    @Override
    public void growDisk(String vmId, int disk, long bytes) {
        new DiskHotplug(machines, machines.require(vmId, Phase.RUNNING, Phase.PAUSED)).grow(disk, bytes);
    }

    @Override
    public void pressPowerButton(String vmId) {
        QemuVm vm = machines.require(vmId, Phase.RUNNING);
        command(vm, "system_powerdown", Phase.RUNNING);
    }

    @Override
    public ByteChannelPair serial(String vmId) throws IOException {
        return machines.require(vmId).serial();
    }

    @Override
    public Optional<ByteChannelPair> display(String vmId) throws IOException {
        return machines.require(vmId).spec().peripherals() == null
                ? Optional.empty()
                : Optional.of(UnixChannel.connect(machines.run(vmId).resolve(PeripheralDevices.DISPLAY_SOCKET)));
    }

    @Override
    public Optional<GuestAgent> guestAgent(String vmId) {
        return machines.find(vmId)
                .filter(vm -> vm.spec().peripherals() != null)
                .map(vm -> new GuestAgentClient(
                        machines.run(vmId).resolve(PeripheralDevices.AGENT_SOCKET),
                        () -> PeripheralDevices.isAgentPortOpen(vm)));
    }

    @Override
    public void eject(String vmId) throws IOException {
        PeripheralDevices.eject(machines.require(vmId));
    }

    @Override
    public boolean poweredOff(String vmId) {
        return machines.find(vmId).map(QemuVm::poweredOff).orElse(false);
    }

    @Override
    public void attachDisk(String vmId, VmSpec.Disk disk) {
        new DiskHotplug(machines, requireHotDisks(vmId)).attach(disk);
    }

    @Override
    public void detachDisk(String vmId, Path disk) {
        new DiskHotplug(machines, requireHotDisks(vmId)).detach(disk);
    }

    private QemuVm requireHotDisks(String vmId) {
        QemuVm vm = machines.require(vmId);
        if (!(vm.spec().boot() instanceof VmSpec.Firmware)) {
            throw new VmDriverException(
                    Kind.UNSUPPORTED,
                    Capability.HOT_DISK.word(),
                    "a microvm does not support hot-plugging disks",
                    null);
        }
        machines.require(vmId, Phase.RUNNING, Phase.PAUSED);
        return vm;
    }

    /** Rejects a VM with hot-plugged disks, because a restored or migrated VM has only boot-time disk positions. */
    private static void requireFirstDisks(QemuVm vm) {
        if (vm.saved().hotDisks() > 0) {
            throw new VmDriverException(
                    Kind.PERMANENT,
                    "device",
                    "disks were attached while the VM was running: detach them, or restart the VM",
                    null);
        }
    }

    @Override
    public Migration migrateTo(String vmId, ByteChannelPair target) {
        QemuVm vm = machines.require(vmId, Phase.RUNNING);
        requireFirstDisks(vm);
        return streams.send(vm, describe(vm), target);
    }

    @Override
    public void migrateFrom(VmSpec spec, ByteChannelPair source) {
        requireAbsent(spec);
        Accelerator accelerator = selfTest.accelerator();
        streams.receive(
                spec,
                this::shape,
                guest -> {
                    VmSpec fitted = guest.fit(spec);
                    List<String> argv = QemuCommand.incoming(config.binary(), fitted, accelerator);
                    return new Machine(continuing(guest, argv), iso(fitted), firmware(fitted));
                },
                source);
    }

    @Override
    public void start(String vmId) {
        QemuVm vm = machines.require(vmId);
        switch (vm.phase()) {
            case RUNNING -> {}
            case CREATED -> command(vm, "cont", Phase.RUNNING);
            case PAUSED, STOPPED, ABSENT ->
                throw new VmDriverException(Kind.PERMANENT, "api", "cannot start a VM that is " + vm.phase(), null);
        }
    }

    @Override
    public void kill(String vmId) {
        machines.kill(vmId);
    }

    @Override
    public void pause(String vmId) {
        QemuVm vm = machines.require(vmId, Phase.RUNNING, Phase.PAUSED);
        command(vm, "stop", Phase.PAUSED);
    }

    @Override
    public void resume(String vmId) {
        QemuVm vm = machines.require(vmId, Phase.PAUSED, Phase.RUNNING);
        command(vm, "cont", Phase.RUNNING);
    }

    @Override
    public ByteChannelPair control(String vmId) throws IOException {
        return machines.require(vmId).control();
    }

    @Override
    public byte[] console(String vmId) {
        return machines.require(vmId).console();
    }

    @Override
    public VmStats stats(String vmId) {
        return machines.require(vmId)
                .process()
                .map(process -> new VmStats(process.cpuMicros(), process.residentBytes()))
                .orElse(new VmStats(0, 0));
    }

    @Override
    public VmState state(String vmId) {
        return machines.find(vmId).map(QemuVm::state).orElseGet(() -> new VmState(vmId, Phase.ABSENT, "", Map.of()));
    }

    @Override
    public boolean awaitExit(String vmId, Duration timeout) throws InterruptedException {
        Optional<QemuVm> vm = machines.find(vmId);
        return vm.isEmpty() || vm.get().awaitExit(timeout);
    }

    @Override
    public Optional<ProcessIdentity> process(String vmId) {
        return machines.process(vmId);
    }

    @Override
    public boolean outOfMemory(String vmId) {
        return machines.outOfMemory(vmId);
    }

    @Override
    public List<VmState> adopt() {
        machines.adopt();
        for (VmState state : list()) {
            if (Stream.of(QemuSelfTest.ID_PREFIX, QemuTemplates.ID_PREFIX, STANDBY_PREFIX)
                    .anyMatch(state.id()::startsWith)) {
                destroy(state.id());
            }
        }
        return list();
    }

    @Override
    public List<VmState> list() {
        return machines.states();
    }

    @Override
    public void destroy(String vmId) {
        machines.remove(vmId);
    }

    @Override
    public void close() {
        machines.close();
    }

    private static void command(QemuVm vm, String command, Phase after) {
        try {
            vm.run(command, after);
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "api", "the VMM failed to execute " + command, e);
        }
    }
}
