package dev.vt.agent.boot;

import dev.vt.api.node.GuestSetup;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.images.rootfs.RootFilesystem;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VolumeBinds;
import dev.vt.runtime.channel.GuestConfig;
import dev.vt.runtime.channel.SecretsUnavailableException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Acquires the memory, disks, taps and kernel for one boot of an instance and builds its {@link VmSpec}. Used by one
 * thread. It releases nothing; the instance's owner does.
 */
public final class VmProvisioner {
    /** The VM label that lists the ids of its volumes, separated by spaces. */
    public static final String VOLUMES_LABEL = "volumes";

    private final BootResources host;
    private final WorkloadSpec spec;
    private final VmDriver driver;
    private final String bootId;
    private @Nullable Path bundle;
    private @Nullable VolumeBinds binds;

    public VmProvisioner(BootResources host, WorkloadSpec spec, VmDriver driver, String bootId) {
        this.host = host;
        this.spec = spec;
        this.driver = driver;
        this.bootId = bootId;
    }

    /** Reserves memory for the guest and the VMM, evicting standby VMs if necessary. */
    public void takeMemory() {
        long bytes = driver.selfTest().hostBytes(spec.resources().memoryBytes());
        String id = spec.instanceId();
        if (!host.memory().take(id, bytes)
                && !(host.standbys().evictAll() && host.memory().take(id, bytes))) {
            throw new BootException("driver_start_failed", "memory", null);
        }
    }

    /**
     * Prepares the destination of a live migration. Its disk has the right size; the migration supplies the content.
     */
    public VmSpec forIncomingMigration() throws InterruptedException {
        String id = spec.instanceId();
        if (firmware().isPresent()) {
            try {
                return withFirmware();
            } catch (SecretsUnavailableException e) {
                throw new BootException("secrets_injection_failed", e.detail(), e);
            }
        }
        RootFilesystem root = host.images().rootfs(id, spec.orgId(), spec.image());
        takeMemory();
        return vmSpec(disks(root, List.of()), openNics());
    }

    RootFilesystem root(WorkloadSpec.Image image) throws InterruptedException {
        return VolumeSharing.isServer(spec)
                ? VolumeSharing.serverRoot(spec, VolumeSharing.modules(bundle(), driver))
                : host.images().rootfs(spec.instanceId(), spec.orgId(), image);
    }

    /** Builds the guest's configuration and obtains access to its shared volumes. Call it before {@link #vmSpec}. */
    GuestConfig guestConfig(RootFilesystem root) throws InterruptedException {
        binds = VolumeSharing.prepare(host, spec, bootId).orElse(null);
        return GuestConfigs.of(
                spec, root, host.scratch().kind(), spec.lifecycle().stopGraceS(), binds);
    }

    Optional<VmSpec.Firmware> firmware() {
        return Optional.ofNullable(spec.boot())
                .map(WorkloadSpec.Boot::firmware)
                .map(word -> VmSpec.Firmware.valueOf(word.toUpperCase(Locale.ROOT)));
    }

    /** Prepares a VM that boots its own disk or an ISO. */
    VmSpec withFirmware() throws InterruptedException, SecretsUnavailableException {
        String id = spec.instanceId();
        RootFilesystem image = spec.image().hasNoContent() || host.scratch().exists(id)
                ? null
                : host.images().rootfs(id, spec.orgId(), spec.image());
        Path iso = iso();
        byte[] userData = userData();
        takeMemory();
        long diskBytes = spec.resources().scratchBytes();
        Path disk = image == null
                ? host.scratch().blank(id, diskBytes)
                : host.scratch()
                        .fromImage(
                                id,
                                diskBytes,
                                image.path(),
                                firmware().orElseThrow().name().toLowerCase(Locale.ROOT));
        List<VmSpec.Nic> nics = openNics();
        Path cloudInit = host.scratch().withFiles(id, CloudInit.LABEL, CloudInit.files(spec, nics, userData));
        List<VmSpec.Disk> disks = new ArrayList<>(
                List.of(new VmSpec.Disk(disk, false, "root", true), new VmSpec.Disk(cloudInit, true, "cidata", false)));
        disks.addAll(host.scratch().dataDisks(id, spec.resources().disks()));
        return vmSpec(firmware().orElseThrow(), disks, nics).withPeripherals(new VmSpec.Peripherals(iso));
    }

    private @Nullable Path iso() throws InterruptedException {
        WorkloadSpec.Image image = GuestSetup.of(spec).iso();
        if (image == null) {
            return null;
        }
        String id = spec.instanceId();
        String pin = id + "-iso";
        host.images().pin(pin, image);
        try {
            return host.scratch()
                    .iso(id, host.images().rootfs(id, spec.orgId(), image).path());
        } finally {
            host.images().unpin(pin);
        }
    }

    /** The node does not cache user data: the only copy is the disk that the guest reads. */
    private byte[] userData() throws SecretsUnavailableException {
        String userDataId = GuestSetup.of(spec).userDataId();
        if (userDataId == null) {
            return new byte[0];
        }
        try {
            return host.secrets().read(spec.instanceId(), userDataId);
        } finally {
            host.secrets().release(spec.instanceId());
        }
    }

