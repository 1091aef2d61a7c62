package dev.vt.manifest;

import java.util.List;
import java.util.Optional;

/** Validates the guest paths at which volumes are mounted. */
public final class MountPaths {
    private static final List<String> RESERVED_PATHS = List.of("/proc", "/sys", "/dev", "/run/secrets", "/run/vt");

    private MountPaths() {}

    /**
     * Returns the validation message for a path, or empty if a volume may be mounted there.
     *
     * @param others the other mount paths of the same process
     */
    public static Optional<String> problem(String path, List<String> others) {
        if (others.contains(path)) {
            return Optional.of("the process mounts two volumes at this path");
        }
        if (!path.startsWith("/") || path.equals("/")) {
            return Optional.of("must be an absolute path below /");
        }
        for (String part : path.substring(1).split("/", -1)) {
            if (part.isEmpty() || part.equals(".") || part.equals("..")) {
                return Optional.of("must not have an empty, . or .. segment");
            }
        }
        return RESERVED_PATHS.stream()
                .filter(reserved -> overlaps(path, reserved))
                .findFirst()
                .map(reserved -> "must not be at, above or below " + reserved)
                .or(() -> others.stream()
                        .filter(other -> overlaps(path, other))
                        .findFirst()
                        .map(other -> "must not be nested with the mount at " + other));
    }

    static boolean overlaps(String a, String b) {
        return a.equals(b) || a.startsWith(b + "/") || b.startsWith(a + "/");
    }
}
