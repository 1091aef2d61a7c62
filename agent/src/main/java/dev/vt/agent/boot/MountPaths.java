package dev.vt.agent.boot;

import java.util.Arrays;
import java.util.List;

/** Validates the mount path of a volume. The server and the guest's init check the path too. */
public final class MountPaths {
    private static final List<String> RESERVED = List.of("/proc", "/sys", "/dev", "/run/secrets", "/run/vt");
    private static final int MAX = 1023;

    private MountPaths() {}

    /** Returns whether the path is absolute, normalized, and not at, below or above a path that the guest reserves. */
    public static boolean isAllowed(String path) {
        if (!path.startsWith("/") || path.length() < 2 || path.length() > MAX || path.indexOf('\0') >= 0) {
            return false;
        }
        List<String> words = Arrays.asList(path.substring(1).split("/", -1));
        if (words.stream().anyMatch(word -> word.isEmpty() || word.equals(".") || word.equals(".."))) {
            return false;
        }
        return RESERVED.stream()
                .noneMatch(reserved ->
                        path.equals(reserved) || path.startsWith(reserved + "/") || reserved.startsWith(path + "/"));
    }
}
