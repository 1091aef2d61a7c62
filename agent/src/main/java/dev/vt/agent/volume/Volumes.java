package dev.vt.agent.volume;

import dev.vt.agent.actor.Supervisor;
import dev.vt.agent.boot.BootException;
import dev.vt.agent.boot.BootResources;
import dev.vt.agent.pool.Pool;
import dev.vt.agent.volume.VolumeRecord.Status;
import dev.vt.api.node.NodeHoldings;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.runtime.HostVolumes;
import dev.vt.runtime.channel.GuestChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The volumes on this node, each with its own actor. The plan's thread sets desired state, and instances attach volumes
 * from their own threads. Any thread may read.
 */
public final class Volumes implements BootResources.Volumes {
    private static final Logger log = LoggerFactory.getLogger(Volumes.class);
    /** Long enough for the actor to finish creating the device first. */
    private static final Duration ATTACH_LIMIT = Duration.ofMinutes(2);

    private final VolumeServices node;
    private final Supervisor supervisor;
    private final JobLimits limits = JobLimits.standard();
    private final Map<String, Running> actors = new ConcurrentHashMap<>();

    private record Running(VolumeActor actor, Thread thread) {}

    public Volumes(VolumeServices node, Supervisor supervisor) {
        this.node = node;
        this.supervisor = supervisor;
    }

    /** Deletes leftover staged devices and starts an actor for each state file. */
    public void load() {
        node.pools().values().forEach(Pool::removeStaged);
        Map<String, List<JobRecord>> jobs = node.files().loadJobs().stream()
                .collect(Collectors.groupingBy(record -> record.job().volumeId()));
        for (VolumeRecord record : node.files().loadVolumes(this::isHere)) {
            List<JobRecord> own = jobs.remove(record.id());
            start(record, own == null ? List.of() : own);
        }
        jobs.values().stream().flatMap(List::stream).forEach(orphan -> {
            log.warn("removing job of an unknown volume job={}", orphan.id());
            node.files().deleteJob(orphan.id());
        });
    }

    private boolean isHere(String volumeId) {
        return node.pools().values().stream()
                .anyMatch(pool -> pool.device(volumeId).isPresent());
    }

    /** Sets the desired state of the volumes. Called before the plan's instances are updated. */
    public void desire(List<PlannedVolume> planned, List<VolumeJob> jobs) {
        Map<String, List<VolumeJob>> byVolume = jobs.stream().collect(Collectors.groupingBy(VolumeJob::volumeId));
        for (PlannedVolume volume : planned) {
            Running known = actors.get(volume.volumeId());
            VolumeActor actor = known != null ? known.actor() : begin(volume);
            actor.desire(volume, byVolume.getOrDefault(volume.volumeId(), List.of()));
        }
        Set<String> named = planned.stream().map(PlannedVolume::volumeId).collect(Collectors.toSet());
        actors.forEach((id, running) -> {
            if (!named.contains(id)) {
                running.actor().unnamed();
            }
        });
    }

    /**
     * Starts the actor of a volume without a record. If its state file was lost, an instance may already be using it.
     */
    private VolumeActor begin(PlannedVolume volume) {
        String holder =
                node.guests().holders(volume.volumeId()).stream().findFirst().orElse(null);
        VolumeActor actor = start(VolumeRecord.fresh(volume).withHolder(holder), List.of());
        if (holder != null && node.guests().holders(volume.volumeId()).isEmpty()) {
            // The VM exited before the actor existed to be notified.
            actor.deliver(new VolumeMessage.Holder(holder, Status.AVAILABLE));
        }
        return actor;
    }

    @Override
    public List<Path> attach(
            String instanceId, List<WorkloadSpec.Mount> mounts, Optional<HostVolumes> host, Runnable converting)
            throws InterruptedException {
        List<Path> devices = new ArrayList<>();
        for (WorkloadSpec.Mount mount : mounts) {
            devices.add(attachConverted(instanceId, mount, host, converting));
        }
        return devices;
    }

