package dev.vt.runtime.sim;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.BaseSnapshot;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.Capability;
import dev.vt.runtime.DriverFacts;
import dev.vt.runtime.Migration;
import dev.vt.runtime.SavedVm;
import dev.vt.runtime.SnapshotWriter;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSnapshot;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import dev.vt.runtime.VmState.Phase;
import dev.vt.runtime.VmStats;
import dev.vt.runtime.host.DiskCopy;
import dev.vt.runtime.host.FileTrees;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** The driver through which one agent uses a {@link SimHost}. Thread-safe, with one call per VM at a time. */
public final class SimDriver implements VmDriver {
    private static final String MEMORY = "guest.json";
    private static final int MEMORY_BYTES = 16 << 20;
    private static final int TAKEN = 1;

    private final SimHost host;

    public SimDriver(SimHost host) {
        this.host = host;
    }

    /** Creates a driver with its own host, the real clock and no faults. */
    public static SimDriver standalone() {
        return new SimDriver(new SimHost(new SimScript(), SimTime.real()));
    }

    @Override
    public String name() {
        return "sim";
    }

    @Override
    public DriverFacts selfTest() {
        List<String> all = Stream.of(Capability.values()).map(Capability::word).toList();
        return new DriverFacts("sim", "1", "none", "none", null, null, all, 16, 0);
    }

    @Override
    public OptionalInt tapOwner(String vmId) {
        return OptionalInt.empty();
    }

    @Override
    public void create(VmSpec spec) {
        host.script().play("create", spec.id());
        SimVm fresh = new SimVm(spec, host.script().guest(spec.id()), host.time());
        SimVm known = host.vms().putIfAbsent(spec.id(), fresh);
        if (known != null && !known.spec().equals(spec)) {
            throw new VmDriverException(
                    Kind.PERMANENT, "config_invalid", "the VM already exists with a different spec", null);
        }
    }

    @Override
    public void start(String vmId) {
        host.script().play("start", vmId);
        SimVm vm = require(vmId);
        switch (vm.phase()) {
            case CREATED -> vm.start();
            case RUNNING -> {}
            case ABSENT, PAUSED, STOPPED -> throw wrongPhase(vm);
        }
    }

    @Override
    public Optional<BaseSnapshot> baseSnapshot(VmSpec shape) {
        return Optional.ofNullable(host.snapshots().get(shapeOf(shape)));
    }

    @Override
    public void takeBaseSnapshot(VmSpec shape) {
        String id = shapeOf(shape);
        host.script().play("takeBaseSnapshot", id);
        host.snapshots().put(id, new BaseSnapshot(id, "template", "boot-" + id));
    }

    @Override
    public void discard(BaseSnapshot snapshot) {
        host.snapshots().remove(snapshot.id());
    }

    @Override
    public void restore(BaseSnapshot snapshot, VmSpec spec) {
        try {
            host.script().play("restore", spec.id());
        } catch (VmDriverException e) {
            discard(snapshot);
            throw e;
        }
        if (!snapshot.equals(host.snapshots().get(shapeOf(spec)))) {
            throw new VmDriverException(Kind.TRANSIENT, "snapshot", "there is no such snapshot", null);
        }
        SimVm fresh = SimVm.restored(spec, snapshot, host.script().guest(spec.id()), host.time());
        if (host.vms().putIfAbsent(spec.id(), fresh) != null) {
            throw new VmDriverException(Kind.PERMANENT, "config_invalid", "the VM already exists", null);
        }
    }

    @Override
    public void restoreStandby(BaseSnapshot snapshot, VmSpec spec) {
        restore(snapshot, spec);
    }

    @Override
    public void takeStandby(String standbyId, VmSpec spec) {
        SimVm vm = require(standbyId);
        try {
            host.script().play("takeStandby", standbyId);
            if (vm.phase() != Phase.PAUSED) {
                throw wrongPhase(vm);
            }
            vm.become(spec);
            host.vms().put(spec.id(), vm);
            host.vms().remove(standbyId);
        } catch (VmDriverException e) {
            destroy(standbyId);
            throw e;
        }
    }

    /** As with real drivers, the shape is the hardware that a guest sees before it is configured. */
    private static String shapeOf(VmSpec spec) {
        return "%s-%d-%d-%d-%d"
                .formatted(
                        spec.boot() instanceof VmSpec.Kernel kernel
                                ? kernel.bundle().getFileName()
                                : spec.boot(),
                        spec.vcpus(),
                        spec.memoryBytes(),
                        spec.disks().size(),
                        spec.nics().size());
    }

