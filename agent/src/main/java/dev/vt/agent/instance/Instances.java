package dev.vt.agent.instance;

import dev.vt.agent.actor.Supervisor;
import dev.vt.agent.boot.BootOutcome.PlatformFailure;
import dev.vt.agent.boot.VmProvisioner;
import dev.vt.agent.diskjob.GuestAccess;
import dev.vt.agent.state.StateFiles;
import dev.vt.api.node.GuestSetup;
import dev.vt.api.node.NodeHoldings;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.api.node.SleepStatus;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.HostVolumes;
import dev.vt.runtime.Migration;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmState;
import dev.vt.runtime.VmStats;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.GuestMetrics;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The instances on this node, each with its own actor. The plan's thread sets desired state; any thread may read. */
public final class Instances {
    private static final Logger log = LoggerFactory.getLogger(Instances.class);
    private static final Duration RESUME_TIMEOUT = Duration.ofSeconds(45);
    private static final Duration RESUME_POLL_INTERVAL = Duration.ofMillis(20);

    private final NodeServices node;
    private final Supervisor supervisor;
    private final Map<String, Running> actors = new ConcurrentHashMap<>();
    /** Instances with an unreadable state file that no plan has resolved yet. */
    private final Set<String> unreadable = ConcurrentHashMap.newKeySet();

    private record Running(InstanceActor actor, Thread thread) {}

    /**
     * A read-only summary of an instance.
     *
     * @param specHash empty if the assignment could not be read
     */
    public record View(
            String instanceId,
            Phase phase,
            String bootId,
            String specHash,
            Optional<GuestMetrics> metrics,
            Optional<SleepStatus> sleep) {}

    public Instances(NodeServices node, Supervisor supervisor) {
        this.node = node;
        this.supervisor = supervisor;
    }

    /**
     * Starts an actor for each state file. The drivers must have adopted their VMs first.
     *
     * @return the ids of instances with an unreadable file, whose VMs are left untouched
     */
    public List<String> load() {
        StateFiles.Found<InstanceRecord> found = node.store().load();
        found.records().forEach(this::start);
        unreadable.addAll(found.unreadable());
        return found.unreadable();
    }

    /**
     * Sets the desired state of an instance. The workload of a known instance is immutable.
     *
     * @return false if the assignment has another workload, which is ignored; its desired state still applies
     */
    public boolean desire(Assignment assignment) {
        Running known = actors.get(assignment.instanceId());
        if (known == null) {
            if (assignment.workload() == null) {
                if (unreadable.contains(assignment.instanceId()) && !endUnreadable(assignment.instanceId())) {
                    return true;
                }
                log.info("plan stops an unknown instance instance={}", assignment.instanceId());
                reportUnknownStopped(assignment);
                return true;
            }
            InstanceRecord fresh = InstanceRecord.allocated(assignment);
            node.store().save(fresh);
            unreadable.remove(assignment.instanceId());
            start(fresh);
            return true;
        }
        WorkloadSpec before = known.actor().record().desired().workload();
        WorkloadSpec wanted = assignment.workload();
        boolean changed = before != null && wanted != null && !before.specHash().equals(wanted.specHash());
        Assignment complete = wanted != null && !changed
                ? assignment
                : new Assignment(
                        assignment.instanceId(),
                        assignment.generation(),
                        assignment.desiredState(),
                        assignment.drainGraceS(),
                        before,
                        assignment.drainDelayMs());
        known.actor().desire(complete);
        return !changed;
    }

    /** Reports an incomplete assignment as failed, unless the instance is already known. */
    public void refuse(String instanceId, long generation) {
        if (actors.containsKey(instanceId)) {
            return;
        }
        PlatformFailure failure = new PlatformFailure("driver_start_failed", "spec_invalid");
        RestartHistory history = RestartHistory.NONE.ended(failure);
        InstanceRecord record = new InstanceRecord(
                new Assignment(instanceId, generation, DesiredState.RUNNING, 0, null),
                true,
                Phase.FAILED,
                null,
                history,
                null,
                false);
        report(record);
    }

    /**
     * Removes an instance that has an unreadable state file and that the plan does not want running. Returns whether it
     * succeeded.
     */
    private boolean endUnreadable(String id) {
        try {
            node.host().driver(id, null).destroy(id);
        } catch (VmDriverException e) {
            log.error(
                    "could not remove vm with an unreadable state file, retrying with the next plan instance={}",
                    id,
                    e);
            return false;
        }
        log.warn("removed vm with an unreadable state file instance={}", id);
        node.host().volumes().release(id);
        node.host().network().detach(id);
        node.host().scratch().delete(id);
        node.store().delete(id);
        unreadable.remove(id);
        return true;
    }

