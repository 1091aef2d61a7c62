package dev.vt.runtime.container;

import dev.vt.os.DiskFile;
import dev.vt.os.ErrnoException;
import dev.vt.runtime.HostVolumes;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmFiles;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VolumeBinds;
import dev.vt.runtime.host.DiskCopy;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.host.HostCommand.CommandException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the commands of {@code vt-container} that convert, grow, freeze and thaw volumes. Thread-safe. */
final class ContainerVolumes implements HostVolumes {
    /** How long the kernel may take to write a volume's dirty pages, which the container's memory limit bounds. */
    static final Duration FLUSH_TIMEOUT = Duration.ofMinutes(2);

    private static final Logger log = LoggerFactory.getLogger(ContainerVolumes.class);
    private static final Duration POLL = Duration.ofMillis(5);
    private static final Duration THAW_TIMEOUT = Duration.ofSeconds(10);
    private static final String FROZEN = "frozen\n";
    private static final int CAP_SYS_RESOURCE = 24;

    private final VmFiles files;
    private final Supplier<ContainerPrograms> programs;
    private final Function<String, Optional<VmSpec>> specs;

    /**
     * @param programs those of the node's own kernel bundle
     * @param specs returns the spec of a container that has not exited
     */
    ContainerVolumes(VmFiles files, Supplier<ContainerPrograms> programs, Function<String, Optional<VmSpec>> specs) {
        this.files = files;
        this.programs = programs;
        this.specs = specs;
    }

    /** Returns the volumes among a container's disks. */
    static List<VmSpec.Disk> of(VmSpec spec) {
        return spec.disks().stream().filter(disk -> disk.hostMount() != null).toList();
    }

    /** Returns the launcher's arguments that mount the volumes. */
    static List<String> arguments(VmSpec spec) {
        List<String> argv = new ArrayList<>();
        for (VmSpec.Disk disk : spec.disks()) {
            VmSpec.HostMount mount = disk.hostMount();
            if (mount != null) {
                String mode = disk.readOnly() ? "ro" : "rw";
                argv.addAll(List.of("--volume", disk.path().toString(), mount.fsUuid(), mode, mount.path()));
            }
        }
        return argv;
    }

    /** Returns the launcher's arguments for the shares and bind mounts. */
    List<String> bindArguments(VmSpec spec) {
        VolumeBinds binds = spec.binds();
        if (binds == null) {
            return List.of();
        }
        List<String> argv = new ArrayList<>();
        for (VolumeBinds.Share share : binds.shares()) {
            Path device = specs.apply(binds.serverId()).stream()
                    .flatMap(server -> server.disks().stream())
                    .filter(disk -> disk.hostMount() instanceof VmSpec.HostMount mount
                            && mount.path().equals(share.path()))
                    .map(VmSpec.Disk::path)
                    .findFirst()
                    .orElseThrow(() -> new VmDriverException(
                            Kind.TRANSIENT, "mount_failed", "no container holds the shared volume", null));
            String loop = requireLoopDevice(binds.serverId(), device);
            argv.addAll(List.of("--share", loop, device.toString(), share.readOnly() ? "ro" : "rw", share.path()));
        }
        for (VolumeBinds.Mount mount : binds.mounts()) {
            argv.addAll(List.of(
                    "--bind",
                    mount.source(),
                    mount.file() ? "file" : "dir",
                    mount.readOnly() ? "ro" : "rw",
                    mount.path()));
        }
        return argv;
    }

