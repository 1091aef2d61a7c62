package dev.vt.runtime.host;

import java.nio.file.Path;

/** Formats lines of fstab(5), so that one {@code mount --all} creates all mounts of a VM. */
public final class Fstab {
    private Fstab() {}

    /** @param options as for {@code mount -o}, including {@code bind} */
    public static String line(Path source, Path target, String options) {
        return escape(source) + " " + escape(target) + " none " + options + " 0 0\n";
    }

    /** Returns the line that mounts procfs for the pid namespace of the mounting process. */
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
