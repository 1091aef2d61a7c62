package dev.vt.runtime.qemu;

import dev.vt.runtime.SavedVm;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmFiles;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import dev.vt.runtime.VmState.Phase;
import dev.vt.runtime.host.ProcessIdentity;
import dev.vt.runtime.qemu.VmProcesses.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts, adopts and removes QEMU processes. Thread-safe, with one call per VM at a time. */
final class Machines {
    private static final Logger log = LoggerFactory.getLogger(Machines.class);

    private final VmProcesses processes;
    private final VmFiles files;
    private final Map<String, QemuVm> vms = new ConcurrentHashMap<>();

    Machines(QemuConfig config) throws IOException {
        this.processes = new VmProcesses(config);
        this.files = processes.files();
    }

    /** Returns the directory of a VM's sockets. */
    Path run(String id) {
        return files.run(id);
    }

    /** Returns the uid of the VM's process, which owns its files and its tap. */
    int uid(String id) {
        return processes.uid(id);
    }

    /** Returns QEMU's output. */
    String output(String id) {
        return processes.output(id);
    }

    Optional<ProcessIdentity> process(String id) {
        return files.process(id).filter(ProcessIdentity::isAlive);
    }

    boolean outOfMemory(String id) {
        return processes.outOfMemory(id);
    }

    Optional<QemuVm> find(String id) {
        return Optional.ofNullable(vms.get(id));
    }

    /** @throws VmDriverException if there is none */
    QemuVm require(String id) {
        return find(id).orElseThrow(() -> new VmDriverException(Kind.PERMANENT, "api", "there is no VM " + id, null));
    }

    /** @throws VmDriverException if there is none, or it is in none of these phases */
    QemuVm require(String id, Phase... allowed) {
        QemuVm vm = require(id);
        if (!List.of(allowed).contains(vm.phase())) {
            throw new VmDriverException(
                    Kind.PERMANENT, "api", "the operation is not possible while the VM is " + vm.phase(), null);
        }
        return vm;
    }

    List<VmState> states() {
        return vms.values().stream().map(QemuVm::state).toList();
    }

    /** Starts QEMU and connects to its monitor. */
    QemuVm launch(VmSpec spec, Accelerator accelerator, Machine machine) throws IOException, InterruptedException {
        QemuVm vm = launchUnsealed(spec, accelerator, machine);
        vm.seal();
        return vm;
    }

    /** Like {@link #launch}, for a QEMU that must bind more sockets. The caller must call {@link QemuVm#seal}. */
    QemuVm launchUnsealed(VmSpec spec, Accelerator accelerator, Machine machine)
            throws IOException, InterruptedException {
        SavedVm saved = new SavedVm(spec, processes.uid(spec.id()));
        ProcessIdentity process = processes.start(saved, accelerator, machine);
        QemuVm vm = new QemuVm(saved, files.run(spec.id()), Optional.of(process));
        vms.put(spec.id(), vm);
        connect(vm);
        return vm;
    }

    private void connect(QemuVm vm) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + Timeouts.VMM.toNanos();
        while (true) {
            try {
                vm.connect(Timeouts.VMM);
                return;
            } catch (IOException e) {
                if (System.nanoTime() > deadline
                        || !vm.process().map(ProcessIdentity::isAlive).orElse(false)) {
                    throw e;
                }
            }
            Thread.sleep(1);
        }
    }

    /** Turns a standby VM into the VM of this spec. */
    void become(QemuVm vm, VmSpec spec) throws IOException {
        String before = vm.spec().id();
        vm.become(processes.become(vm.saved(), spec), files.run(spec.id()));
        vms.put(spec.id(), vm);
        vms.remove(before);
    }

    /** Saves a VM's changed state. */
    void save(QemuVm vm, SavedVm changed) throws IOException {
        files.save(changed);
        vm.save(changed);
    }

    /** Adopts the VMs of an earlier agent process. */
    void adopt() {
        for (String id : files.ids()) {
            if (!vms.containsKey(id)) {
                adopt(processes.load(id));
            }
        }
    }

    private void adopt(SavedVm saved) {
        String id = saved.spec().id();
        Optional<ProcessIdentity> process = files.process(id).filter(ProcessIdentity::isAlive);
        QemuVm vm = new QemuVm(saved, files.run(id), process);
        vms.put(id, vm);
        if (process.isEmpty()) {
            log.info("vm has exited vm={} boot={}", id, saved.spec().bootId());
            return;
        }
        try {
            vm.adopt(Timeouts.VMM);
            vm.seal(); // the previous agent may have crashed before sealing it
            endAbandonedMigration(vm);
            log.info("vm adopted vm={} boot={} phase={}", id, saved.spec().bootId(), vm.phase());
        } catch (IOException e) {
            log.warn(
                    "vmm does not respond, killing it vm={} boot={}",
                    id,
                    saved.spec().bootId(),
                    e);
            vm.kill(Timeouts.EXIT);
        }
    }

    private static void endAbandonedMigration(QemuVm vm) {
        if (vm.phase() == Phase.STOPPED) {
            return;
        }
        try {
            new MigrationSource(vm).endAbandoned();
        } catch (IOException e) {
            // This is not a reason to kill a running guest.
            log.error(
                    "an abandoned migration could not be cancelled vm={}",
                    vm.spec().id(),
                    e);
        }
    }

    void kill(String id) {
        find(id).ifPresent(vm -> vm.kill(Timeouts.EXIT));
    }

    void remove(String id) {
        removeMachine(id);
        processes.freeUid(id);
    }

    /** Removes everything except the uid reservation, because a tap may belong to that uid. */
    void removeMachine(String id) {
        QemuVm vm = vms.get(id);
        if (vm != null) {
            vm.kill(Timeouts.EXIT);
        } else {
            files.process(id).ifPresent(ProcessIdentity::kill);
        }
        processes.remove(id);
        vms.remove(id);
    }

    /** Disconnects from the VMs and leaves them running. */
    void close() {
        vms.values().forEach(QemuVm::closeMonitor);
        vms.clear();
    }
}
