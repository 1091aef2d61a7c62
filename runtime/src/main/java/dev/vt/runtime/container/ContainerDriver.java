package dev.vt.runtime.container;

import dev.vt.kernel.Json;
import dev.vt.runtime.BaseSnapshot;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.DriverFacts;
import dev.vt.runtime.HostVolumes;
import dev.vt.runtime.SavedVm;
import dev.vt.runtime.UnixChannel;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmFiles;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import dev.vt.runtime.VmState.Phase;
import dev.vt.runtime.VmStats;
import dev.vt.runtime.host.Cgroups;
import dev.vt.runtime.host.FileTrees;
import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.HostException;
import dev.vt.runtime.host.ProcessIdentity;
import dev.vt.runtime.host.UidRange;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs workloads in OCI containers that outlive this process. Thread-safe, with one call per container at a time. The
 * package description shows the lifecycle.
 */
public final class ContainerDriver implements VmDriver {
    private static final Logger log = LoggerFactory.getLogger(ContainerDriver.class);
    /** Includes replaying the journals of volumes and growing them. */
    private static final Duration CREATE_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(2);
    private static final int CONSOLE_BYTES = 256 << 10;

    private final ContainerConfig config;
    private final Cgroups cgroups;
    private final List<OciRuntime> runtimes;
    private final ContainerSelfTest selfTest;
    private final Map<String, ContainerVm> vms = new ConcurrentHashMap<>();
    private final Map<Path, ContainerPrograms> programs = new ConcurrentHashMap<>();
    private final UidRange uids;
    private final VmFiles files;
    private final ContainerVolumes volumes;

    public ContainerDriver(ContainerConfig config) {
        this.config = config;
        this.cgroups = Cgroups.detect(config.cgroupParent());
        Path known = config.runDir().resolveSibling("oci");
        this.runtimes = config.runtimes().stream()
                .map(binary -> new OciRuntime(binary, known.resolve(binary)))
                .toList();
        this.uids = new UidRange(config.firstUid(), ContainerConfig.RANGES, ContainerConfig.USERS);
        this.selfTest = new ContainerSelfTest(config, this);
        try {
            this.files = new VmFiles(config.stateDir(), config.runDir(), "rwx--x--x", config.bundle());
        } catch (IOException e) {
            throw new VmDriverException(Kind.PERMANENT, "api", "the driver's directories could not be created", e);
        }
        this.volumes = new ContainerVolumes(
                files,
                () -> programs(config.bundle()),
                id -> Optional.ofNullable(vms.get(id))
                        .filter(vm -> vm.phase() != Phase.STOPPED)
                        .map(ContainerVm::spec));
    }

    @Override
    public String name() {
        return "container";
    }

    @Override
    public DriverFacts selfTest() {
        return selfTest.facts();
    }

    List<OciRuntime> runtimes() {
        return runtimes;
    }

    ContainerPrograms programs(Path bundle) {
        return programs.computeIfAbsent(bundle, ContainerPrograms::of);
    }

    @Override
    public Optional<HostVolumes> hostVolumes() {
        return Optional.of(volumes);
    }

    @Override
    public NetworkDevice networkDevice() {
        return NetworkDevice.VETH;
    }

    /** A veth has no owner; a present value only indicates that the driver uses a network device. */
    @Override
    public OptionalInt tapOwner(String vmId) {
        return OptionalInt.of(0);
    }

    @Override
    public void create(VmSpec spec) {
        create(spec, selfTest.runtime());
    }

