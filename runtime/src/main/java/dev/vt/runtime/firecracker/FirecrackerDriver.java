package dev.vt.runtime.firecracker;

import dev.vt.kernel.VmmLimits;
import dev.vt.runtime.BaseSnapshot;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.Capability;
import dev.vt.runtime.DriverFacts;
import dev.vt.runtime.KernelBundle;
import dev.vt.runtime.SavedVm;
import dev.vt.runtime.SnapshotWriter;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmFiles;
import dev.vt.runtime.VmSnapshot;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import dev.vt.runtime.VmState.Phase;
import dev.vt.runtime.VmStats;
import dev.vt.runtime.host.DiskCopy;
import dev.vt.runtime.host.HostException;
import dev.vt.runtime.host.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs VMs as jailed Firecracker processes that outlive this one. Thread-safe, with one call per VM at a time. The
 * package description shows the lifecycle.
 */
public final class FirecrackerDriver implements VmDriver {
    /** Each disk uses one of the keeper's descriptors. */
    static final int MAX_DISKS = 6;

    /** The guest's memory in a snapshot's directory. */
    static final String MEMORY = "memory";

    private static final String STATE = "state";

    private static final Logger log = LoggerFactory.getLogger(FirecrackerDriver.class);
    /** The timeout of calls that write or map all of a guest's memory. */
    private static final Duration SNAPSHOT = Duration.ofMinutes(5);

    private static final Duration DRAIN_PERIOD = Duration.ofMillis(250);
    /** A marker file written after all configuration calls have succeeded. An adopted VMM without it is killed. */
    private static final String COMPLETE = "complete";

    private final FirecrackerConfig config;
    private final FirecrackerProcesses processes;
    private final VmFiles files;
    private final FirecrackerSelfTest selfTest;
    private final BaseSnapshots snapshots;
    private final Map<String, FirecrackerVm> vms = new ConcurrentHashMap<>();
    private final Map<Path, KernelBundle> bundles = new ConcurrentHashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    public FirecrackerDriver(FirecrackerConfig config) {
        this.config = config;
        this.selfTest = new FirecrackerSelfTest(config, this);
        try {
            this.processes = new FirecrackerProcesses(config);
            this.files = processes.files();
            this.snapshots = new BaseSnapshots(config.snapshotDir(), this);
        } catch (IOException e) {
            throw new VmDriverException(Kind.PERMANENT, "api", "the driver's directories could not be created", e);
        }
        Thread.ofPlatform().daemon().name("firecracker-output").start(this::drainOutput);
    }

    @Override
    public String name() {
        return "firecracker";
    }

    @Override
    public DriverFacts selfTest() {
        return selfTest.facts();
    }

    private KernelBundle bundle(Path directory) {
        return bundles.computeIfAbsent(directory, KernelBundle::open);
    }

    @Override
    public OptionalInt tapOwner(String vmId) {
        return OptionalInt.of(processes.uid(vmId));
    }

    @Override
    public void create(VmSpec spec) {
        create(spec, selfTest.binaries(), false);
    }

    /** Creates the VM from which a base snapshot is taken. */
    void createTemplate(VmSpec spec) {
        create(spec, selfTest.binaries(), true);
    }

    void create(VmSpec spec, PinnedBinaries binaries, boolean template) {
        if (exists(spec)) {
            return;
        }
        KernelBundle bundle = bundle(spec.kernel());
        Jail.Source source = Jail.Source.boot(bundle.kernel(), bundle.initramfs());
        try {
            make(
                    spec,
                    binaries,
                    source,
                    MachineRequests.boot(spec, MachineRequests.kernelLine(spec, bundle, template)));
        } catch (VmDriverException e) {
            remove(spec.id());
            throw e;
        }
    }

    private boolean exists(VmSpec spec) {
        FirecrackerVm known = vms.get(spec.id());
        if (known != null) {
            if (known.spec().equals(spec)) {
                return true;
            }
            throw new VmDriverException(
                    Kind.PERMANENT, "config_invalid", "the VM already exists with a different spec", null);
        }
        int maxVcpus = VmmLimits.maxVcpus(name());
        if (spec.vcpus() > maxVcpus) {
            throw new VmDriverException(
                    Kind.UNSUPPORTED,
                    "device",
                    "Firecracker supports at most " + maxVcpus + " vCPUs; use the qemu driver",
                    null);
        }
        if (spec.nested()) {
            throw new VmDriverException(
                    Kind.UNSUPPORTED,
                    Capability.NESTED_VIRTUALIZATION.word(),
                    "nested virtualization needs the qemu driver",
                    null);
        }
        if (spec.disks().size() > MAX_DISKS
                || spec.disks().size() + spec.nics().size() > MAX_DISKS + 1
                || spec.disks().stream().anyMatch(disk -> disk.format() != VmSpec.Format.RAW)) {
            throw new VmDriverException(
                    Kind.UNSUPPORTED, "device", "too many devices, or a disk that is not raw", null);
        }
        return false;
    }

