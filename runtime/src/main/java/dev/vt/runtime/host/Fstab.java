package dev.vt.runtime.host;

import java.nio.file.Path;

/** Lines of fstab(5), so that one {@code mount --all} makes all mounts of a VM. */
public final class Fstab {
    private Fstab() {}

    /** @param options as {@code mount -o} takes them, {@code bind} among them */
    public static String line(Path source, Path target, String options) {
        return escape(source) + " " + escape(target) + " none " + options + " 0 0\n";
    }

    /** The processes of the pid namespace of whoever mounts it. */
    public static String proc(Path target) {
        return "proc " + escape(target) + " proc nosuid,nodev,noexec 0 0\n";
    }

    private static String escape(Path path) {
        return path.toAbsolutePath()
                .toString()
                .replace("\\", "\\134")
                .replace(" ", "\\040")
                .replace("\t", "\\011")
                .replace("\n", "\\012");
    }
}
