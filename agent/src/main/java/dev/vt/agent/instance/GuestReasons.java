package dev.vt.agent.instance;

import dev.vt.agent.boot.VolumeSharing;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Sanitizes the failure reason and detail that a guest reports. Guests are untrusted, so unknown values are replaced.
 */
final class GuestReasons {
    private static final Set<String> KNOWN = Set.of(
            "driver_start_failed",
            "rootfs_build_failed",
            "network_setup_failed",
            "volume_attach_failed",
            "secrets_missing",
            "secrets_injection_failed",
            "prestart_failed",
            "exited");
    private static final Pattern DETAIL = Pattern.compile("[A-Za-z0-9_ .:/-]{0,64}");

    private GuestReasons() {}

    static String reason(String given) {
        return KNOWN.contains(given) ? given : "driver_start_failed";
    }

    static String detail(String given) {
        return DETAIL.matcher(given).matches() && !given.equals(VolumeSharing.WAITING) ? given : "invalid";
    }
}
