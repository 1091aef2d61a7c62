package dev.vt.agent.vm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.actor.Supervisor;
import dev.vt.agent.diskjob.GuestAccess;
import dev.vt.agent.instance.InstanceReport;
import dev.vt.agent.instance.InstanceStore;
import dev.vt.agent.instance.Instances;
import dev.vt.agent.instance.NodeServices;
import dev.vt.agent.state.StateFiles;
import dev.vt.agent.vmbackup.DiskArchive;
import dev.vt.api.node.NodeHoldings;
import dev.vt.api.node.PlannedVm;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmStats;
import dev.vt.runtime.channel.GuestChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The standalone VMs on this node, each with its own actor. The plan's thread sets desired state; any thread may read.
 */
public final class Vms {
    private static final Logger log = LoggerFactory.getLogger(Vms.class);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(20);

    private final NodeServices node;
    private final VmDisks disks;
    private final DiskOperations diskOperations;
    private final Path files;
    private final VmOutbox outbox;
    private final Supervisor supervisor;
    private final Instances runs;
    private final Map<String, VmActor> actors = new ConcurrentHashMap<>();
    private final Map<String, Thread> threads = new ConcurrentHashMap<>();
    /** VMs with an unreadable state file. They are left untouched until a plan contains them. */
    private final Set<String> unknown = ConcurrentHashMap.newKeySet();

    /** @param objects the root of the agent's state files, with one directory per kind */
    public Vms(
            NodeServices node,
            VmDisks disks,
            Transfers transfers,
            DiskArchive archive,
            Path objects,
            VmOutbox outbox,
            Supervisor supervisor) {
        this.node = node;
        this.disks = disks;
        this.files = objects.resolve("vm");
        this.outbox = outbox;
        this.supervisor = supervisor;
        this.runs =
                new Instances(node.forVms(disks, this::onRunStatus, new InstanceStore(runFiles(objects))), supervisor);
        this.diskOperations = new DiskOperations(disks, new RunningGuests(), transfers, runs, archive);
        StateFiles.makeDirectory(files);
    }

    /** Returns the directory of the state files of VM runs. */
    public static Path runFiles(Path objects) {
        return objects.resolve("vm-run");
    }

    /**
     * Starts an actor for each state file. The drivers must have adopted their VMs first.
     *
     * @return the ids of VMs whose own or run's state file is unreadable
     */
    public Set<String> load() {
        Set<String> unreadable = new TreeSet<>(runs.load());
        StateFiles.Found<VmRecord> found = StateFiles.readAll(files, VmRecord.class);
        for (String vmId : found.unreadable()) {
            if (isGone(vmId)) {
                // The agent was killed while it removed the VM's state.
                StateFiles.delete(files.resolve(vmId + ".json"));
            } else {
                unknown.add(vmId);
            }
        }
        unreadable.addAll(unknown);
        found.records().forEach(this::start);
        return unreadable;
    }

    /** Returns whether this node has neither a disk nor a run of the VM. */
    private boolean isGone(String vmId) {
        return disks.pool().device(vmId).isEmpty()
                && !runs.ids().contains(vmId)
                && !runs.unreadable().contains(vmId);
    }

    /** Returns the ids of VMs with an unreadable state file. They may still exist. */
    public Set<String> unreadable() {
        return new TreeSet<>(unknown);
    }

    /** Sets the desired state of the VMs. A VM that the plan omits is left untouched, and so is its disk. */
    public void desire(List<PlannedVm> planned) {
        for (PlannedVm vm : planned) {
            VmActor known = actors.get(vm.vmId());
            if (known != null) {
                known.desire(vm);
            } else if (unknown.contains(vm.vmId())) {
                log.warn("rebuilding unreadable vm state from the plan vm={}", vm.vmId());
                start(found(vm));
                unknown.remove(vm.vmId());
            } else {
                start(VmRecord.fresh(vm));
            }
        }
    }

    /** Returns the ids of all VMs known to this node, running or not. */
    public Set<String> ids() {
        Set<String> ids = new TreeSet<>(runs.ids());
        ids.addAll(actors.keySet());
        return ids;
    }

    /** Returns for each VM the lowest epoch of a run that exists or can still start; 0 if that is not known. */
    public Map<String, Integer> lowestEpochs() {
        Map<String, Integer> epochs = new HashMap<>();
        unknown.forEach(vmId -> epochs.put(vmId, 0));
        runs.ids().forEach(vmId -> epochs.put(vmId, 0));
        actors.forEach((vmId, actor) -> epochs.put(vmId, actor.lowestEpoch()));
        return epochs;
    }