    @Override
    public VmSnapshot snapshot(String vmId, VmSnapshot.Contents contents, Path target) {
        host.script().play("snapshot", vmId);
        SimVm vm = require(vmId);
        if (contents == VmSnapshot.Contents.FULL && vm.phase() != Phase.RUNNING && vm.phase() != Phase.PAUSED) {
            throw wrongPhase(vm);
        }
        return SnapshotWriter.write(
                vm.spec().withDisks(filed(vm.spec())),
                contents,
                name(),
                shapeOf(vm.spec()),
                target,
                directory -> FileTrees.writeDurably(
                        directory.resolve(MEMORY), Json.bytes(vm.guest().save())));
    }

    /** Marks disks without a file as read-only, so that they are not copied. */
    private static List<VmSpec.Disk> filed(VmSpec spec) {
        return spec.disks().stream()
                .map(disk -> Files.exists(disk.path())
                        ? disk
                        : new VmSpec.Disk(disk.path(), disk.format(), true, disk.serial(), disk.exclusive()))
                .toList();
    }

    @Override
    public void restore(VmSnapshot snapshot, VmSpec spec) {
        host.script().play("restore", spec.id());
        if (snapshot.contents() != VmSnapshot.Contents.FULL
                || !snapshot.machine().equals(shapeOf(spec))) {
            throw new VmDriverException(
                    Kind.PERMANENT, "snapshot", "the snapshot was taken on an incompatible machine", null);
        }
        try {
            load(spec, Json.parse(Files.readAllBytes(snapshot.directory().resolve(MEMORY))));
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "snapshot", "the snapshot is not readable", e);
        }
    }

    private void load(VmSpec spec, JsonNode memory) throws IOException {
        SimVm fresh = SimVm.loaded(spec, memory, host.script().guest(spec.id()), host.time());
        if (host.vms().putIfAbsent(spec.id(), fresh) != null) {
            throw new VmDriverException(Kind.PERMANENT, "config_invalid", "the VM already exists", null);
        }
    }

    @Override
    public void clone(String vmId, VmSpec spec) {
        host.script().play("clone", vmId);
        SimVm vm = require(vmId);
        if (vm.phase() == Phase.RUNNING) {
            throw wrongPhase(vm);
        }
        SnapshotWriter.copyDisks(filed(vm.spec()), spec.disks());
        create(spec);
    }

    @Override
    public void pressPowerButton(String vmId) {
        host.script().play("pressPowerButton", vmId);
        require(vmId).powerOff();
    }

    @Override
    public ByteChannelPair serial(String vmId) {
        return require(vmId).serial();
    }

    @Override
    public boolean poweredOff(String vmId) {
        SimVm vm = host.vms().get(vmId);
        return vm != null && vm.poweredOff();
    }

    @Override
    public void growDisk(String vmId, int disk, long bytes) {
        host.script().play("growDisk", vmId);
        Path path = require(vmId).spec().disks().get(disk).path();
        try {
            DiskCopy.grow(path, bytes);
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "device", "the disk could not be resized", e);
        }
    }

    @Override
    public void resize(String vmId, int vcpus, long memoryBytes) {
        host.script().play("resize", vmId);
        require(vmId).resize(vcpus, memoryBytes);
    }

    @Override
    public void attachDisk(String vmId, VmSpec.Disk disk) {
        host.script().play("attachDisk", vmId);
        SimVm vm = require(vmId);
        vm.replaceDisks(
                Stream.concat(vm.spec().disks().stream(), Stream.of(disk)).toList());
    }

    @Override
    public void detachDisk(String vmId, Path disk) {
        host.script().play("detachDisk", vmId);
        SimVm vm = require(vmId);
        vm.replaceDisks(vm.spec().disks().stream()
                .filter(attached -> !attached.path().equals(disk))
                .toList());
    }

    /**
     * Sends the guest's state as JSON and waits for a one-byte confirmation. Disk files are not sent, because simulated
     * hosts share them.
     */
    @Override
    public Migration migrateTo(String vmId, ByteChannelPair target) {
        host.script().play("migrateTo", vmId);
        SimVm vm = require(vmId);
        if (vm.phase() != Phase.RUNNING) {
            throw wrongPhase(vm);
        }
        long begin = System.nanoTime();
        vm.pause(true);
        try {
            byte[] memory = Json.bytes(vm.guest().save().put("shape", shapeOf(vm.spec())));
            DataOutputStream out = new DataOutputStream(target.output());
            out.writeInt(memory.length);
            out.write(memory);
            out.flush();
            if (target.input().read() != TAKEN) {
                throw new IOException("the target did not confirm the migration");
            }
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            return new Migration(memory.length, took, took);
        } catch (IOException e) {
            vm.pause(false);
            throw new VmDriverException(Kind.TRANSIENT, "migration", "the migration failed", e);
        }
    }

    @Override
    public void migrateFrom(VmSpec spec, ByteChannelPair source) {
        host.script().play("migrateFrom", spec.id());
        try {
            DataInputStream in = new DataInputStream(source.input());
            JsonNode memory = Json.parse(in.readNBytes(Math.min(in.readInt(), MEMORY_BYTES)));
            if (!memory.path("shape").asText().equals(shapeOf(spec))) {
                throw new IOException("the VM has a different shape");
            }
            load(spec, memory);
            source.output().write(TAKEN);
            source.output().flush();
        } catch (IOException | IllegalArgumentException e) {
            host.vms().remove(spec.id());
            throw new VmDriverException(Kind.TRANSIENT, "migration", "the VM could not be received", e);
        }
    }

    @Override
    public void suspend(String vmId, OutputStream state) throws IOException {
        pause(vmId);
        host.script().play("suspend", vmId);
        SimVm vm = require(vmId);
        state.write(Json.bytes(vm.guest().save().set("vm", new SavedVm(vm.spec(), -1).toJson())));
    }

    @Override
    public void wake(String vmId, InputStream state) throws IOException {
        host.script().play("wake", vmId);
        JsonNode memory = Json.parse(state.readAllBytes());
        load(SavedVm.fromJson(memory.path("vm")).spec(), memory);
    }

    @Override
    public void kill(String vmId) {
        host.script().play("kill", vmId);
        SimVm vm = host.vms().get(vmId);
        if (vm != null) {
            vm.stop();
        }
    }

    @Override
    public void pause(String vmId) {
        SimVm vm = require(vmId);
        if (vm.phase() != Phase.RUNNING && vm.phase() != Phase.PAUSED) {
            throw wrongPhase(vm);
        }
        vm.pause(true);
    }

    @Override
    public void resume(String vmId) {
        SimVm vm = require(vmId);
        if (vm.phase() != Phase.RUNNING && vm.phase() != Phase.PAUSED) {
            throw wrongPhase(vm);
        }
        vm.pause(false);
    }

    @Override
    public ByteChannelPair control(String vmId) {
        host.script().play("control", vmId);
        return require(vmId).connect();
    }

    @Override
    public byte[] console(String vmId) {
        require(vmId);
        return new byte[0];
    }

    @Override
    public VmStats stats(String vmId) {
        require(vmId);
        return new VmStats(0, 0);
    }

    @Override
    public VmState state(String vmId) {
        SimVm vm = host.vms().get(vmId);
        return vm == null ? new VmState(vmId, Phase.ABSENT, "", Map.of()) : vm.state();
    }

    @Override
    public boolean awaitExit(String vmId, Duration timeout) throws InterruptedException {
        SimVm vm = host.vms().get(vmId);
        return vm == null || vm.awaitExit(timeout);
    }

    @Override
    public boolean outOfMemory(String vmId) {
        return false;
    }

    @Override
    public List<VmState> adopt() {
        host.vms().keySet().stream()
                .filter(id -> id.startsWith(STANDBY_PREFIX))
                .toList()
                .forEach(this::destroy);
        return list();
    }

    @Override
    public List<VmState> list() {
        return host.vms().values().stream().map(SimVm::state).toList();
    }

    @Override
    public void destroy(String vmId) {
        host.script().play("destroy", vmId);
        SimVm vm = host.vms().remove(vmId);
        if (vm != null) {
            vm.stop();
        }
    }

    @Override
    public void close() {
        // The host keeps its VMs.
    }

    private SimVm require(String vmId) {
        SimVm vm = host.vms().get(vmId);
        if (vm == null) {
            throw new VmDriverException(Kind.PERMANENT, "api", "there is no VM " + vmId, null);
        }
        return vm;
    }

    private static VmDriverException wrongPhase(SimVm vm) {
        return new VmDriverException(
                Kind.PERMANENT, "api", "the operation is not possible while the VM is " + vm.phase(), null);
    }
}
