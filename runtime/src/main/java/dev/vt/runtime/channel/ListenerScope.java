package dev.vt.runtime.channel;

/** The kind of addresses that a guest listens on for one TCP port. */
public enum ListenerScope {
    NONE,
    /** At least one address other than loopback. */
    REACHABLE,
    /** Only 127.0.0.0/8, and perhaps ::1. */
    IPV4_LOOPBACK,
    /** Only ::1. */
    IPV6_LOOPBACK,
    /** The guest does not support the query: its init is older, or it has none. */
    UNKNOWN;

    static ListenerScope of(String detail) {
        return switch (detail) {
            case "none" -> NONE;
            case "reachable" -> REACHABLE;
            case "ipv4_loopback" -> IPV4_LOOPBACK;
            case "ipv6_loopback" -> IPV6_LOOPBACK;
            default -> UNKNOWN;
        };
    }
}