    void create(VmSpec spec, OciRuntime runtime) {
        ContainerVm known = vms.get(spec.id());
        if (known != null) {
            if (known.spec().equals(spec)) {
                return;
            }
            throw new VmDriverException(
                    Kind.PERMANENT, "config_invalid", "the VM already exists with a different spec", null);
        }
        LaunchCommand.requireSupported(spec);
        try {
            launch(spec, runtime);
        } catch (IOException | HostException e) {
            String output = files.output(spec.id(), "console");
            log.warn("container not created vm={} output={}", spec.id(), output, e);
            remove(spec.id());
            throw new VmDriverException(Kind.TRANSIENT, "api", "the container was not created: " + output, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            remove(spec.id());
            throw new VmDriverException(Kind.TRANSIENT, "api", "interrupted while creating a container", e);
        }
    }

    private void launch(VmSpec spec, OciRuntime runtime) throws IOException, InterruptedException {
        ContainerPrograms of = programs(spec.kernel());
        boolean hasVolumes = !ContainerVolumes.of(spec).isEmpty();
        if (hasVolumes && !of.supportsVolumes()) {
            // A container uses no kernel, so the programs of the node's own bundle serve as well.
            of = programs(config.bundle());
            if (!of.supportsVolumes()) {
                throw new VmDriverException(
                        Kind.UNSUPPORTED, "device", "the kernel bundle is too old for volumes in containers", null);
            }
        }
        List<String> bindArguments = volumes.bindArguments(spec);
        int firstUid = uids.take(spec.id())
                .orElseThrow(() -> new VmDriverException(Kind.TRANSIENT, "api", "no free uid range", null));
        SavedVm saved = new SavedVm(spec, firstUid);
        Path run = files.run(spec.id());
        FileTrees.delete(run);
        FileTrees.makeDirectory(run, "rwx--x--x");
        files.save(saved);
        OciBundle.Host host = new OciBundle.Host(cgroups.controllers().contains("v2"), hasSwap());
        String cgroup = "/" + config.cgroupParent() + "/" + spec.id();
        Files.write(run.resolve("config.json"), Json.bytes(OciBundle.config(spec, saved.uid(), cgroup, host)));

        Process launcher = new ProcessBuilder(LaunchCommand.of(spec, run, saved.uid(), of, runtime, bindArguments))
                .redirectErrorStream(true)
                .redirectOutput(run.resolve("console").toFile())
                .start();
        launcher.getOutputStream().close();
        try {
            if (!launcher.waitFor(CREATE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException("timed out after " + CREATE_TIMEOUT.toSeconds() + " s");
            }
        } finally {
            launcher.destroyForcibly();
        }
        Optional<String> refused = LaunchCommand.diskFailure(launcher.exitValue());
        if (refused.isPresent()) {
            String output = files.output(spec.id(), "console");
            remove(spec.id());
            throw new VmDriverException(Kind.TRANSIENT, refused.get(), "a disk was not mounted: " + output, null);
        }
        if (hasVolumes && launcher.exitValue() == 0 && Files.size(run.resolve("console")) > 0) {
            log.warn("container created with warnings vm={} output={}", spec.id(), files.output(spec.id(), "console"));
        }
        if (launcher.exitValue() != 0) {
            throw new IOException("vt-container exited with status " + launcher.exitValue());
        }
        cgroups.shareDisks(spec.id(), spec.cpuWeight());
        vms.put(spec.id(), new ContainerVm(saved, files.process(spec.id()), Phase.CREATED));
    }

    @Override
    public void start(String vmId) {
        ContainerVm vm = require(vmId);
        switch (vm.phase()) {
            case RUNNING -> {}
            case CREATED -> command(vm, "start", () -> runtimeOf(vmId).start(vmId), Phase.RUNNING);
            case PAUSED, STOPPED, ABSENT ->
                throw new VmDriverException(Kind.PERMANENT, "api", "cannot start a VM that is " + vm.phase(), null);
        }
    }

    /** Containers start faster than anything could be restored. */
    @Override
    public Optional<BaseSnapshot> baseSnapshot(VmSpec shape) {
        return Optional.empty();
    }

    @Override
    public void takeBaseSnapshot(VmSpec shape) {
        throw noSnapshots();
    }

    @Override
    public void discard(BaseSnapshot snapshot) {
        // Containers have no snapshots.
    }

    @Override
    public void restore(BaseSnapshot snapshot, VmSpec spec) {
        throw noSnapshots();
    }

    private static VmDriverException noSnapshots() {
        return new VmDriverException(Kind.UNSUPPORTED, "snapshot", "containers have no snapshots", null);
    }

    @Override
    public void kill(String vmId) {
        ContainerVm vm = vms.get(vmId);
        if (vm == null) {
            return;
        }
        boolean frozen = vm.phase() == Phase.PAUSED;
        vm.kill();
        volumes.thawAll(vm.spec());
        if (frozen) {
            thaw(vmId);
        }
        try {
            // The last process unmounts the volumes as it exits.
            if (!vm.awaitExit(
                    ContainerVolumes.of(vm.spec()).isEmpty() ? KILL_TIMEOUT : ContainerVolumes.FLUSH_TIMEOUT)) {
                throw new VmDriverException(Kind.TRANSIENT, "api", "the container did not exit", null);
            }
            volumes.awaitUnmounted(vm.spec());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * With cgroup v1, a killed frozen process exits only when it is thawed, and runs no code before. With v2 it has
     * already exited.
     */
    private void thaw(String vmId) {
        try {
            runtimeOf(vmId).resume(vmId);
        } catch (CommandException e) {
            log.debug("killed container not thawed vm={}", vmId, e);
        }
    }

    @Override
    public void pause(String vmId) {
        ContainerVm vm = requirePhase(vmId, Phase.RUNNING, Phase.PAUSED);
        if (vm.phase() == Phase.RUNNING) {
            command(vm, "pause", () -> runtimeOf(vmId).pause(vmId), Phase.PAUSED);
        }
    }

    @Override
    public void resume(String vmId) {
        ContainerVm vm = requirePhase(vmId, Phase.PAUSED, Phase.RUNNING);
        if (vm.phase() == Phase.PAUSED) {
            volumes.thawAll(vm.spec());
            command(vm, "resume", () -> runtimeOf(vmId).resume(vmId), Phase.RUNNING);
        }
    }

    @Override
    public ByteChannelPair control(String vmId) throws IOException {
        ContainerVm vm = require(vmId);
        return vm.watched(UnixChannel.connect(files.run(vmId).resolve("control.sock")));
    }

    /** Returns the output of the runtime and init. The workload's output is in its log. */
    @Override
    public byte[] console(String vmId) {
        require(vmId);
        try (RandomAccessFile file =
                new RandomAccessFile(files.run(vmId).resolve("console").toFile(), "r")) {
            byte[] tail = new byte[(int) Math.min(file.length(), CONSOLE_BYTES)];
            file.seek(file.length() - tail.length);
            file.readFully(tail);
            return tail;
        } catch (IOException e) {
            return new byte[0];
        }
    }

    @Override
    public VmStats stats(String vmId) {
        require(vmId);
        return new VmStats(cgroups.cpuMicros(vmId), cgroups.memoryBytes(vmId));
    }

    @Override
    public VmState state(String vmId) {
        ContainerVm vm = vms.get(vmId);
        return vm == null ? new VmState(vmId, Phase.ABSENT, "", Map.of()) : vm.state();
    }

    @Override
    public boolean awaitExit(String vmId, Duration timeout) throws InterruptedException {
        ContainerVm vm = vms.get(vmId);
        return vm == null || vm.awaitExit(timeout);
    }

    @Override
    public Optional<ProcessIdentity> process(String vmId) {
        return files.process(vmId).filter(ProcessIdentity::isAlive);
    }

    @Override
    public boolean outOfMemory(String vmId) {
        return cgroups.outOfMemory(vmId);
    }

    @Override
    public List<VmState> adopt() {
        files.ids().stream().filter(id -> !vms.containsKey(id)).forEach(this::adopt);
        for (VmState state : list()) {
            if (state.id().startsWith(ContainerSelfTest.ID_PREFIX)) {
                destroy(state.id());
            }
        }
        return list();
    }

    private void adopt(String id) {
        SavedVm saved = files.load(id);
        uids.restore(id, saved.uid());
        Optional<ProcessIdentity> process = files.process(id).filter(ProcessIdentity::isAlive);
        ContainerVm vm = new ContainerVm(saved, process, process.isPresent() ? savedPhase(id) : Phase.STOPPED);
        vms.put(id, vm);
        volumes.thawAll(saved.spec()); // in case the process that froze one was killed with the previous agent
        log.info("container adopted vm={} boot={} phase={}", id, saved.spec().bootId(), vm.phase());
        if (process.isPresent() && vm.phase() == Phase.ABSENT) {
            log.warn("container is unknown to its runtime, killing it vm={}", id);
            vm.kill();
        }
    }

    /** Returns {@code ABSENT} if the runtime does not know the container, because its creation was interrupted. */
    private Phase savedPhase(String id) {
        try {
            return switch (runtimeOf(id).status(id)) {
                case "created" -> Phase.CREATED;
                case "running" -> Phase.RUNNING;
                case "paused" -> Phase.PAUSED;
                default -> Phase.ABSENT;
            };
        } catch (CommandException e) {
            log.warn("runtime cannot report the state of a container vm={}", id, e);
            return Phase.ABSENT;
        }
    }

    @Override
    public List<VmState> list() {
        return vms.values().stream().map(ContainerVm::state).toList();
    }

    @Override
    public void destroy(String vmId) {
        kill(vmId);
        remove(vmId);
    }

    @Override
    public void close() {
        vms.clear();
    }

    /** There is nothing to unmount: the mount namespace ends with its last process. */
    private void remove(String id) {
        files.process(id).ifPresent(ProcessIdentity::kill);
        try {
            for (OciRuntime runtime : runtimes) {
                if (runtime.knows(id)) {
                    runtime.delete(id);
                }
            }
            cgroups.remove(id);
            files.delete(id);
        } catch (IOException | CommandException | HostException e) {
            throw new VmDriverException(Kind.TRANSIENT, "api", "the container could not be cleaned up", e);
        }
        vms.remove(id);
        uids.free(id);
    }

    /** Returns the runtime that created the container, which may not be the one that the self-test now prefers. */
    private OciRuntime runtimeOf(String id) {
        return runtimes.stream()
                .filter(runtime -> runtime.knows(id))
                .findFirst()
                .orElseThrow(() -> new CommandException("no OCI runtime has container " + id));
    }

    private ContainerVm require(String vmId) {
        ContainerVm vm = vms.get(vmId);
        if (vm == null) {
            throw new VmDriverException(Kind.PERMANENT, "api", "there is no VM " + vmId, null);
        }
        return vm;
    }

    private ContainerVm requirePhase(String vmId, Phase... allowed) {
        ContainerVm vm = require(vmId);
        if (!List.of(allowed).contains(vm.phase())) {
            throw new VmDriverException(
                    Kind.PERMANENT, "api", "the operation is not possible while the VM is " + vm.phase(), null);
        }
        return vm;
    }

    private static void command(ContainerVm vm, String what, Runnable call, Phase after) {
        try {
            call.run();
            vm.enter(after);
        } catch (CommandException e) {
            throw new VmDriverException(Kind.TRANSIENT, "api", "the OCI runtime failed to " + what, e);
        }
    }

    private static boolean hasSwap() throws IOException {
        return Files.readAllLines(Path.of("/proc/swaps")).size() > 1;
    }
}
