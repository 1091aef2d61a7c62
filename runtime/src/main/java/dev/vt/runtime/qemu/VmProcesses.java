package dev.vt.runtime.qemu;

import dev.vt.kernel.VmmLimits;
import dev.vt.os.Spawn;
import dev.vt.os.TapDevice;
import dev.vt.runtime.SavedVm;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmFiles;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.host.Cgroups;
import dev.vt.runtime.host.FileTrees;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.host.HostException;
import dev.vt.runtime.host.ProcessIdentity;
import dev.vt.runtime.host.UidRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Manages the host resources of VMs. Each has a process, directories, a uid and a cgroup. Thread-safe, with one call
 * per VM at a time.
 */
final class VmProcesses {
    private static final int MAX_PIDS = 512;

    /** QEMU allocates tens of MiB at start-up; huge pages halve the page faults (glibc's manual, Tunables). */
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "GLIBC_TUNABLES", "glibc.malloc.hugetlb=1",
            "MALLOC_TOP_PAD_", "16777216",
            "PATH", "/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin");

    private final Cgroups cgroups;
    private final boolean root;
    private final Path launcher;
    /** Empty if this process is not root, in which case VMs are not jailed. */
    private final Optional<Jail> jail;

    private final VmFiles files;
    private final UidRange uids;
    /** The cgroup names that differ from their VM's id. */
    private final Map<String, String> groups = new ConcurrentHashMap<>();

    /**
     * QEMU's arguments, and the files that {@code launch.sh} opens as descriptors 3 and 4.
     *
     * @param ownTaps whether to create unconnected taps for it
     */
    record Machine(List<String> argv, Path third, Path fourth, boolean ownTaps) {
        Machine(List<String> argv, Path third, Path fourth) {
            this(argv, third, fourth, false);
        }
    }

    VmProcesses(QemuConfig config) throws IOException {
        this.cgroups = Cgroups.detect(config.cgroupParent());
        this.root = "root".equals(System.getProperty("user.name"));
        this.launcher = config.runDir().resolve("launch.sh");
        this.files = new VmFiles(config.stateDir(), config.runDir(), "rwx--x--x", config.bundle());
        this.uids = new UidRange(config.firstUid(), QemuConfig.UIDS, 1);
        installLauncher();
        try {
            this.jail = root ? Optional.of(new Jail(config)) : Optional.empty();
        } catch (HostCommand.CommandException e) {
            throw new IOException("device nodes could not be created", e);
        }
    }

    private void installLauncher() throws IOException {
        try (var script = VmProcesses.class.getResourceAsStream("launch.sh")) {
            if (script == null) {
                throw new IOException("launch.sh is not in the distribution");
            }
            Path fresh = launcher.resolveSibling("launch.sh.new");
            Files.write(fresh, script.readAllBytes());
            Files.move(fresh, launcher, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    // ---- uids

    /** Reserved for this VM until {@link #freeUid}; −1 if VMs run as this process's user. */
    int uid(String vmId) {
        if (!root) {
            return -1;
        }
        return uids.take(vmId).orElseThrow(() -> new VmDriverException(Kind.TRANSIENT, "api", "no free uid", null));
    }

    void freeUid(String vmId) {
        uids.free(vmId);
    }

    // ---- processes

    ProcessIdentity start(SavedVm saved, Accelerator accelerator, Machine machine) throws IOException {
        VmSpec spec = saved.spec();
        Path run = files.run(spec.id());
        FileTrees.delete(run);
        FileTrees.makeDirectory(run, "rwx------");
        if (jail.isPresent()) {
            jail.get().prepare(run, saved.uid(), accelerator);
        }
        files.save(saved);
        List<Path> procs = cgroups.create(spec.id(), limits(spec));

        List<String> argv = new ArrayList<>();
        if (root) {
            argv.addAll(List.of("unshare", "--pid", "--net", "--ipc", "--mount", "--propagation", "private"));
        }
        argv.addAll(List.of("sh", launcher.toString(), run.toString(), root ? Integer.toString(saved.uid()) : "-"));
        argv.add(jail.map(it -> it.root().toString()).orElse("-"));
        procs.forEach(file -> argv.add(file.toString()));
        argv.addAll(List.of("--", machine.third().toString(), machine.fourth().toString()));
        for (VmSpec.Disk disk : spec.disks()) {
            argv.add((disk.readOnly() ? "ro" : "rw") + (disk.exclusive() ? "+lock" : ""));
            argv.add(disk.path().toString());
        }
        argv.add("--");
        argv.addAll(machine.argv());
        List<TapDevice> taps = new ArrayList<>();
        try {
            for (VmSpec.Nic nic : spec.nics()) {
                taps.add(machine.ownTaps() ? TapDevice.unconnected() : TapDevice.open(nic.tap()));
            }
            // Must not be interrupted: the process to kill is unknown until the launcher has exited.
            Spawn.run(argv, ENVIRONMENT, run.resolve("qemu.log"), taps, Timeouts.VMM);
        } finally {
            taps.forEach(TapDevice::close);
        }
        return files.process(spec.id()).orElseThrow(() -> new IOException("QEMU exited immediately"));
    }

    private static Cgroups.Limits limits(VmSpec spec) {
        long overhead = QemuSelfTest.OVERHEAD_BYTES + VmmLimits.pageTableBytes("qemu", spec.memoryBytes());
        return new Cgroups.Limits(spec.memoryBytes() + overhead, spec.cpuWeight(), MAX_PIDS);
    }

    /**
     * Transfers the process and uid of a standby VM to a new id. It stays in its cgroup, which has accounted for its
     * memory from the start, and which cgroup v2 cannot rename.
     */
    SavedVm become(SavedVm standby, VmSpec spec) throws IOException {
        SavedVm now = new SavedVm(spec, standby.uid(), 0, standby.group());
        String id = standby.spec().id();
        groups.put(spec.id(), now.group());
        files.move(id, now);
        uids.move(id, spec.id());
        cgroups.create(now.group(), limits(spec));
        return now;
    }

    private String group(String id) {
        return groups.getOrDefault(id, id);
    }

    boolean outOfMemory(String id) {
        return cgroups.outOfMemory(group(id));
    }

    // ---- state for adoption

    VmFiles files() {
        return files;
    }

    /** Loads a VM's saved state and reserves its uid again. */
    SavedVm load(String id) {
        SavedVm saved = files.load(id);
        uids.restore(id, saved.uid());
        if (!saved.group().equals(id)) {
            groups.put(id, saved.group());
        }
        return saved;
    }

    /** Returns the end of the launcher's and QEMU's output. */
    String output(String id) {
        return files.output(id, "qemu.log");
    }

    /** Removes everything except the uid reservation. The process must have exited. */
    void remove(String id) {
        try {
            cgroups.remove(group(id));
            groups.remove(id);
            files.delete(id);
        } catch (IOException | HostException e) {
            throw new VmDriverException(Kind.TRANSIENT, "api", "the VM could not be cleaned up", e);
        }
    }
}
