package dev.vt.agent.volume;

import dev.vt.agent.actor.Mailbox;
import dev.vt.agent.boot.BootJob;
import dev.vt.agent.diskjob.JobResult;
import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.PoolException;
import dev.vt.agent.pool.StagedDevice;
import dev.vt.agent.pool.ToolException;
import dev.vt.agent.state.StateFiles;
import dev.vt.agent.volume.VolumeRecord.Status;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.PlannedVolume.Desired;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.runtime.HostVolumes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the lifecycle of one volume on its own virtual thread. It compares desired and actual state and takes one step
 * at a time; when no step is possible, it waits for a message or a job's deadline.
 */
final class VolumeActor {
    private static final Logger log = LoggerFactory.getLogger(VolumeActor.class);
    private static final int MAILBOX = 8;
    private static final Duration FIRST_RETRY = Duration.ofSeconds(2);
    private static final Duration MAX_RETRY = Duration.ofMinutes(5);

    /** Set by the thread of an upload. No instance gets the volume meanwhile. */
    final AtomicBoolean uploading = new AtomicBoolean();

    private final VolumeServices node;
    private final Mailbox<VolumeMessage> mailbox;
    private final AtomicReference<VolumeRecord> record;
    private final VolumeJobs jobs;
    private final VolumeConversion conversion;
    private final VolumeGrowth growth;
    private boolean named = true;
    private boolean everDesired;
    /**
     * When to retry a failed create, lookup or delete; {@link Instant#MAX} if none has failed. A new plan retries
     * immediately.
     */
    private Instant retryAt = Instant.MAX;

    private Duration retryDelay = FIRST_RETRY;

    private volatile boolean finished;

    VolumeActor(VolumeServices node, JobLimits limits, VolumeRecord initial, List<JobRecord> known) {
        this.node = node;
        this.mailbox = new Mailbox<>(MAILBOX, node.timeline());
        this.record = new AtomicReference<>(initial);
        this.jobs = new VolumeJobs(node, limits, known, new JobListener());
        this.growth = new VolumeGrowth(node);
        this.conversion = new VolumeConversion(
                node, limits.conversions(), end -> mailbox.putUninterruptibly(new VolumeMessage.ConversionEnded(end)));
    }

    /** Sets the desired state, replacing older ones in the mailbox. Never blocks. */
    void desire(PlannedVolume volume, List<VolumeJob> wanted) {
        mailbox.replace(VolumeMessage.Desire.class::isInstance, new VolumeMessage.Desire(volume, wanted));
    }

    void unnamed() {
        mailbox.replace(VolumeMessage.Unnamed.class::isInstance, new VolumeMessage.Unnamed());
    }

    /** Blocks while the mailbox is full. Returns false if the message cannot be delivered. */
    boolean deliver(VolumeMessage message) {
        return mailbox.send(message);
    }

    /** Returns the current state. Any thread may call. */
    VolumeRecord record() {
        return Objects.requireNonNull(record.get());
    }

    boolean isRemoved() {
        return finished;
    }

    void close() {
        mailbox.close();
    }

    /** Puts the volume in the error state after the actor failed too often. It can no longer be attached. */
    void giveUp() {
        save(record().withError("driver_error", "agent_internal"));
    }

    void run() throws InterruptedException {
        if (mailbox.isClosed()) {
            return; // closed before the supervisor could restart it
        }
        try {
            resume();
            while (!finished) {
                while (advance() || grow()) {
                    // Each step may make another one possible.
                }
                if (finished) {
                    return;
                }
                Optional<VolumeMessage> message = mailbox.take(deadline());
                if (message.isPresent()) {
                    try {
                        handle(message.get());
                    } catch (StateFiles.StateException e) {
                        // The message is not sent again, so retry it once the disk recovers.
                        mailbox.putBack(message.get());
                        throw e;
                    }
                } else if (mailbox.isFinished()) {
                    return;
                }
            }
        } finally {
            jobs.shutDown();
            conversion.shutDown();
        }
    }

    private void resume() {
        if (record().reason().equals(BootJob.CONVERTING) && conversion.running().isEmpty()) {
            persist(record().withReason("", "")); // the previous agent process was interrupted
        }
        VolumeRecord known = record();
        if (known.status() != Status.CREATING && known.status() != Status.DELETING && !known.acknowledged()) {
            send(known);
        }
        Optional<Pool> pool = node.pool(known.planned().pool());
        pool.ifPresent(jobs::resume);
    }

    private Instant deadline() {
        return Collections.min(List.of(retryAt, jobs.deadline(), growth.deadline()));
    }

    private boolean mayTry() {
        return retryAt.equals(Instant.MAX);
    }