    private Path attachConverted(
            String instanceId, WorkloadSpec.Mount mount, Optional<HostVolumes> host, Runnable converting)
            throws InterruptedException {
        try {
            return attach(instanceId, mount, host);
        } catch (AttachRefused refused) {
            CompletableFuture<Void> conversion = refused.conversion().orElseThrow(refused::toBootException);
            converting.run();
            try {
                conversion.get(ConversionJob.LIMIT.toSeconds(), TimeUnit.SECONDS);
                return attach(instanceId, mount, host);
            } catch (AttachRefused again) {
                throw again.toBootException();
            } catch (ExecutionException | TimeoutException e) {
                throw new BootException("volume_attach_failed", "busy", e);
            }
        }
    }

    private Path attach(String instanceId, WorkloadSpec.Mount mount, Optional<HostVolumes> host)
            throws AttachRefused, InterruptedException {
        Running running = actors.get(mount.volumeId());
        if (running == null) {
            throw new BootException("volume_attach_failed", "not_on_node", null);
        }
        CompletableFuture<Path> answer = new CompletableFuture<>();
        if (!running.actor().deliver(new VolumeMessage.Attach(instanceId, mount, host, answer))) {
            throw new BootException("volume_attach_failed", "busy", null);
        }
        try {
            return answer.get(ATTACH_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof AttachRefused refused ? refused : new AttachRefused("busy");
        } catch (TimeoutException e) {
            release(running, instanceId);
            throw new BootException("volume_attach_failed", "busy", e);
        } catch (InterruptedException e) {
            release(running, instanceId);
            throw e;
        }
    }

    /** Releases an abandoned attachment, which the actor may still complete. */
    private static void release(Running running, String instanceId) {
        running.actor().deliver(new VolumeMessage.Holder(instanceId, Status.AVAILABLE));
    }

    @Override
    public Map<WorkloadSpec, GuestChannel> guestsOf(String envId) {
        return node.guests().guestsOf(envId);
    }

    @Override
    public void started(String instanceId) {
        notifyHeldVolumes(instanceId, Status.IN_USE);
    }

    @Override
    public void stopping(String instanceId) {
        notifyHeldVolumes(instanceId, Status.DETACHING);
    }

    @Override
    public void release(String instanceId) {
        notifyHeldVolumes(instanceId, Status.AVAILABLE);
    }

    private void notifyHeldVolumes(String instanceId, Status status) {
        for (Running running : actors.values()) {
            if (running.actor().record().isHeldBy(instanceId)) {
                running.actor().deliver(new VolumeMessage.Holder(instanceId, status));
            }
        }
    }

    /** Releases the volumes held by any other instance. Called at start-up, once all VMs are known. */
    public void releaseExcept(Set<String> instanceIds) {
        for (Running running : actors.values()) {
            String holder = running.actor().record().holder();
            if (holder != null && !instanceIds.contains(holder)) {
                log.warn(
                        "releasing volume of an instance that no longer exists volume={} instance={}",
                        running.actor().record().id(),
                        holder);
                running.actor().deliver(new VolumeMessage.Holder(holder, Status.AVAILABLE));
            }
        }
    }

    /** Returns the volumes that exist and are not being deleted. */
    public List<NodeHoldings.HeldVolume> held() {
        return actors.values().stream()
                .map(running -> running.actor().record())
                .filter(record -> record.hasExisted() && record.planned().desired() != PlannedVolume.Desired.DELETED)
                .map(record -> new NodeHoldings.HeldVolume(
                        record.planned(), record.status().word(), record.reason()))
                .toList();
    }

    Optional<VolumeActor> actor(String volumeId) {
        return Optional.ofNullable(actors.get(volumeId)).map(Running::actor);
    }

    VolumeServices services() {
        return node;
    }

    /** Returns the pools, sorted by name. */
    public List<Pool> pools() {
        return node.pools().values().stream()
                .sorted(Comparator.comparing(Pool::name))
                .toList();
    }

    /** Stops the actors and cancels their jobs. VMs keep their disks. */
    public void close() throws InterruptedException {
        actors.values().forEach(running -> running.actor().close());
        for (Running running : actors.values()) {
            running.thread().join(Duration.ofSeconds(20));
        }
    }

    private VolumeActor start(VolumeRecord record, List<JobRecord> jobs) {
        VolumeActor actor = new VolumeActor(node, limits, record, jobs);
        Thread thread = supervisor.start(
                "volume/" + record.id(),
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
        return actor;
    }
}
