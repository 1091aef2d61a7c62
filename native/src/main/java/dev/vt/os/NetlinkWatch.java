package dev.vt.os;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;

/**
 * A non-blocking netlink(7) socket that notices changes to the network configuration, without decoding them. Used by one thread at a
 * time. The kernel copies each argument during its call, while a confined arena holds it.
 */
public final class NetlinkWatch implements AutoCloseable {
    private static final short AF_NETLINK = 16;
    private static final int SOCK_RAW = 3;
    private static final int NONBLOCK = 0x800;
    private static final int CLOEXEC = 0x80000;
    private static final int ENOBUFS = 105;
    private static final int SOCKADDR_NL_BYTES = 12;
    private static final int GROUPS_OFFSET = 8;
    private static final int MAX_QUEUED = 4096;

    private static final int NETLINK_ROUTE = 0;
    private static final int RTNLGRP_LINK = 1;
    private static final int RTNLGRP_IPV4_IFADDR = 5;
    private static final int RTNLGRP_IPV4_ROUTE = 7;
    private static final int RTNLGRP_IPV4_RULE = 8;
    private static final int RTNLGRP_IPV6_IFADDR = 9;
    private static final int RTNLGRP_IPV6_ROUTE = 11;
    private static final int RTNLGRP_IPV4_NETCONF = 24;
    private static final int RTNLGRP_IPV6_NETCONF = 25;
    private static final int NETLINK_NETFILTER = 12;
    private static final int NFNLGRP_NFTABLES = 7;

    private final Libc libc = new Libc();
    private final int fd;
    private boolean closed;

    private NetlinkWatch(int protocol, int... groups) throws ErrnoException {
        fd = libc.socket(AF_NETLINK, SOCK_RAW | NONBLOCK | CLOEXEC, protocol);
        if (fd < 0) {
            throw new ErrnoException("socket", -fd, "AF_NETLINK");
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = arena.allocate(SOCKADDR_NL_BYTES, Integer.BYTES);
            address.set(ValueLayout.JAVA_SHORT, 0, AF_NETLINK);
            address.set(
                    ValueLayout.JAVA_INT,
                    GROUPS_OFFSET,
                    Arrays.stream(groups).map(group -> 1 << (group - 1)).sum());
            int result = libc.bind(fd, address.address(), SOCKADDR_NL_BYTES);
            if (result < 0) {
                libc.close(fd);
                throw new ErrnoException("bind", -result, "AF_NETLINK");
            }
        }
    }

    /** Watches devices, addresses, routes, IPv4 routing rules and the sysctls for forwarding. */
    public static NetlinkWatch routing() throws ErrnoException {
        return new NetlinkWatch(
                NETLINK_ROUTE,
                RTNLGRP_LINK,
                RTNLGRP_IPV4_IFADDR,
                RTNLGRP_IPV4_ROUTE,
                RTNLGRP_IPV4_RULE,
                RTNLGRP_IPV6_IFADDR,
                RTNLGRP_IPV6_ROUTE,
                RTNLGRP_IPV4_NETCONF,
                RTNLGRP_IPV6_NETCONF);
    }

    /** Watches the nftables ruleset. Needs CAP_NET_ADMIN. */
    public static NetlinkWatch nftables() throws ErrnoException {
        return new NetlinkWatch(NETLINK_NETFILTER, NFNLGRP_NFTABLES);
    }

    /** Returns whether any process, including this one, has made a change since the last call. */
    public boolean takeChanged() {
        int received = 0;
        while (received < MAX_QUEUED && discardOne()) {
            received++;
        }
        return received > 0;
    }

    /** ENOBUFS stands for notifications that did not fit into the queue. */
    private boolean discardOne() {
        long result = libc.recv(fd, 0, 0, 0);
        return result >= 0 || result == -ENOBUFS;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            libc.close(fd);
        }
    }
}