    private void tryLater() {
        retryAt = node.timeline().instant().plus(retryDelay);
        Duration next = retryDelay.multipliedBy(2);
        retryDelay = next.compareTo(MAX_RETRY) < 0 ? next : MAX_RETRY;
    }

    private void resetBackoff() {
        retryAt = Instant.MAX;
        retryDelay = FIRST_RETRY;
    }

    private boolean advance() {
        Instant now = node.timeline().instant();
        jobs.cancelOverdue(now);
        if (!now.isBefore(retryAt)) {
            retryAt = Instant.MAX;
        }
        VolumeRecord known = record();
        Optional<Pool> found = node.pool(known.planned().pool());
        if (found.isEmpty()) {
            return becomeError("not_on_node", "no such pool");
        }
        Pool pool = found.get();
        if (known.planned().desired() == Desired.DELETED) {
            return advanceDeleting(pool);
        }
        boolean there = pool.device(known.id()).isPresent();
        if (!there && known.planned().desired() == Desired.CREATE && !known.hasExisted() && mayTry()) {
            return create(pool);
        }
        if (!known.hasExisted() && known.planned().desired() == Desired.PRESENT && !(there && matchesPlan(pool))) {
            if (mayTry()) {
                // The device may still be being copied to this node.
                tryLater();
            }
            return there
                    ? becomeError("fs_mismatch", "the device on this node belongs to another volume or is truncated")
                    : becomeError("not_on_node", "");
        }
        if (!there
                && (known.planned().desired() == Desired.PRESENT
                        || known.planned().desired() == Desired.CREATE && known.hasExisted())) {
            return becomeError("not_on_node", "");
        }
        if (there
                && !jobs.isFilling()
                && (known.status() == Status.CREATING
                        || known.status() == Status.ERROR
                        || known.status() == Status.DELETED)) {
            save(known.withStatus(known.holder() == null ? Status.AVAILABLE : Status.IN_USE, pool.size(known.id())));
            return true;
        }
        // A snapshot would read the device while the conversion replaces it.
        return conversion.running().isEmpty() && jobs.begin(pool, this::record);
    }

    /** Waits for a running snapshot, whose copy has the size that the device had when it started. */
    private boolean grow() throws InterruptedException {
        VolumeRecord known = record();
        Optional<Path> device = node.pool(known.planned().pool())
                .filter(pool -> !jobs.isTakingSnapshot())
                .flatMap(pool -> pool.device(known.id()));
        Optional<VolumeRecord> next = growth.advance(known, device);
        next.ifPresent(this::save);
        return next.isPresent();
    }

    /** Verifies the UUID and size of a device that was copied to this node, before it can be attached. */
    private boolean matchesPlan(Pool pool) {
        String id = record().id();
        Path device = pool.device(id).orElseThrow();
        try {
            return Ext4Superblock.hasUuid(device, record().planned().fsUuid())
                    && Ext4Superblock.isWhole(device, pool.size(id));
        } catch (IOException e) {
            log.warn("could not read device volume={}", id, e);
            return false;
        }
    }

    private boolean becomeError(String code, String why) {
        VolumeRecord known = record();
        if (known.status() == Status.ERROR
                && known.reason().equals(code)
                && known.detail().equals(why)) {
            return false;
        }
        log.error("volume cannot be used volume={} reason={} detail={}", known.id(), code, why);
        save(known.withError(code, why));
        return true;
    }

