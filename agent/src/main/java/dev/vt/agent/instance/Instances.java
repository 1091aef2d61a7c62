package dev.vt.agent.instance;

import dev.vt.agent.actor.Supervisor;
import dev.vt.agent.instance.Outcome.PlatformFailure;
import dev.vt.agent.state.StateFiles;
import dev.vt.agent.volume.Guests;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.Migration;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmState;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.GuestMetrics;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The instances this node knows, one actor each. Desires come from the planner's thread; anybody may look. */
public final class Instances {
    private static final Logger log = LoggerFactory.getLogger(Instances.class);

    private final NodeServices node;
    private final Supervisor supervisor;
    private final Map<String, Running> actors = new ConcurrentHashMap<>();
    /** Their files could not be read, and no plan has said a word about them since (RT9). */
    private final Set<String> unreadable = ConcurrentHashMap.newKeySet();

    private record Running(InstanceActor actor, Thread thread) {}

    /**
     * One instance, to look at.
     *
     * @param specHash empty for an assignment that could not be read
     */
    public record View(
            String instanceId, Phase phase, String bootId, String specHash, Optional<GuestMetrics> metrics) {}

    public Instances(NodeServices node, Supervisor supervisor) {
        this.node = node;
        this.supervisor = supervisor;
    }

    /**
     * Starts the actors of all object files. The driver must have adopted its VMs before (RT10).
     *
     * @return ids of instances whose file cannot be read: their VMs are left alone
     */
    public List<String> load() {
        StateFiles.Found<InstanceRecord> found = node.store().load();
        found.records().forEach(this::start);
        unreadable.addAll(found.unreadable());
        return found.unreadable();
    }

