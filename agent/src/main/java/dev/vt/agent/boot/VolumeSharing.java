package dev.vt.agent.boot;

import dev.vt.api.node.WorkloadSpec;
import dev.vt.images.ImageConfig;
import dev.vt.images.rootfs.RootFilesystem;
import dev.vt.images.rootfs.UserTable;
import dev.vt.kernel.SharedVolumes;
import dev.vt.runtime.KernelBundle;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VolumeBinds;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects an instance to the server of its environment's shared volumes, which runs on the same node. Thread-safe. */
public final class VolumeSharing {
    /** The detail of a boot that waits for the server. */
    public static final String WAITING = "waiting_for_server";

    private static final Logger log = LoggerFactory.getLogger(VolumeSharing.class);
    private static final Duration GRANT_TIMEOUT = Duration.ofSeconds(20);
    private static final String FAILED = "volume_attach_failed";
    private static final String MODULES = "nfs.squashfs";

    private VolumeSharing() {}

    static boolean isServer(WorkloadSpec spec) {
        return spec.processType().equals(SharedVolumes.SERVER)
                && spec.process().argv().equals(List.of(SharedVolumes.SERVER));
    }

    /** Returns the disk with the kernel's NFS modules. A bundle without it also has an init without bind mounts. */
    static Path modules(Path bundle, VmDriver driver) {
        if (driver.name().equals("sim")) {
            return bundle.resolve(MODULES); // it opens no disk and has no bundle
        }
        if (!Files.exists(bundle.resolve(MODULES))) {
            throw new BootException(FAILED, "kernel_bundle_too_old", null);
        }
        return KernelBundle.file(bundle, MODULES);
    }

    /** The server runs no image; its root holds only the modules. */
    static RootFilesystem serverRoot(WorkloadSpec spec, Path modules) {
        ImageConfig config = new ImageConfig(
                "linux", spec.image().arch(), List.of(), List.of(), List.of(), null, null, null, List.of());
        return new RootFilesystem(modules, "squashfs", "", 0, config, new UserTable(List.of(), List.of()));
    }

    /**
     * Returns the bind mounts of a boot, after the server has admitted it to the shared volumes among them.
     *
     * @throws BootException with {@link #WAITING} if no server offers those volumes now
     */
    static Optional<VolumeBinds> prepare(BootResources host, WorkloadSpec spec, String bootId)
            throws InterruptedException {
        List<VolumeBinds.Mount> mounts =
                spec.process().binds().stream().map(VolumeSharing::mount).toList();
        if (!spec.process().sharesVolumes()) {
            return mounts.isEmpty() && !isServer(spec)
                    ? Optional.empty()
                    : Optional.of(new VolumeBinds(mounts, List.of(), "", "", isServer(spec)));
        }
        List<VolumeBinds.Share> shares = shares(spec.process().binds());
        for (Map.Entry<WorkloadSpec, GuestChannel> guest :
                host.volumes().guestsOf(spec.envId()).entrySet()) {
            WorkloadSpec server = guest.getKey();
            if (!isServer(server)) {
                continue;
            }
            if (isContainer(host, server) != isContainer(host, spec)) {
                throw new BootException(FAILED, "server_has_other_driver", null);
            }
            try {
                if (guest.getValue().share(spec.network().address(), bootId, shares, GRANT_TIMEOUT)) {
                    return Optional.of(new VolumeBinds(
                            mounts,
                            shares,
                            server.instanceId(),
                            server.network().address(),
                            false));
                }
            } catch (ChannelException e) {
                throw new BootException(FAILED, WAITING, e);
            }
        }
        throw new BootException(FAILED, WAITING, null);
    }

    private static boolean isContainer(BootResources host, WorkloadSpec spec) {
        return host.driver(spec.instanceId(), spec).hostVolumes().isPresent();
    }

    private static VolumeBinds.Mount mount(WorkloadSpec.Bind bind) {
        String source = bind.subpath().isEmpty() ? bind.volumePath() : bind.volumePath() + "/" + bind.subpath();
        if (!source.startsWith(SharedVolumes.ROOT)
                || !MountPaths.isAllowed(source)
                || !MountPaths.isAllowed(bind.path())) {
            throw new BootException(FAILED, "path_invalid", null);
        }
        return new VolumeBinds.Mount(source, bind.path(), bind.readOnly(), bind.file());
    }

    /** A guest needs write access to create a missing subpath, even if it then mounts that read-only. */
    private static List<VolumeBinds.Share> shares(List<WorkloadSpec.Bind> binds) {
        Map<String, Boolean> readOnly = new TreeMap<>();
        binds.stream()
                .filter(WorkloadSpec.Bind::shared)
                .forEach(bind -> readOnly.merge(
                        bind.volumePath(), bind.readOnly() && bind.subpath().isEmpty(), Boolean::logicalAnd));
        return readOnly.entrySet().stream()
                .map(volume -> new VolumeBinds.Share(volume.getKey(), volume.getValue()))
                .toList();
    }

    /** Reports the end of a VM to its server or its clients. If the report is lost, their TCP keepalives detect it. */
    public static void ended(BootResources host, WorkloadSpec spec) {
        if (!isServer(spec) && !spec.process().sharesVolumes()) {
            return;
        }
        host.volumes().guestsOf(spec.envId()).forEach((peer, channel) -> {
            try {
                if (isServer(spec) ? peer.process().sharesVolumes() : isServer(peer)) {
                    channel.endShare(spec.network().address());
                }
            } catch (ChannelException e) {
                log.info("could not report the end of a share instance={} detail={}", peer.instanceId(), e.detail());
            }
        });
    }
}