    /** Returns the ids of instances with an unreadable state file. Their VMs may still exist. */
    public Set<String> unreadable() {
        return new TreeSet<>(unreadable);
    }

    /**
     * Drains and stops all instances that the plan does not contain. Those with an unreadable state file are destroyed
     * immediately.
     */
    public void absentExcept(Set<String> named) {
        unreadable().stream()
                .filter(id -> !named.contains(id) && endUnreadable(id))
                .forEach(id -> reportUnknownStopped(new Assignment(id, 0, DesiredState.STOPPED, 0, null)));
        actors.forEach((id, running) -> {
            if (!named.contains(id)) {
                running.actor().absent();
            }
        });
    }

    /**
     * Removes a stopped or failed instance so that its id can be reused, and waits for the removal.
     *
     * @throws IllegalStateException on timeout
     */
    public void forget(String instanceId, Duration limit) throws InterruptedException {
        Running running = actors.get(instanceId);
        if (running == null) {
            return;
        }
        running.actor().absent();
        if (!running.thread().join(limit)) {
            throw new IllegalStateException("timed out removing the previous run of " + instanceId);
        }
    }

    /** Returns the status of an instance, or empty if it is unknown. */
    public Optional<ReportedStatus> status(String instanceId) {
        return record(instanceId).map(ReportedStatus::of);
    }