    List<VmSpec.Nic> nics() {
        return host.network()
                .attach(spec.instanceId(), spec.network(), driver.networkDevice(), driver.tapOwner(spec.instanceId()));
    }

    private List<VmSpec.Nic> openNics() {
        List<VmSpec.Nic> nics = nics();
        if (!nics.isEmpty()) {
            host.network().open(spec.instanceId(), spec.network());
        }
        return nics;
    }

    /**
     * Attaches the volumes in id order, so that the device layout is the same on every boot. Init identifies them by
     * file system UUID.
     *
     * @param converting called if the call waits for the conversion of a volume
     */
    List<VmSpec.Disk> attachVolumes(Runnable converting) throws InterruptedException {
        if (spec.mounts().stream().anyMatch(mount -> !MountPaths.isAllowed(mount.path()))) {
            throw new BootException("volume_attach_failed", "path_invalid", null);
        }
        List<WorkloadSpec.Mount> mounts = mountsInDeviceOrder(spec);
        List<Path> files = host.volumes().attach(spec.instanceId(), mounts, driver.hostVolumes(), converting);
        return IntStream.range(0, files.size())
                .mapToObj(i -> volume(files.get(i), mounts.get(i)))
                .toList();
    }

    /** Returns the position of a volume among the VM's disks, where it follows the root and scratch disks. */
    public static int diskIndex(WorkloadSpec spec, WorkloadSpec.Mount mount) {
        return 2 + mountsInDeviceOrder(spec).indexOf(mount);
    }

    private static List<WorkloadSpec.Mount> mountsInDeviceOrder(WorkloadSpec spec) {
        return spec.mounts().stream()
                .sorted(Comparator.comparing(WorkloadSpec.Mount::volumeId))
                .toList();
    }

    private VmSpec.Disk volume(Path device, WorkloadSpec.Mount mount) {
        VmSpec.HostMount hostMount =
                driver.hostVolumes().isPresent() ? new VmSpec.HostMount(mount.path(), mount.fsUuid()) : null;
        return new VmSpec.Disk(device, VmSpec.Format.RAW, mount.readOnly(), "volume", true, 0, hostMount);
    }

    /**
     * Returns the root and scratch disks, which every instance has.
     *
     * @param emptyBytes see {@link VmSpec.Disk#emptyBytes}
     */
    static List<VmSpec.Disk> disks(Path root, Path scratch, long emptyBytes) {
        return List.of(
                new VmSpec.Disk(root, true, "root", false),
                new VmSpec.Disk(scratch, VmSpec.Format.RAW, false, "scratch", true, emptyBytes));
    }

    /** Creates the scratch disk and returns all disks of the VM. */
    List<VmSpec.Disk> disks(RootFilesystem root, List<VmSpec.Disk> volumes) throws InterruptedException {
        Path scratch = host.scratch().create(spec.instanceId(), spec.resources().scratchBytes());
        boolean ephemeral = host.scratch().kind() == GuestConfig.Scratch.DISK;
        List<VmSpec.Disk> disks = new ArrayList<>(
                disks(root.path(), scratch, ephemeral ? spec.resources().scratchBytes() : 0));
        disks.addAll(volumes);
        if (!spec.process().binds().isEmpty()) {
            Path modules = VolumeSharing.modules(bundle(), driver);
            if (spec.process().sharesVolumes() && driver.hostVolumes().isEmpty()) {
                disks.add(new VmSpec.Disk(modules, true, "modules", false));
            }
        }
        disks.addAll(
                host.scratch().dataDisks(spec.instanceId(), spec.resources().disks()));
        return disks;
    }

    VmSpec vmSpec(List<VmSpec.Disk> disks, List<VmSpec.Nic> nics) {
        return vmSpec(new VmSpec.Kernel(bundle()), disks, nics)
                .withBinds(driver.hostVolumes().isPresent() ? binds : null);
    }

    private VmSpec vmSpec(VmSpec.Boot boot, List<VmSpec.Disk> disks, List<VmSpec.Nic> nics) {
        return new VmSpec(
                spec.instanceId(),
                bootId,
                boot,
                spec.resources().vcpus(),
                spec.resources().memoryBytes(),
                spec.resources().cpuWeight(),
                disks,
                nics,
                labels(),
                isNested());
    }

    boolean isNested() {
        WorkloadSpec.Boot boot = spec.boot();
        return boot != null && boot.nested();
    }

    /** Returns the kernel bundle. The choice is fixed for the boot, even if the default changes. */
    Path bundle() {
        if (bundle == null) {
            bundle = host.kernels().bundle(Optional.ofNullable(spec.boot()).map(WorkloadSpec.Boot::kernelBundle));
        }
        return bundle;
    }

    /** Returns the kernel bundle, or empty if none has been chosen yet. */
    Optional<Path> chosenBundle() {
        return Optional.ofNullable(bundle);
    }

    private Map<String, String> labels() {
        Map<String, String> labels =
                new TreeMap<>(Map.of("org", spec.orgId(), "app", spec.appId(), "env", spec.envId()));
        if (!spec.mounts().isEmpty()) {
            labels.put(
                    VOLUMES_LABEL,
                    spec.mounts().stream().map(WorkloadSpec.Mount::volumeId).collect(Collectors.joining(" ")));
        }
        return labels;
    }
}