    /** Returns the VMs and templates that have a disk, a run or an operation here, and are not being deleted. */
    public List<NodeHoldings.HeldVm> held() {
        return actors.values().stream()
                .map(VmActor::record)
                .filter(record -> record.desired().desiredState() != PlannedVm.DesiredState.DELETED)
                .filter(record -> record.desired().operation() != null || !isGone(record.id()))
                .map(VmRecord::held)
                .toList();
    }

    /** Returns the current run of each VM that has one. */
    public List<Instances.View> views() {
        return runs.views();
    }

    /** Returns the CPU time and memory of a running VM, as its host measures them. */
    public Optional<VmStats> stats(String vmId) {
        return runs.stats(vmId);
    }

    /** Returns the state of the guest agent of each VM that boots by firmware, for heartbeats. */
    public ObjectNode guestAgents() {
        ObjectNode agents = Json.object();
        actors.forEach((vmId, actor) -> {
            // Read first, so that the state of one run is never reported for the next.
            int epoch = actor.record().lastEpoch();
            runs.anyChannel(vmId)
                    .flatMap(GuestChannel::guestAgent)
                    .ifPresent(state -> agents.putObject(vmId)
                            .put("run_epoch", epoch)
                            .put("state", state.name().toLowerCase(Locale.ROOT)));
        });
        return agents;
    }

    /** Returns the channel of a running VM, for exec sessions. Waits briefly for one that is about to resume. */
    public Optional<GuestChannel> execChannel(String vmId) {
        return runs.awaitExecChannel(vmId);
    }

    /** Stops the actors and waits for them. The VMs keep running. */
    public void close() throws InterruptedException {
        actors.values().forEach(VmActor::close);
        // Close the runs first, because a VM's actor may be waiting for its run to end.
        runs.close();
        for (Thread thread : threads.values()) {
            thread.join(SHUTDOWN_TIMEOUT);
        }
    }

    /** Rebuilds a lost record. A VM has one run at a time, so an active run must be the one in the plan. */
    private VmRecord found(PlannedVm vm) {
        boolean runs = this.runs
                .status(vm.vmId())
                .map(run -> !VmActor.hasEnded(run))
                .orElse(this.runs.unreadable().contains(vm.vmId()));
        return runs ? VmRecord.fresh(vm).withEpoch(vm.runEpoch()) : VmRecord.fresh(vm);
    }

    private void start(VmRecord record) {
        if (runs.unreadable().contains(record.id())) {
            // Adopts or destroys the run, according to the VM's desired state.
            runs.desire(VmActor.run(record.desired()));
        }
        VmActor actor = new VmActor(
                files.resolve(record.id() + ".json"), runs, disks, diskOperations, outbox, node.timeline(), record);
        // Register the actor before it starts, so that it misses no status of its run.
        actors.put(record.id(), actor);
        Thread thread = supervisor.start(
                "vm/" + record.id(),
                () -> {
                    actor.run();
                    forgetIfOver(record.id(), actor);
                },
                actor::giveUp);
        threads.put(record.id(), thread);
        forgetIfOver(record.id(), actor);
    }

    private void forgetIfOver(String vmId, VmActor actor) {
        if (actor.isRemoved()) {
            actors.remove(vmId, actor);
            threads.remove(vmId);
        }
    }

    /** Gives disk operations access to the guests of standalone VMs. */
    private final class RunningGuests implements GuestAccess {
        @Override
        public Optional<GuestChannel> channel(String vmId) {
            return runs.anyChannel(vmId);
        }

        @Override
        public List<String> holders(String volumeId) {
            return runs.holders(volumeId);
        }

        @Override
        public boolean isBusy(String vmId) {
            return runs.isBusy(vmId);
        }

        @Override
        public Optional<Pause> pause(String vmId, Duration limit) throws InterruptedException {
            return runs.pause(vmId, limit);
        }
    }

    /** Passes a run's status to the VM's actor, which reports to the servers, and acknowledges it locally. */
    private void onRunStatus(InstanceReport report, Runnable onAcknowledged) {
        VmActor actor = actors.get(report.instanceId());
        if (actor != null) {
            actor.onRunStatus(report.status());
        }
        // This is the run's own thread, which could block on its own mailbox.
        Thread.ofVirtual().start(onAcknowledged);
    }
}
