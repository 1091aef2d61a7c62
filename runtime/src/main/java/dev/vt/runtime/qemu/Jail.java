package dev.vt.runtime.qemu;

import dev.vt.runtime.host.FileTrees;
import dev.vt.runtime.host.Fstab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The root file system of a jailed QEMU (ADR 162): the host's programs, read-only, its own devices and procfs, and its
 * run directory. All VMs share one tree of empty mount points, and each has its own mounts in its mount namespace.
 * Thread-safe.
 */
final class Jail {
    /** The C library reads the huge page size from the last entry. */
    private static final List<String> OF_HOST = List.of(
            "/usr", "/bin", "/lib", "/lib64", "/nix/store", "/etc/ld.so.cache", "/sys/kernel/mm/transparent_hugepage");

    /** Owned by root and sticky: QEMU's group may add sockets, but cannot replace the agent's files. */
    private static final int OPEN = 01730;

    private static final int SEALED = 0710;

    private final Path root;
    private final DeviceNodes devices;
    private final List<Path> shared;

    Jail(QemuConfig config) throws IOException {
        this.root = config.runDir().resolve(".jail");
        this.devices = new DeviceNodes(config.runDir());
        this.shared = Stream.concat(OF_HOST.stream(), Stream.of(config.binary()))
                .map(Path::of)
                .filter(path -> path.isAbsolute() && Files.exists(path))
                .toList();
        for (String name : List.of("dev", "proc", "vm")) {
            makeDirectory(root.resolve(name));
        }
        for (Path path : shared) {
            Path point = inside(path);
            if (Files.isDirectory(path)) {
                makeDirectory(point);
            } else {
                makeDirectory(point.resolveSibling(""));
                Files.write(point, new byte[0]);
            }
        }
    }

    /** Creates a directory that QEMU can traverse regardless of the agent's umask. */
    private void makeDirectory(Path directory) throws IOException {
        for (Path each = directory; each != null && each.startsWith(root); each = each.getParent()) {
            FileTrees.makeDirectory(each, "rwxr-xr-x");
        }
    }

    private Path inside(Path ofHost) {
        return Path.of(root.toString(), ofHost.toString());
    }

    Path root() {
        return root;
    }

    /** Lets this user bind sockets in a new run directory, and writes the mount table for {@code launch.sh}. */
    void prepare(Path run, int uid, Accelerator accelerator) throws IOException {
        StringBuilder mounts = new StringBuilder();
        shared.forEach(path -> mounts.append(Fstab.line(path, inside(path), "bind,ro,nosuid,nodev")));
        mounts.append(Fstab.line(devices.of(accelerator), root.resolve("dev"), "bind,dev,nosuid,noexec"))
                .append(Fstab.line(run, root.resolve("vm"), "bind,nosuid,nodev,noexec"))
                .append(Fstab.proc(root.resolve("proc")));
        Files.writeString(run.resolve("mounts"), mounts);
        Files.setAttribute(run, "unix:gid", uid);
        Files.setAttribute(run, "unix:mode", OPEN);
    }

    /**
     * Makes the run directory read-only for QEMU once it has bound its sockets. A symbolic link there could redirect
     * the agent to another VM.
     *
     * @throws IOException if QEMU has already created one
     */
    static void seal(Path run) throws IOException {
        Files.setAttribute(run, "unix:mode", SEALED);
        try (Stream<Path> entries = Files.list(run)) {
            if (entries.anyMatch(Files::isSymbolicLink)) {
                throw new IOException("the VMM created a symbolic link in its socket directory");
            }
        }
    }
}