    /**
     * What the plan wants of an instance; a known one never changes its workload (RT8).
     *
     * @return false if it was refused for that, and the running VM left alone
     */
    public boolean desire(Assignment assignment) {
        Running known = actors.get(assignment.instanceId());
        if (known == null) {
            if (assignment.workload() == null) {
                if (unreadable.contains(assignment.instanceId()) && !endUnreadable(assignment.instanceId())) {
                    return true;
                }
                log.info("nothing known of a stopping instance instance={}", assignment.instanceId());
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
        if (before != null && wanted != null && !before.specHash().equals(wanted.specHash())) {
            log.error("assignment refused, spec changed instance={}", assignment.instanceId());
            return false;
        }
        Assignment complete = wanted != null
                ? assignment
                : new Assignment(
                        assignment.instanceId(),
                        assignment.generation(),
                        assignment.desiredState(),
                        assignment.drainGraceS(),
                        before);
        known.actor().desire(complete);
        return true;
    }

    /** An assignment that lacks something: failed, unless the instance is known (RT7). */
    public void refuse(String instanceId, long generation) {
        if (actors.containsKey(instanceId)) {
            return;
        }
        PlatformFailure failure = new PlatformFailure("driver_start_failed", "spec_invalid");
        History history = History.NONE.ended(failure);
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

    /** Whether it is gone. Nobody can say what it was, and no plan wants it to run. */
    private boolean endUnreadable(String id) {
        try {
            node.driver(id, null).destroy(id);
        } catch (VmDriverException e) {
            log.error("vm without a readable file could not be removed, the next plan tries again instance={}", id, e);
            return false;
        }
        log.warn("vm without a readable file removed instance={}", id);
        node.volumes().release(id);
        node.network().detach(id);
        node.scratch().delete(id);
        node.store().delete(id);
        unreadable.remove(id);
        return true;
    }

    /** Instances that are there, perhaps, and of which nothing is known. */
    public Set<String> unreadable() {
        return new TreeSet<>(unreadable);
    }

    /** Instances the plan does not name are drained and stopped (RT5); at once, if nothing else is known of them (RT10). */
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
     * Ends what is known of an instance that has stopped or failed, so that another may begin with its id; returns when it is gone.
     *
     * @throws IllegalStateException if it is not gone in time
     */
    public void forget(String instanceId, Duration limit) throws InterruptedException {
        Running running = actors.get(instanceId);
        if (running == null) {
            return;
        }
        running.actor().absent();
        if (!running.thread().join(limit)) {
            throw new IllegalStateException("the last run did not end: " + instanceId);
        }
    }

    /** What was last told of one; empty if it is not known. */
    public Optional<ReportedStatus> status(String instanceId) {
        return record(instanceId).map(ReportedStatus::of);
    }

    /** Ids of instances whose workload runs. */
    public Set<String> running() {
        return actors.values().stream()
                .map(running -> running.actor().record())
                .filter(record -> record.phase().isRunning() || record.phase() == Phase.BOOTING)
                .map(InstanceRecord::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public Set<String> ids() {
        return new TreeSet<>(actors.keySet());
    }

    /** Secret versions that instances of this node use; one that has stopped never does again. */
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
            Boot boot = record.boot();
            WorkloadSpec spec = record.desired().workload();
            views.add(new View(
                    record.id(),
                    record.phase(),
                    boot == null ? "" : boot.bootId(),
                    spec == null ? "" : spec.specHash(),
                    running.actor().metrics()));
        }
        return views;
    }

    /** The newest state of one. */
    Optional<InstanceRecord> record(String instanceId) {
        return Optional.ofNullable(actors.get(instanceId))
                .map(running -> running.actor().record());
    }

    /** The channel of an instance whose workload runs: for exec. */
    public Optional<GuestChannel> execChannel(String instanceId) {
        return Optional.ofNullable(actors.get(instanceId))
                .filter(running -> running.actor().record().phase().isRunning())
                .flatMap(running -> running.actor().channel());
    }

    /**
     * Holds an instance's VM still, for a copy of its disks.
     *
     * @param limit after which it goes on; it also goes on when it shall stop
     * @return ends it, saying whether it stood still until then; empty if there is no VM that runs
     */
    public Optional<Guests.Pause> pause(String instanceId, Duration limit) throws InterruptedException {
        Running running = actors.get(instanceId);
        if (running == null) {
            return Optional.empty();
        }
        InstanceActor actor = running.actor();
        return actor.pause(node.timeline().instant().plus(limit)).map(held -> () -> actor.resume(held));
    }

    /**
     * Sends a VM that runs to another node. When this returns it stands still on both, until {@link #stay} or {@link #leave}.
     *
     * @throws VmDriverException it runs on here
     * @throws IllegalStateException it is not certain that it stands still: it must not go on there
     */
    public Migration send(String instanceId, ByteChannelPair peer) throws InterruptedException {
        Running running = actors.get(instanceId);
        if (running == null) {
            throw new VmDriverException(VmDriverException.Kind.TRANSIENT, "migration", "there is no such VM", null);
        }
        WorkloadSpec spec = running.actor().record().desired().workload();
        Migration migration = node.driver(instanceId, spec).migrateTo(instanceId, peer);
        if (!running.actor().part()) {
            throw new IllegalStateException("a VM that was sent may go on here: " + instanceId);
        }
        return migration;
    }

    /** Waits until the other node has given up a VM, and says for how long it stood still; throws if it has not. */
    @FunctionalInterface
    public interface Release {
        Duration await() throws IOException, InterruptedException;
    }

    /**
     * Takes what {@link #send} sends. When this returns it stands still here, too.
     *
     * @param bootId of the guest, which does not notice
     * @throws VmDriverException nothing of it is here
     */
    public void receive(Assignment assignment, String bootId, ByteChannelPair peer, Release release)
            throws IOException, InterruptedException {
        String id = assignment.instanceId();
        WorkloadSpec spec = Objects.requireNonNull(assignment.workload());
        VmDriver driver = node.driver(id, spec);
        boolean taken = false;
        try {
            driver.migrateFrom(new InstanceMachine(node, spec, driver, bootId).toArrive(), peer);
            Duration stood = release.await();
            long now = node.timeline().instant().toEpochMilli();
            Boot boot = Boot.begun(bootId, 1, node.hostBootId(), now - stood.toMillis())
                    .started(now)
                    .ready(now)
                    .marked(InstanceActor.ARRIVED, now);
            InstanceRecord record = new InstanceRecord(assignment, true, Phase.MOVING, boot, History.NONE, null, false);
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

    /** Removes what is on this node of a VM that has no run: a move to here that failed, or that its agent did not outlive. */
    public void clear(String instanceId) {
        node.driver(instanceId, null).destroy(instanceId);
        node.network().detach(instanceId);
        node.memory().release(instanceId);
        node.images().unpin(instanceId);
    }

    /** Whether a VM stands still here and perhaps runs on another node. */
    public boolean isMoving(String instanceId) {
        return record(instanceId)
                .filter(record -> record.phase() == Phase.MOVING)
                .isPresent();
    }

    /** It is here that a VM goes on, as it shall. */
    public void stay(String instanceId) throws InterruptedException {
        Running running = actors.get(instanceId);
        if (running != null) {
            running.actor().stay();
        }
    }

    /** Another node has it. False if it is not proven gone. */
    public boolean leave(String instanceId) throws InterruptedException {
        Running running = actors.get(instanceId);
        return running == null || running.actor().leave();
    }

    /** Whose VMs, of those that the driver knows, were given a volume. */
    public List<String> holders(String volumeId) {
        return node.drivers().list().stream()
                .filter(vm -> List.of(vm.labels()
                                .getOrDefault(InstanceMachine.VOLUMES_LABEL, "")
                                .split(" "))
                        .contains(volumeId))
                .map(VmState::id)
                .toList();
    }

    /** The channel of an instance in whatever phase. */
    public Optional<GuestChannel> anyChannel(String instanceId) {
        return Optional.ofNullable(actors.get(instanceId))
                .flatMap(running -> running.actor().channel());
    }

    /** Ends the actors, not the VMs (RT2); returns when all have let go. */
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
                    if (actor.isForgotten()) {
                        actors.remove(record.id());
                    }
                },
                actor::giveUp);
        actors.put(record.id(), new Running(actor, thread));
        if (actor.isForgotten()) {
            // It was over before it was in the map.
            actors.remove(record.id());
        }
    }

    private void reportUnknownStopped(Assignment assignment) {
        report(new InstanceRecord(assignment, true, Phase.STOPPED, null, History.NONE, null, false));
    }

    private void report(InstanceRecord record) {
        node.outbox()
                .report(
                        new InstanceReport(
                                record.id(),
                                ReportedStatus.of(record),
                                node.timeline().instant(),
                                Map.of()),
                        () -> {});
    }
}