    @Override
    public Conversion convert(Path source, Path target, Duration limit) throws InterruptedException {
        Process process = start("convert", source.toString(), target.toString());
        try {
            if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
                log.warn("volume conversion timed out device={}", source.getFileName());
                return Conversion.FAILED;
            }
            if (process.exitValue() != 0) {
                log.warn(
                        "volume conversion failed device={} status={} output={}",
                        source.getFileName(),
                        process.exitValue(),
                        output(process));
            }
            return switch (process.exitValue()) {
                case 0 -> awaitUnmounted(target) ? Conversion.DONE : Conversion.FAILED;
                case ContainerPrograms.EXIT_DAMAGED -> Conversion.DAMAGED;
                case ContainerPrograms.EXIT_UNSUPPORTED -> Conversion.UNSUPPORTED;
                case ContainerPrograms.EXIT_NO_SPACE -> Conversion.TARGET_FULL;
                default -> Conversion.FAILED;
            };
        } finally {
            process.destroyForcibly();
        }
    }

    /** The kernel resizes a mounted ext4 only for a process with {@code CAP_SYS_RESOURCE}. */
    @Override
    public boolean growsWhenMounted() {
        try {
            return Files.readAllLines(Path.of("/proc/self/status")).stream()
                    .filter(line -> line.startsWith("CapEff:"))
                    .map(line -> Long.parseUnsignedLong(
                            line.substring("CapEff:".length()).strip(), 16))
                    .anyMatch(capabilities -> (capabilities >> CAP_SYS_RESOURCE & 1) != 0);
        } catch (IOException e) {
            throw new UncheckedIOException("could not read the agent's capabilities", e);
        }
    }

    @Override
    public void grow(String vmId, Path device, long bytes, Duration limit) throws InterruptedException {
        String loop = requireLoopDevice(vmId, device);
        try {
            DiskCopy.grow(device, bytes);
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "device", "the device could not be extended", e);
        }
        Process process = start("grow", loop, device.toString());
        try {
            if (!process.waitFor(limit) || process.exitValue() != 0) {
                throw new VmDriverException(
                        Kind.TRANSIENT, "device", "the volume was not grown: " + output(process), null);
            }
        } finally {
            process.destroyForcibly();
        }
    }

    private String requireLoopDevice(String vmId, Path device) {
        return specs.apply(vmId)
                .flatMap(spec -> loopDevice(spec, device))
                .orElseThrow(() -> new VmDriverException(Kind.TRANSIENT, "api", "the volume is not mounted", null));
    }

    @Override
    public boolean isMounted(String vmId, Path device) {
        return specs.apply(vmId).flatMap(spec -> loopDevice(spec, device)).isPresent();
    }

    @Override
    public Frozen freeze(String vmId, Path device, Duration limit) throws InterruptedException {
        String loop = requireLoopDevice(vmId, device);
        Process process = start("freeze", loop, device.toString(), Long.toString(limit.toSeconds()));
        Frozen frozen = () -> thaw(process, loop, device);
        boolean done = false;
        try {
            long deadline = System.nanoTime() + FLUSH_TIMEOUT.toNanos();
            while (process.getInputStream().available() < FROZEN.length() && System.nanoTime() - deadline < 0) {
                if (process.waitFor(POLL)) {
                    break;
                }
            }
            String output = output(process);
            done = output.equals(FROZEN.strip());
            if (!done) {
                throw new VmDriverException(Kind.TRANSIENT, "api", "the volume was not frozen: " + output, null);
            }
            return frozen;
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "api", "the volume was not frozen", e);
        } finally {
            if (!done) {
                frozen.thaw();
            }
        }
    }

    /** The process thaws the volume when its input ends. It is never killed, which would leave the volume frozen. */
    private boolean thaw(Process process, String loop, Path device) {
        // The thread of a cancelled job is interrupted, and must still thaw the volume.
        boolean interrupted = Thread.interrupted();
        try {
            process.getOutputStream().close();
            if (process.waitFor(THAW_TIMEOUT) && process.exitValue() == 0) {
                return true;
            }
            thaw(loop, device);
        } catch (IOException e) {
            log.warn("could not end the freeze of a volume device={}", device.getFileName(), e);
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        return false;
    }

    /** Thaws any frozen volume of a container. A process that waits for one can be neither stopped nor killed. */
    void thawAll(VmSpec spec) {
        for (VmSpec.Disk volume : of(spec)) {
            loopDevice(spec, volume.path()).ifPresent(loop -> thaw(loop, volume.path()));
        }
    }

    private void thaw(String loop, Path device) {
        try {
            HostCommand.run(List.of(programs.get().launcher().toString(), "thaw", loop, device.toString()));
        } catch (CommandException | VmDriverException e) {
            log.warn("could not thaw volume device={}", device.getFileName(), e);
        }
    }

    /**
     * Waits until the kernel has unmounted the volumes of a container that has exited, so that the next one finds them
     * unlocked. After a timeout, the locks still keep other writers out.
     */
    void awaitUnmounted(VmSpec spec) throws InterruptedException {
        for (VmSpec.Disk volume : of(spec)) {
            if (loopDevice(spec, volume.path()).isPresent()) {
                awaitUnmounted(volume.path());
            }
        }
    }

    private static boolean awaitUnmounted(Path device) throws InterruptedException {
        long deadline = System.nanoTime() + THAW_TIMEOUT.toNanos();
        try (DiskFile file = DiskFile.read(device)) {
            while (!file.tryLock()) {
                if (System.nanoTime() - deadline >= 0) {
                    log.warn("volume is still locked after its unmount device={}", device.getFileName());
                    return false;
                }
                Thread.sleep(POLL);
            }
            return true;
        } catch (ErrnoException e) {
            log.warn("could not check the lock of a volume device={}", device.getFileName(), e);
            return false;
        }
    }

    /** Returns the loop device that the launcher recorded. It may have been reassigned since; its users check that. */
    private Optional<String> loopDevice(VmSpec spec, Path device) {
        int index = of(spec).stream().map(VmSpec.Disk::path).toList().indexOf(device);
        return Optional.of(index < 0 ? "" : files.output(spec.id(), "volume" + index))
                .filter(name -> !name.isEmpty());
    }

    private Process start(String... arguments) {
        List<String> argv = new ArrayList<>(List.of(programs.get().launcher().toString()));
        argv.addAll(List.of(arguments));
        try {
            return new ProcessBuilder(argv).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "api", "could not run vt-container " + arguments[0], e);
        }
    }

    /** Returns what the process has printed so far, which is at most a few lines. */
    private static String output(Process process) {
        try {
            byte[] bytes =
                    process.getInputStream().readNBytes(process.getInputStream().available());
            return new String(bytes, StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
