package dev.vt.agent.boot;

import dev.vt.kernel.Digests;
import java.nio.charset.StandardCharsets;

/** The device names and MAC addresses of guests, which are derived from their ids. */
public final class TapNames {
    /**
     * The same on all nodes, because a live-migrated guest caches its gateway's MAC address for 30 s and would lose
     * connectivity.
     */
    public static final String GATEWAY_MAC = "02:00:00:00:00:01";

    private TapNames() {}

    /** Returns {@code vt} followed by the last 11 characters of the id. */
    public static String tapName(String id) {
        return "vt" + id.substring(Math.max(0, id.length() - 11));
    }

    /** Returns {@code 02} followed by the first five bytes of the id's SHA-256. */
    public static String mac(String id) {
        byte[] hash = Digests.sha256(id.getBytes(StandardCharsets.UTF_8));
        StringBuilder mac = new StringBuilder("02");
        for (int i = 0; i < 5; i++) {
            mac.append(String.format(":%02x", hash[i]));
        }
        return mac.toString();
    }
}
