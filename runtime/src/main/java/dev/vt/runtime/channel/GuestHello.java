package dev.vt.runtime.channel;

import java.time.Duration;

/**
 * The HELLO message that init sends after each SYNC.
 *
 * @param protocolMin the lowest supported protocol version
 * @param protocolMax the highest supported protocol version
 * @param initVersion for display
 * @param instanceId {@code vt.id} of its kernel command line
 * @param bootId {@code vt.boot} of its kernel command line
 * @param configured whether it has already accepted a config in this boot, in which case none may be sent again
 * @param template whether it is waiting for an identity, because it is a template or was restored from one
 * @param uptimeMs since the guest's kernel started
 * @param maxFreeze the longest time for which it keeps a file system frozen
 */
public record GuestHello(
        int protocolMin,
        int protocolMax,
        String initVersion,
        String instanceId,
        String bootId,
        boolean configured,
        boolean template,
        long uptimeMs,
        Duration maxFreeze) {}