    /** Returns the ids of instances that are booting, running or sleeping. */
    public Set<String> running() {
        return actors.values().stream()
                .map(running -> running.actor().record())
                .filter(record -> record.phase().isRunning() || record.phase() == Phase.BOOTING || record.isDormant())
                .map(InstanceRecord::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public Set<String> ids() {
        return new TreeSet<>(actors.keySet());
    }

    /** Returns the secret versions that instances still use. A stopped instance never needs its version again. */
    public Set<String> secretVersions() {
        return actors.values().stream()
                .map(running -> running.actor().record())
                .filter(record -> record.phase() != Phase.STOPPED)
                .map(record -> record.desired().workload())
                .flatMap(spec -> Optional.ofNullable(spec).map(WorkloadSpec::secrets).stream())
                .flatMap(secrets -> Optional.ofNullable(secrets.versionId()).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public List<View> views() {
        List<View> views = new ArrayList<>();
        for (Running running : actors.values()) {
            InstanceRecord record = running.actor().record();
            BootRecord boot = record.boot();
            WorkloadSpec spec = record.desired().workload();
            views.add(new View(
                    record.id(),
                    record.phase(),
                    boot == null ? "" : boot.bootId(),
                    spec == null ? "" : spec.specHash(),
                    running.actor().metrics().filter(last -> record.phase() != Phase.SLEEPING),
                    running.actor().sleep().status()));
        }
        return views;
    }

    public List<NodeHoldings.HeldInstance> held() {
        return actors.values().stream()
                .map(running -> running.actor().record())
                .filter(record -> record.desired().workload() != null)
                .map(InstanceRecord::held)
                .toList();
    }

    /** Returns the current record of an instance. */
    Optional<InstanceRecord> record(String instanceId) {
        return Optional.ofNullable(actors.get(instanceId))
                .map(running -> running.actor().record());
    }

    /** Returns the channel of an instance whose workload is running, for exec sessions. */
    public Optional<GuestChannel> execChannel(String instanceId) {
        return Optional.ofNullable(actors.get(instanceId))
                .filter(running -> running.actor().record().phase().isRunning())
                .flatMap(running -> running.actor().channel());
    }

    /**
     * Like {@link #execChannel}, but waits for a VM that is about to resume. The servers report a migration as done
     * before the destination has received the plan that lets the VM resume.
     */
    public Optional<GuestChannel> awaitExecChannel(String instanceId) {
        long deadline = System.nanoTime() + RESUME_TIMEOUT.toNanos();
        while (isResuming(instanceId) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(RESUME_POLL_INTERVAL.toNanos());
        }
        return execChannel(instanceId);
    }

    /** Like {@link #execChannel}, but first wakes a sleeping instance. */
    public Optional<GuestChannel> wakeForSession(String instanceId) {
        Running running = actors.get(instanceId);
        return running != null && running.actor().sleep().wakeForSession() ? execChannel(instanceId) : Optional.empty();
    }

    public void resizeSleepPool(long bytes) {
        node.sleep().pool().resize(bytes);
    }

    private boolean isResuming(String instanceId) {
        Running running = actors.get(instanceId);
        if (running == null) {
            return false;
        }
        InstanceRecord known = running.actor().record();
        boolean unreachable = known.phase().isPaused()
                || (known.phase().isRunning() && running.actor().channel().isEmpty());
        return unreachable && known.wantsToRun() && !known.wantsToPause();
    }

    /** See {@link GuestAccess#isBusy}. */
    public boolean isBusy(String instanceId) {
        Running running = actors.get(instanceId);
        return running != null && running.actor().isBusy();
    }

    /**
     * Pauses an instance's VM while its disks are copied.
     *
     * @param limit the time after which it resumes automatically; it also resumes if it must stop
     * @return a handle that ends the pause, or empty if no VM is running
     */
    public Optional<GuestAccess.Pause> pause(String instanceId, Duration limit) throws InterruptedException {
        Running running = actors.get(instanceId);
        if (running == null) {
            return Optional.empty();
        }
        InstanceActor actor = running.actor();
        return actor.pause(node.timeline().instant().plus(limit)).map(held -> () -> actor.resume(held));
    }

    /**
     * Returns the boot id of a VM that is about to be sent. Call it before {@link #send}: a VM that is starting or
     * stopping cannot be held for a migration, so nothing would resume it after the driver has paused it.
     *
     * @throws VmDriverException if the guest is not running
     */
    public String bootToSend(String instanceId) {
        return record(instanceId)
                .filter(known -> known.phase().isRunning())
                .map(known -> known.requireBoot().bootId())
                .orElseThrow(() -> new VmDriverException(
                        VmDriverException.Kind.TRANSIENT,
                        "migration",
                        "the VM is starting or stopping; migrate it when it is running",
                        null));
    }

    /**
     * Live-migrates a VM to another node. On return it is paused on both nodes until {@link #stay} or {@link #leave}.
     *
     * @throws VmDriverException if the migration failed; the VM keeps running here
     * @throws IllegalStateException if the VM is not certain to stay paused here; it must not resume on the other node
     */
    public Migration send(String instanceId, ByteChannelPair peer) {
        Running running = actors.get(instanceId);
        if (running == null) {
            throw new VmDriverException(VmDriverException.Kind.TRANSIENT, "migration", "no such VM", null);
        }
        WorkloadSpec spec = running.actor().record().desired().workload();
        Migration migration;
        try {
            migration = node.host().driver(instanceId, spec).migrateTo(instanceId, peer);
        } catch (VmDriverException e) {
            running.actor().syncClock(); // the guest may have been paused for the switchover
            throw e;
        }
        if (!running.actor().holdForMigration()) {
            throw new IllegalStateException("migrated VM is not certain to stay paused on this node: " + instanceId);
        }
        return migration;
    }

    /**
     * Waits until the source node has released a VM and returns how long it has been paused. Throws if it is not
     * released.
     */
    @FunctionalInterface
    public interface Release {
        Duration await() throws IOException, InterruptedException;
    }

    /**
     * Receives a live migration from {@link #send}. On return the VM is paused on this node too.
     *
     * @param bootId the guest's boot id, which the migration preserves
     * @throws VmDriverException if the migration failed; nothing of the VM remains here
     */
    public void receive(Assignment assignment, String bootId, ByteChannelPair peer, Release release)
            throws IOException, InterruptedException {
        String id = assignment.instanceId();
        WorkloadSpec spec = Objects.requireNonNull(assignment.workload());
        VmDriver driver = node.host().driver(id, spec);
        boolean taken = false;
        try {
            driver.migrateFrom(new VmProvisioner(node.host(), spec, driver, bootId).forIncomingMigration(), peer);
            Duration stood = release.await();
            long now = node.timeline().instant().toEpochMilli();
            BootRecord boot = BootRecord.create(bootId, 1, node.hostBootId(), now - stood.toMillis())
                    .started(now)
                    .ready(now)
                    .marked(InstanceActor.ARRIVED, now);
            InstanceRecord record =
                    new InstanceRecord(assignment, true, Phase.MOVING, boot, RestartHistory.NONE, null, false);
            node.store().save(record);
            taken = true;
            start(record);
        } finally {
            if (!taken) {
                node.store().delete(id);
                clear(id);
            }
        }
    }

    /** Removes the remains of an incoming migration that failed or was interrupted by an agent restart. */
    public void clear(String instanceId) {
        node.host().driver(instanceId, null).destroy(instanceId);
        node.host().network().detach(instanceId);
        node.host().scratch().delete(instanceId);
        node.host().memory().release(instanceId);
        node.host().images().unpin(instanceId);
    }

    /** Returns whether a VM is paused here for a migration and may be running on another node. */
    public boolean isMoving(String instanceId) {
        return record(instanceId)
                .filter(record -> record.phase() == Phase.MOVING)
                .isPresent();
    }

    /** Ends a migration in favour of this node. The VM returns to its desired state here. */
    public void stay(String instanceId) throws InterruptedException {
        Running running = actors.get(instanceId);
        if (running != null) {
            running.actor().stay();
        }
    }

    /**
     * Ends a migration in favour of the other node. Returns false if the removal of the local VM could not be
     * confirmed.
     */
    public boolean leave(String instanceId) throws InterruptedException {
        Running running = actors.get(instanceId);
        return running == null || running.actor().leave();
    }

    /** Returns the ids of the VMs known to the drivers that have this volume attached. */
    public List<String> holders(String volumeId) {
        return node.host().drivers().list().stream()
                .filter(vm -> List.of(vm.labels()
                                .getOrDefault(VmProvisioner.VOLUMES_LABEL, "")
                                .split(" "))
                        .contains(volumeId))
                .map(VmState::id)
                .toList();
    }

    /** Returns the usage of a running instance as the host measures it. */
    public Optional<VmStats> stats(String instanceId) {
        try {
            return record(instanceId)
                    .filter(known -> known.phase().isRunning())
                    .map(known -> node.host()
                            .driver(instanceId, known.desired().workload())
                            .stats(instanceId));
        } catch (RuntimeException e) {
            // The VM may have just been removed, which must not prevent a heartbeat.
            log.debug("could not read the usage of an instance instance={}", instanceId, e);
            return Optional.empty();
        }
    }

    /** Empties the CD-ROM drive of a VM that has started with an ISO. Idempotent. */
    public void eject(String instanceId) {
        record(instanceId)
                .filter(known -> known.phase().isRunning() || known.phase() == Phase.PAUSED)
                .map(known -> known.desired().workload())
                .filter(spec -> GuestSetup.of(spec).iso() != null)
                .ifPresent(spec -> {
                    try {
                        node.host().driver(instanceId, spec).eject(instanceId);
                        node.host().scratch().deleteIso(instanceId);
                    } catch (IOException | VmDriverException e) {
                        log.warn("could not eject the iso vm={}", instanceId, e);
                    }
                });
    }

    /** See {@link GuestAccess#attachedDisk}. */
    public Optional<GuestAccess.AttachedDisk> attachedDisk(String instanceId, String volumeId) {
        WorkloadSpec spec =
                record(instanceId).map(known -> known.desired().workload()).orElse(null);
        Optional<GuestChannel> channel = execChannel(instanceId);
        if (spec == null || channel.isEmpty()) {
            return Optional.empty();
        }
        return spec.mounts().stream()
                .filter(mount -> mount.volumeId().equals(volumeId))
                .findFirst()
                .map(mount -> new GuestAccess.AttachedDisk(
                        node.host().driver(instanceId, spec),
                        channel.get(),
                        VmProvisioner.diskIndex(spec, mount),
                        mount.readOnly()));
    }

    /** See {@link GuestAccess#guestsOf}. */
    public Map<WorkloadSpec, GuestChannel> guestsOf(String envId) {
        Map<WorkloadSpec, GuestChannel> guests = new HashMap<>();
        for (Running running : actors.values()) {
            WorkloadSpec spec = running.actor().record().desired().workload();
            if (spec != null && spec.envId().equals(envId)) {
                running.actor().channel().ifPresent(channel -> guests.put(spec, channel));
            }
        }
        return guests;
    }

    /** See {@link VmDriver#hostVolumes}. */
    public Optional<HostVolumes> hostVolumes(String instanceId) {
        return node.host().driver(instanceId, null).hostVolumes();
    }

    /** Returns the open channel of an instance in any phase. */
    public Optional<GuestChannel> anyChannel(String instanceId) {
        return Optional.ofNullable(actors.get(instanceId))
                .flatMap(running -> running.actor().channel());
    }

    /** Stops the actors and waits for them. The VMs keep running. */
    public void close() throws InterruptedException {
        actors.values().forEach(running -> running.actor().close());
        for (Running running : actors.values()) {
            running.thread().join(Duration.ofSeconds(20));
        }
    }

    private void start(InstanceRecord record) {
        InstanceActor actor = new InstanceActor(node, record);
        Thread thread = supervisor.start(
                "instance/" + record.id(),
                () -> {
                    actor.run();
                    if (actor.isRemoved()) {
                        actors.remove(record.id());
                    }
                },
                actor::giveUp);
        actors.put(record.id(), new Running(actor, thread));
        if (actor.isRemoved()) {
            // The actor finished before it was added to the map.
            actors.remove(record.id());
        }
    }

    private void reportUnknownStopped(Assignment assignment) {
        report(new InstanceRecord(assignment, true, Phase.STOPPED, null, RestartHistory.NONE, null, false));
    }

    private void report(InstanceRecord record) {
        node.outbox()
                .report(
                        new InstanceReport(
                                record.id(),
                                ReportedStatus.of(record),
                                node.timeline().wallTime(),
                                Map.of()),
                        () -> {});
    }
}