    @Override
    public Optional<BaseSnapshot> baseSnapshot(VmSpec shape) {
        return snapshots.find(shape);
    }

    @Override
    public void takeBaseSnapshot(VmSpec shape) throws InterruptedException {
        snapshots.take(shape);
    }

    @Override
    public void discard(BaseSnapshot snapshot) {
        snapshots.discard(snapshot.id());
    }

    boolean hasProvenSnapshot() {
        return snapshots.hasProven();
    }

    /** Returns an id of the properties that must match for a snapshot to be restored. */
    String shape(VmSpec spec) {
        return MachineRequests.shape(
                spec,
                bundle(spec.kernel()),
                selfTest.binaries().version() + " " + processor() + " " + System.getProperty("os.version"));
    }

    private static String processor() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            return lines.filter(line -> line.startsWith("model name"))
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            throw new HostException("could not read the processor's name", e);
        }
    }

    @Override
    public void restore(BaseSnapshot snapshot, VmSpec spec) {
        if (exists(spec)) {
            throw new VmDriverException(Kind.PERMANENT, "config_invalid", "the VM already exists", null);
        }
        VmSnapshot saved = snapshots
                .saved(snapshot, spec)
                .orElseThrow(
                        () -> new VmDriverException(Kind.TRANSIENT, "snapshot", "there is no such snapshot", null));
        try {
            load(saved, spec);
        } catch (VmDriverException e) {
            snapshots.discard(snapshot.id());
            throw new VmDriverException(Kind.TRANSIENT, "snapshot", "the snapshot could not be restored", e);
        }
    }

    @Override
    public void restore(VmSnapshot snapshot, VmSpec spec) {
        if (exists(spec)) {
            throw new VmDriverException(Kind.PERMANENT, "config_invalid", "the VM already exists", null);
        }
        if (snapshot.contents() != VmSnapshot.Contents.FULL
                || !snapshot.driver().equals(name())
                || !snapshot.machine().equals(shape(spec))) {
            throw new VmDriverException(
                    Kind.PERMANENT, "snapshot", "the snapshot was taken on an incompatible machine", null);
        }
        load(snapshot, spec);
    }

    private void load(VmSnapshot snapshot, VmSpec spec) {
        Jail.Source source = Jail.Source.saved(
                snapshot.directory().resolve(STATE), snapshot.directory().resolve(MEMORY));
        try {
            make(spec, selfTest.binaries(), source, MachineRequests.restore(spec));
        } catch (VmDriverException e) {
            removeMachine(spec.id());
            throw e;
        }
    }

    /** Starts a VMM and configures the VM. The caller cleans up on failure. */
    private void make(VmSpec spec, PinnedBinaries binaries, Jail.Source source, List<ApiRequest> calls) {
        String id = spec.id();
        try {
            SavedVm saved = new SavedVm(spec, processes.uid(id));
            awaitApi(id, processes.launch(saved, binaries, source));
            FirecrackerVm vm = new FirecrackerVm(saved, files.run(id), processes.keeper(id));
            vms.put(id, vm);
            vm.attach();
            for (ApiRequest call : calls) {
                vm.call(call, call.path().equals("/snapshot/load") ? SNAPSHOT : Timeouts.VMM);
            }
            vm.observePhase();
            Files.createFile(files.run(id).resolve(COMPLETE));
        } catch (ApiException e) {
            throw new VmDriverException(Kind.TRANSIENT, "api", String.valueOf(e.getMessage()), e);
        } catch (IOException | HostException e) {
            FirecrackerVm started = vms.get(id);
            if (started != null) {
                started.drain();
            }
            String output = processes.output(id);
            log.warn("vmm did not start vm={} output={}", id, output, e);
            String detail = output.contains("disk is locked") ? "disk_busy" : "jailer";
            throw new VmDriverException(
                    Kind.TRANSIENT, detail, "Firecracker did not start: " + e.getMessage() + ": " + output, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new VmDriverException(Kind.TRANSIENT, "api", "interrupted while starting Firecracker", e);
        }
    }

    private void awaitApi(String id, Process child) throws IOException, InterruptedException {
        ApiClient api = new ApiClient(files.run(id).resolve(FirecrackerVm.API_SOCKET));
        long deadline = System.nanoTime() + Timeouts.VMM.toNanos();
        while (true) {
            try {
                api.send(ApiRequest.get("/"), Timeouts.VMM);
                return;
            } catch (ApiException e) {
                throw e;
            } catch (IOException e) {
                if (System.nanoTime() > deadline || !child.isAlive()) {
                    throw e;
                }
            }
            Thread.sleep(2);
        }
    }

    @Override
    public void start(String vmId) {
        FirecrackerVm vm = require(vmId);
        if (vm.phase() != Phase.RUNNING) {
            requirePhase(vm, Phase.CREATED);
            change(vm, MachineRequests.start(), Phase.RUNNING);
            requireConfined(vm);
        }
    }

    @Override
    public void pause(String vmId) {
        FirecrackerVm vm = require(vmId);
        requirePhase(vm, Phase.RUNNING, Phase.PAUSED);
        change(vm, MachineRequests.run(false), Phase.PAUSED);
    }

    @Override
    public void resume(String vmId) {
        FirecrackerVm vm = require(vmId);
        requirePhase(vm, Phase.PAUSED, Phase.RUNNING);
        change(vm, MachineRequests.run(true), Phase.RUNNING);
        requireConfined(vm);
    }

    private static void requireConfined(FirecrackerVm vm) {
        if (!vm.isConfined()) {
            vm.kill();
            throw new VmDriverException(
                    Kind.PERMANENT, "seccomp", "Firecracker runs without its seccomp filters", null);
        }
    }

    @Override
    public VmSnapshot snapshot(String vmId, VmSnapshot.Contents contents, Path target) {
        FirecrackerVm vm = require(vmId);
        Phase before = vm.phase();
        if (contents == VmSnapshot.Contents.FULL) {
            requirePhase(vm, Phase.RUNNING, Phase.PAUSED);
        }
        if (before == Phase.RUNNING) {
            pause(vmId);
        }
        try {
            return SnapshotWriter.write(
                    vm.spec(), contents, name(), shape(vm.spec()), target, directory -> saveMemory(vm, directory));
        } finally {
            if (before == Phase.RUNNING) {
                resume(vmId);
            }
        }
    }

    private void saveMemory(FirecrackerVm vm, Path directory) throws IOException {
        Path jail = new Jail(config.jailDir(), vm.spec().id()).root();
        try {
            vm.call(MachineRequests.save(), SNAPSHOT);
            takeOut(jail.resolve(Jail.SAVED_STATE), directory.resolve(STATE));
            takeOut(jail.resolve(Jail.SAVED_MEMORY), directory.resolve(MEMORY));
        } finally {
            Files.deleteIfExists(jail.resolve(Jail.SAVED_STATE));
            Files.deleteIfExists(jail.resolve(Jail.SAVED_MEMORY));
        }
    }

    /**
     * Moves a file out of the directory that the VMM controls before checking it, so that the VMM cannot replace it
     * afterwards.
     */
    private static void takeOut(Path from, Path to) throws IOException {
        Files.move(from, to);
        if (!Files.isRegularFile(to, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("the VMM did not save a regular file");
        }
        Files.setAttribute(to, "unix:uid", 0, LinkOption.NOFOLLOW_LINKS);
        // Other VMs read it through a bind mount; its directory is not accessible to other users.
        Files.setPosixFilePermissions(to, PosixFilePermissions.fromString("r--r--r--"));
    }

    @Override
    public void clone(String vmId, VmSpec spec) {
        FirecrackerVm vm = require(vmId);
        requirePhase(vm, Phase.CREATED, Phase.PAUSED, Phase.STOPPED);
        SnapshotWriter.copyDisks(vm.spec().disks(), spec.disks());
        create(spec);
    }

    @Override
    public void growDisk(String vmId, int disk, long bytes) {
        FirecrackerVm vm = require(vmId);
        requirePhase(vm, Phase.RUNNING, Phase.PAUSED);
        try {
            DiskCopy.grow(vm.spec().disks().get(disk).path(), bytes);
            vm.call(MachineRequests.repoint(disk), Timeouts.VMM);
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "device", "the disk could not be resized", e);
        }
    }

    @Override
    public void kill(String vmId) {
        FirecrackerVm vm = vms.get(vmId);
        if (vm != null) {
            vm.kill();
        }
    }

    @Override
    public ByteChannelPair control(String vmId) throws IOException {
        return require(vmId).control();
    }

    @Override
    public byte[] console(String vmId) {
        return require(vmId).console();
    }

    @Override
    public VmStats stats(String vmId) {
        return require(vmId).stats();
    }

    @Override
    public VmState state(String vmId) {
        FirecrackerVm vm = vms.get(vmId);
        return vm == null ? new VmState(vmId, Phase.ABSENT, "", Map.of()) : vm.state();
    }

    @Override
    public boolean awaitExit(String vmId, Duration timeout) throws InterruptedException {
        FirecrackerVm vm = vms.get(vmId);
        return vm == null || vm.awaitExit(timeout);
    }

    @Override
    public Optional<ProcessIdentity> process(String vmId) {
        return processes.keeper(vmId);
    }

    @Override
    public boolean outOfMemory(String vmId) {
        return processes.outOfMemory(vmId);
    }

    @Override
    public List<VmState> adopt() {
        files.ids().stream().filter(id -> !vms.containsKey(id)).forEach(this::adopt);
        for (VmState state : list()) {
            if (state.id().startsWith(FirecrackerSelfTest.ID_PREFIX)
                    || state.id().startsWith(BaseSnapshots.ID_PREFIX)) {
                destroy(state.id());
                snapshots.remove(state.id());
            }
        }
        return list();
    }

    private void adopt(String id) {
        SavedVm saved = processes.load(id);
        FirecrackerVm vm = new FirecrackerVm(saved, files.run(id), processes.keeper(id));
        vms.put(id, vm);
        if (vm.phase() == Phase.STOPPED) {
            log.info("vm has exited vm={} boot={}", id, saved.spec().bootId());
            return;
        }
        try {
            if (!Files.exists(files.run(id).resolve(COMPLETE))) {
                throw new IOException("the VM was not completely configured");
            }
            vm.attach();
            log.info("vm adopted vm={} boot={} phase={}", id, saved.spec().bootId(), vm.phase());
        } catch (IOException e) {
            log.warn(
                    "vmm is not usable, killing it vm={} boot={}",
                    id,
                    saved.spec().bootId(),
                    e);
            vm.kill();
        }
    }

    @Override
    public List<VmState> list() {
        return vms.values().stream().map(FirecrackerVm::state).toList();
    }

    @Override
    public void destroy(String vmId) {
        remove(vmId);
    }

    private void remove(String id) {
        removeMachine(id);
        processes.freeUid(id);
    }

    /** Removes everything except the uid reservation, because a tap may belong to that uid. */
    private void removeMachine(String id) {
        FirecrackerVm vm = vms.get(id);
        if (vm == null) {
            vm = new FirecrackerVm(files.unknown(id), files.run(id), processes.keeper(id));
        }
        vm.kill();
        processes.remove(id);
        vms.remove(id);
    }

    @Override
    public void close() {
        closed.countDown();
        vms.values().forEach(FirecrackerVm::release);
        vms.clear();
    }

    /** Drains the output pipes periodically. A full pipe would lose the newest bytes instead of the oldest. */
    private void drainOutput() {
        try {
            while (!closed.await(DRAIN_PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
                vms.values().forEach(FirecrackerVm::drain);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private FirecrackerVm require(String vmId) {
        FirecrackerVm vm = vms.get(vmId);
        if (vm == null) {
            throw new VmDriverException(Kind.PERMANENT, "api", "there is no VM " + vmId, null);
        }
        return vm;
    }

    private static void requirePhase(FirecrackerVm vm, Phase... allowed) {
        if (!List.of(allowed).contains(vm.phase())) {
            throw new VmDriverException(
                    Kind.PERMANENT, "api", "the operation is not possible while the VM is " + vm.phase(), null);
        }
    }

    private static void change(FirecrackerVm vm, ApiRequest request, Phase after) {
        try {
            vm.change(request, after);
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "api", String.valueOf(e.getMessage()), e);
        }
    }

    static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }
}
