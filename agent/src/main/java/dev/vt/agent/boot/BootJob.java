package dev.vt.agent.boot;

import dev.vt.agent.boot.BootOutcome.PlatformFailure;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.images.rootfs.RootFilesystem;
import dev.vt.runtime.BaseSnapshot;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.GuestConfig;
import dev.vt.runtime.channel.GuestEvents;
import dev.vt.runtime.channel.RestoredIdentity;
import dev.vt.runtime.channel.SecretsUnavailableException;
import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.HostException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Boots a VM and configures its guest, or reopens the channel to a running guest, on its own virtual thread. Ends with
 * exactly one call of {@link Listener#booted} or {@link Listener#failed}. It never cleans up; the instance's actor does
 * that after the job has ended.
 */
public final class BootJob {
    /** The mark, and the instance's reason code, while the boot waits for the conversion of a volume. */
    public static final String CONVERTING = "volume_converting";

    private static final Logger log = LoggerFactory.getLogger(BootJob.class);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    /** The details of {@code driver_start_failed} that a faulty kernel bundle can cause. */
    private static final Set<String> BUNDLE_FAILURES =
            Set.of("kernel_bundle", "api", "handshake", "hello_timeout", "guest_exited", "init_protocol");
    /**
     * Boots of smaller guests do not count for a bundle. They may be too small for any kernel, and a tenant must not be
     * able to trigger a rollback of the cluster's kernel.
     */
    private static final long MIN_COUNTED_MEMORY = 128L << 20;

    /** The details of a lost channel whose other end, the VMM, has closed it. */
    private static final Set<String> TRANSPORT_ENDED = Set.of("end_of_stream", "read", "write");

    private final BootResources host;
    private final WorkloadSpec spec;
    private final VmDriver driver;
    private final VmProvisioner machine;
    private final String bootId;
    private final BootDeadlines deadlines;
    private final boolean reopen;
    private final Listener listener;
    private final AtomicBoolean cancelled = new AtomicBoolean();
    private volatile boolean channelLost;
    private @Nullable Thread thread;

    /** Receives the job's progress and result, on the job's thread. */
    public interface Listener {
        /** Called when a boot phase completes. */
        void reached(BootJob job, String mark);

        void booted(BootJob job, GuestChannel channel);

        void failed(BootJob job, BootOutcome outcome);

        /** Returns the receiver of the guest channel's events. Called before the channel is opened. */
        GuestEvents events(BootJob job);
    }

    public BootJob(
            BootResources host,
            WorkloadSpec spec,
            String bootId,
            BootDeadlines deadlines,
            boolean reopen,
            Listener listener) {
        this.host = host;
        this.spec = spec;
        this.driver = host.driver(spec.instanceId(), spec);
        this.machine = new VmProvisioner(host, spec, driver, bootId);
        this.bootId = bootId;
        this.deadlines = deadlines;
        this.reopen = reopen;
        this.listener = listener;
    }

    public void start() {
        thread = Thread.ofVirtual()
                .name((reopen ? "reopen/" : "boot/") + spec.instanceId())
                .start(this::run);
    }

    /** Interrupts the job. It still reports a result to its listener. */
    public void cancel() {
        cancelled.set(true);
        Thread running = thread;
        if (running != null) {
            running.interrupt();
        }
    }

    /** Waits a few seconds for a cancelled job to exit. */
    public void awaitEnd() {
        Thread running = thread;
        if (running != null) {
            try {
                running.join(SHUTDOWN_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    public boolean isCancelled() {
        return cancelled.get();
    }

    /**
     * Records that the channel opened by this job was lost. The owner may learn of the loss before it receives the
     * channel.
     */
    public void markChannelLost() {
        channelLost = true;
    }

    public boolean isChannelLost() {
        return channelLost;
    }

    public String bootId() {
        return bootId;
    }

    private void run() {
        try {
            GuestChannel channel = reopen ? reopen() : boot();
            count(false);
            listener.booted(this, channel);
        } catch (BootException e) {
            fail(e.outcome(), e);
        } catch (VmDriverException e) {
            fail(
                    switch (e.detail()) {
                        case "disk_busy" -> new PlatformFailure("volume_attach_failed", "busy");
                        case "fs_mismatch", "mount_failed" -> new PlatformFailure("volume_attach_failed", e.detail());
                        default -> new PlatformFailure("driver_start_failed", e.detail());
                    },
                    e);
        } catch (ChannelException e) {
            fail(new PlatformFailure("driver_start_failed", detail(e)), e);
        } catch (SecretsUnavailableException e) {
            fail(new PlatformFailure("secrets_injection_failed", e.detail()), e);
        } catch (IOException | HostException e) {
            fail(new PlatformFailure("driver_start_failed", "device"), e);
        } catch (InterruptedException e) {
            fail(new PlatformFailure("driver_start_failed", "cancelled"), e);
        } catch (RuntimeException | Error e) {
            log.error("boot job failed instance={} boot={}", spec.instanceId(), bootId, e);
            listener.failed(this, new PlatformFailure("driver_start_failed", "agent_internal"));
        }
    }

    private void fail(BootOutcome outcome, Exception cause) {
        if (!cancelled.get() && !outcome.detail().equals(VolumeSharing.WAITING)) {
            log.warn(
                    "boot failed instance={} boot={} reason={} detail={}",
                    spec.instanceId(),
                    bootId,
                    outcome.reason(),
                    outcome.detail(),
                    cause);
            if (BUNDLE_FAILURES.contains(outcome.detail())) {
                count(true);
            }
        }
        listener.failed(this, outcome);
    }

    private void count(boolean failed) {
        if (!reopen && spec.resources().memoryBytes() >= MIN_COUNTED_MEMORY) {
            machine.chosenBundle().ifPresent(bundle -> host.kernels().booted(bundle, failed));
        }
    }

    private GuestChannel boot() throws IOException, InterruptedException, SecretsUnavailableException {
        String id = spec.instanceId();
        WorkloadSpec.Boot wanted = spec.boot();
        if (wanted != null && wanted.driver() != null && !wanted.driver().equals(driver.name())) {
            throw new BootException("driver_start_failed", "device", null); // this node no longer offers the driver
        }
        WorkloadSpec.Secrets secrets = spec.secrets();
        if (secrets != null && secrets.required() && secrets.versionId() == null) {
            throw new BootException("secrets_missing", "no_version", null);
        }
        host.gate().admit(id);
        if (machine.firmware().isPresent()) {
            VmSpec vm = machine.withFirmware();
            reached("devices");
            driver.create(vm);
            host.gate().admit(id);
            driver.start(id);
            reached("vmm");
            return new FirmwareGuest(driver, id, bootId, listener.events(this));
        }
        RootFilesystem root = machine.root(spec.image());
        reached("image");
        GuestConfig config = machine.guestConfig(root);
        if (secrets != null && secrets.versionId() != null) {
            host.secrets().prepare(id, secrets.versionId());
        }
        reached("rootfs");
        machine.takeMemory();
        List<VmSpec.Disk> disks = machine.disks(root, attachVolumes());
        Optional<StandbyVms.Standby> standby = standby();
        Optional<GuestChannel> taken =
                standby.isPresent() ? fromStandby(standby.get(), disks, config) : Optional.empty();
        if (taken.isPresent()) {
            return taken.get();
        }
        List<VmSpec.Nic> nics = machine.nics();
        reached("devices");
        VmSpec vm = machine.vmSpec(disks, nics);
        Optional<BaseSnapshot> snapshot = wantsSnapshot() ? host.snapshots().find(driver, vm) : Optional.empty();
        Optional<GuestChannel> restored =
                snapshot.isPresent() ? restored(snapshot.get(), vm, config) : Optional.empty();
        if (restored.isPresent()) {
            return restored.get();
        }
        if (snapshot.isPresent()) {
            // The driver has released everything, and the tap must belong to the uid that it assigns next.
            nics = machine.nics();
            host.scratch().create(id, spec.resources().scratchBytes()); // the restore may have changed the disk
            vm = machine.vmSpec(disks, nics);
        }
        try (BackgroundTask network = openNetwork(vm)) {
            driver.create(vm);
            network.await();
        }
        host.gate().admit(id);
        driver.start(id);
        reached("vmm");
        GuestChannel channel = open(deadlines.step());
        reached("hello");
        configured(channel, config, deadlines.step());
        host.snapshots().booted(driver, vm, wantsSnapshot());
        return channel;
    }

    private List<VmSpec.Disk> attachVolumes() throws InterruptedException {
        try {
            return machine.attachVolumes(() -> reached(CONVERTING));
        } finally {
            if (!spec.mounts().isEmpty()) {
                reached("volumes"); // failures are timed too
            }
        }
    }

    /** Takes a matching standby VM, if any. Standby VMs have no slots for volumes. */
    private Optional<StandbyVms.Standby> standby() {
        return wantsSnapshot() && spec.mounts().isEmpty() && !spec.process().sharesVolumes()
                ? host.standbys()
                        .take(
                                driver,
                                machine.bundle(),
                                spec.resources().vcpus(),
                                spec.resources().memoryBytes())
                : Optional.empty();
    }

    /** Enables the network in parallel with the slower start of the VMM. */
    private BackgroundTask openNetwork(VmSpec vm) {
        return BackgroundTask.start("network/" + vm.id(), () -> {
            if (!vm.nics().isEmpty()) {
                host.network().open(vm.id(), spec.network());
            }
        });
    }

    private boolean wantsSnapshot() {
        WorkloadSpec.Boot boot = spec.boot();
        // A restored guest can be given the MAC address of only one interface, and does not know the sizes of its
        // disks.
        return boot != null
                && boot.start().equals("snapshot")
                && !machine.isNested() // standby VMs have the default CPU
                && spec.network().joined().isEmpty()
                && spec.resources().disks().isEmpty();
    }

    /**
     * Restores the VM from a snapshot. On failure, removes the VM, logs and counts the failure, and returns empty so
     * that the caller boots cold.
     */
    private Optional<GuestChannel> restored(BaseSnapshot snapshot, VmSpec vm, GuestConfig config)
            throws InterruptedException {
        try (BackgroundTask network = openNetwork(vm)) {
            driver.restore(snapshot, vm);
            network.await();
            GuestChannel channel = resumeAndConfigure(snapshot, vm, config);
            reached("restored");
            host.snapshots().restored(snapshot, vm.id());
            return Optional.of(channel);
        } catch (VmDriverException | ChannelException | IOException e) {
            rethrowIfFinal(e);
            host.snapshots().failed(driver, snapshot, vm.id(), e);
            driver.destroy(vm.id());
            return Optional.empty();
        }
    }

    /** Like {@link #restored}, but takes over a standby VM. */
    private Optional<GuestChannel> fromStandby(StandbyVms.Standby standby, List<VmSpec.Disk> disks, GuestConfig config)
            throws InterruptedException {
        String id = spec.instanceId();
        boolean used = false;
        try {
            VmSpec vm = machine.vmSpec(
                    disks,
                    standby.spec().nics().isEmpty()
                            ? List.of()
                            : host.network().takeOver(standby.id(), id, spec.network()));
            reached("devices");
            driver.takeStandby(standby.id(), vm);
            GuestChannel channel = resumeAndConfigure(standby.snapshot(), vm, config);
            reached("standby");
            host.standbys().used(standby, id);
            used = true;
            return Optional.of(channel);
        } catch (VmDriverException
                | ChannelException
                | BootException
                | HostException
                | CommandException
                | IOException e) {
            rethrowIfFinal(e);
            host.standbys().failed(standby, id, e);
            driver.destroy(id);
            return Optional.empty();
        } finally {
            if (!used) {
                host.standbys().end(standby);
            }
        }
    }

    private void rethrowIfFinal(Exception e) throws InterruptedException {
        if (e instanceof ChannelException refused && refused.kind() == ChannelException.Kind.CONFIG_INVALID) {
            throw refused; // a cold-booted guest would reject it too
        }
        if (cancelled.get()) {
            throw new InterruptedException("cancelled while restoring");
        }
    }

    /** Resumes a restored VM and gives its guest the instance's identity and configuration. */
    private GuestChannel resumeAndConfigure(BaseSnapshot snapshot, VmSpec vm, GuestConfig config)
            throws IOException, InterruptedException {
        Duration deadline = deadlines.resumed();
        TentativeEvents events = new TentativeEvents(listener.events(this));
        host.gate().admit(vm.id());
        driver.resume(vm.id());
        reached("vmm");
        GuestChannel channel = GuestChannel.openRestored(
                driver.control(vm.id()),
                snapshot,
                new RestoredIdentity(
                        vm.id(), bootId, vm.nics().stream().findFirst().map(VmSpec.Nic::mac)),
                host.epoch(),
                deadline,
                events);
        reached("hello");
        configured(channel, config, deadline);
        events.keep();
        return channel;
    }

    private GuestChannel reopen() throws IOException, InterruptedException, SecretsUnavailableException {
        if (machine.firmware().isPresent()) {
            return new FirmwareGuest(driver, spec.instanceId(), bootId, listener.events(this));
        }
        GuestChannel channel = open(deadlines.resumed());
        if (channel.hello().configured()) {
            return channel;
        }
        try {
            // The guest has booted already, so this needs no registry.
            RootFilesystem root = machine.root(spec.image().withoutPullAlways());
            WorkloadSpec.Secrets secrets = spec.secrets();
            if (secrets != null && secrets.versionId() != null) {
                host.secrets().prepare(spec.instanceId(), secrets.versionId());
            }
            GuestConfig config = machine.guestConfig(root);
            return configured(channel, config, deadlines.resumed());
        } catch (BootException | SecretsUnavailableException | InterruptedException e) {
            channel.close();
            throw e;
        }
    }

    private GuestChannel configured(GuestChannel channel, GuestConfig config, Duration timeout)
            throws InterruptedException {
        try {
            channel.configure(config, timeout);
        } catch (ChannelException | InterruptedException e) {
            channel.close();
            throw e;
        }
        reached("config");
        return channel;
    }

    private GuestChannel open(Duration deadline) throws IOException, InterruptedException {
        String id = spec.instanceId();
        return GuestChannel.open(driver.control(id), id, bootId, host.epoch(), deadline, listener.events(this));
    }

    private void reached(String mark) {
        listener.reached(this, mark);
    }

    private static String detail(ChannelException e) {
        return switch (e.kind()) {
            case INIT_PROTOCOL -> "init_protocol";
            case CONFIG_INVALID -> "config_invalid";
            case HANDSHAKE -> e.detail();
            case LOST -> TRANSPORT_ENDED.contains(e.detail()) ? "guest_exited" : "handshake";
            case VIOLATION, STREAM_RESET, CLOSED -> "handshake";
        };
    }
}