    private boolean create(Pool pool) {
        VolumeRecord known = record();
        PlannedVolume wanted = known.planned();
        try (StagedDevice staged = pool.stage(known.id(), wanted.sizeBytes())) {
            node.tools().makeExt4(staged.path(), wanted.fsUuid());
            HostOrigin origin = HostOrigin.of(staged.path()).orElse(null);
            staged.commit();
            log.info("volume created volume={} pool={} size_bytes={}", known.id(), pool.name(), wanted.sizeBytes());
            save(known.withHostOrigin(origin).withStatus(Status.AVAILABLE, wanted.sizeBytes()));
            return true;
        } catch (PoolException e) {
            log.warn("could not create volume volume={}", known.id(), e);
            tryLater();
            return becomeError(e.problem().code(), "");
        } catch (ToolException e) {
            log.warn("could not create volume volume={}", known.id(), e);
            tryLater();
            return becomeError("driver_error", "mkfs");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean advanceDeleting(Pool pool) {
        VolumeRecord known = record();
        if (known.status() == Status.DELETED) {
            if (!named && known.acknowledged()) {
                jobs.forgetAll();
                node.files().deleteVolume(known.id());
                finished = true;
            }
            return false;
        }
        if (known.holder() != null) {
            return false;
        }
        if (jobs.isBusy() || conversion.running().isPresent()) {
            jobs.dropAll();
            conversion.cancel();
            return false;
        }
        if (!mayTry()) {
            return false;
        }
        if (known.status() != Status.DELETING) {
            save(known.withStatus(Status.DELETING, known.sizeBytes()));
            return true;
        }
        try {
            pool.delete(known.id());
        } catch (PoolException e) {
            tryLater();
            return becomeError(e.problem().code(), "");
        }
        log.info("volume deleted volume={}", known.id());
        save(known.withStatus(Status.DELETED, 0));
        return true;
    }

    private void handle(VolumeMessage message) {
        switch (message) {
            case VolumeMessage.Desire desire -> onDesire(desire);
            case VolumeMessage.Attach attach -> onAttach(attach);
            case VolumeMessage.Holder holder -> onHolder(holder);
            case VolumeMessage.Fill fill -> onFill(fill);
            case VolumeMessage.JobEnded(String jobId, JobResult end) -> jobs.ended(jobId, end, record());
            case VolumeMessage.ConversionEnded(VolumeConversion.Ended end) -> {
                save(conversion.ended(end, record()));
                end.job().done().complete(null);
            }
            case VolumeMessage.Unnamed() -> {
                named = false;
                jobs.desire(List.of());
            }
            case VolumeMessage.StatusAcknowledged(Status status) -> {
                if (status == record().status()) {
                    persist(record().withAcknowledged());
                }
            }
            case VolumeMessage.JobAcknowledged(String jobId, JobResult end) -> jobs.acknowledged(jobId, end);
        }
    }

    private void onDesire(VolumeMessage.Desire desire) {
        VolumeRecord known = record();
        if (desire.volume().generation() < known.planned().generation()) {
            return;
        }
        boolean returned = !(named && everDesired)
                && desire.volume().generation() > known.planned().generation();
        everDesired = true;
        named = true;
        resetBackoff();
        if (returned && desire.volume().desired() == Desired.PRESENT && known.hasExisted()) {
            // An adoption resets the status on the servers, also if this machine already had the volume.
            save(known.withPlanned(desire.volume()).withReason(known.reason(), known.detail()));
        } else if (!desire.volume().equals(known.planned())) {
            persist(known.withPlanned(desire.volume()));
        }
        jobs.desire(desire.jobs());
        Optional<Pool> pool = node.pool(desire.volume().pool());
        pool.ifPresent(in -> jobs.freeSnapshots(in, desire.volume()));
    }

    private void onFill(VolumeMessage.Fill fill) {
        try {
            fill.answer().complete(fill(fill.device()));
        } catch (IOException | PoolException e) {
            fill.answer().completeExceptionally(e);
        }
    }

    private VolumeMessage.Fill.Found fill(@Nullable StagedDevice filled) throws IOException {
        VolumeRecord known = record();
        Pool pool = node.pool(known.planned().pool())
                .filter(found ->
                        found.device(known.id()).isPresent() && known.planned().desired() != Desired.DELETED)
                .orElseThrow(() -> new IOException("the node does not have this volume"));
        if (known.holder() != null
                || !Ext4Superblock.wasNeverMounted(pool.device(known.id()).orElseThrow())) {
            return VolumeMessage.Fill.Found.USED;
        }
        if (jobs.isTakingSnapshot() || jobs.isFilling() || conversion.running().isPresent()) {
            return VolumeMessage.Fill.Found.BUSY;
        }
        if (filled != null) {
            HostOrigin origin = HostOrigin.of(filled.path()).orElse(null);
            filled.commit();
            log.info("volume filled from an archive volume={}", known.id());
            save(known.withHostOrigin(origin).withStatus(known.status(), pool.size(known.id())));
        }
        return VolumeMessage.Fill.Found.BLANK;
    }

    private void onAttach(VolumeMessage.Attach attach) {
        try {
            attach.answer().complete(attach(attach.instanceId(), attach.mount(), attach.host()));
        } catch (AttachRefused e) {
            attach.answer().completeExceptionally(e);
        }
    }

    /**
     * Enforces three rules, independently of the servers: a volume has at most one holder, a missing device is never
     * replaced by an empty one, and the host mounts no device that a VM could have written.
     */
    private Path attach(String instanceId, WorkloadSpec.Mount mount, Optional<HostVolumes> host) throws AttachRefused {
        VolumeRecord known = record();
        Pool pool = node.pool(known.planned().pool()).orElseThrow(() -> new AttachRefused("not_on_node"));
        boolean ours =
                known.planned().desired() == Desired.PRESENT || known.planned().desired() == Desired.CREATE;
        if (!ours || pool.device(known.id()).isEmpty()) {
            throw new AttachRefused("not_on_node");
        }
        if (!known.planned().fsUuid().equals(mount.fsUuid()) || known.reason().equals("fs_mismatch")) {
            throw new AttachRefused("fs_mismatch");
        }
        String holder = known.holder();
        if (holder != null && !holder.equals(instanceId)
                || !List.of(instanceId).containsAll(node.guests().holders(known.id()))
                || uploading.get()
                || jobs.needsExclusiveAccess(pool)) {
            throw new AttachRefused("busy");
        }
        Optional<CompletableFuture<Void>> converting = conversion.running();
        if (converting.isPresent()) {
            if (host.isEmpty()) {
                conversion.cancel(); // a VM can use the original
            }
            throw AttachRefused.until(converting.get());
        }
        try {
            if (!pool.isFree(known.id())) {
                throw new AttachRefused("busy");
            }
            Path device = pool.device(known.id()).orElseThrow(() -> new AttachRefused("not_on_node"));
            if (host.isPresent()) {
                requireMountable(pool, device, host.get());
            }
            if (pool.size(known.id()) < known.planned().sizeBytes()) {
                pool.grow(known.id(), known.planned().sizeBytes());
                log.info(
                        "volume grown volume={} size_bytes={}",
                        known.id(),
                        known.planned().sizeBytes());
            }
            // The origin is cleared on disk before a VM gets the device, even read-only.
            save(known.withHostOrigin(host.isPresent() ? known.hostOrigin() : null)
                    .withHolder(instanceId)
                    .withStatus(Status.ATTACHING, pool.size(known.id())));
            return device;
        } catch (PoolException e) {
            log.warn("could not attach volume volume={} instance={}", known.id(), instanceId, e);
            throw new AttachRefused(e.problem() == PoolException.Problem.NOT_ON_NODE ? "not_on_node" : "busy");
        }
    }

    /** Starts a conversion unless the host may mount the device, and can give it its planned size. */
    private void requireMountable(Pool pool, Path device, HostVolumes host) throws AttachRefused {
        VolumeRecord known = record();
        if (HostOrigin.of(device).filter(known::isMountableByHost).isPresent()
                && (pool.size(known.id()) >= known.planned().sizeBytes() || host.growsWhenMounted())) {
            return;
        }
        Optional<String> failure = conversion.recentFailure(known.planned());
        if (failure.isPresent()) {
            throw AttachRefused.notConverted(failure.get());
        }
        if (jobs.isTakingSnapshot()) {
            throw new AttachRefused("busy");
        }
        save(conversion.begin(pool, host, known));
        throw AttachRefused.until(conversion.running().orElseThrow());
    }

    private void onHolder(VolumeMessage.Holder change) {
        VolumeRecord known = record();
        if (!known.isHeldBy(change.instanceId()) || known.status() == change.status()) {
            return;
        }
        VolumeRecord next = change.status() == Status.AVAILABLE ? released(known) : known;
        save(next.withStatus(change.status(), known.sizeBytes()));
    }

    /** Records the device as its container left it, so that any later change makes its origin unknown. */
    private VolumeRecord released(VolumeRecord known) {
        HostOrigin origin = node.pool(known.planned().pool())
                .flatMap(pool -> pool.device(known.id()))
                .flatMap(HostOrigin::of)
                .filter(known::isMountableByHost)
                .orElse(null);
        return known.withHostOrigin(origin).withHolder(null);
    }

    /** Persists the record and reports its status. */
    private void save(VolumeRecord next) {
        persist(next);
        log.info(
                "volume status volume={} status={} reason={}",
                next.id(),
                next.status().word(),
                next.reason());
        if (next.status() != Status.CREATING && next.status() != Status.DELETING) {
            send(next);
        }
    }

    private void persist(VolumeRecord next) {
        node.files().save(next);
        record.set(next);
    }

    private void send(VolumeRecord of) {
        Status status = of.status();
        node.outbox()
                .report(
                        new VolumeReport(
                                of.id(),
                                status.word(),
                                of.reason(),
                                of.detail(),
                                of.sizeBytes(),
                                node.timeline().wallTime()),
                        () -> deliver(new VolumeMessage.StatusAcknowledged(status)));
    }

    private final class JobListener implements VolumeJobs.Listener {
        @Override
        public void ended(String jobId, JobResult end) {
            mailbox.putUninterruptibly(new VolumeMessage.JobEnded(jobId, end));
        }

        @Override
        public void acknowledged(String jobId, JobResult end) {
            deliver(new VolumeMessage.JobAcknowledged(jobId, end));
        }
    }
}
