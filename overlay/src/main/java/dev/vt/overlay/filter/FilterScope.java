package dev.vt.overlay.filter;

import dev.vt.kernel.Digests;
import dev.vt.overlay.address.Ipv6Prefix;
import java.nio.charset.StandardCharsets;

/**
 * The names that identify one node's part of the host's packet filter, so that two agents on one host do not interfere.
 *
 * @param table the name of the node's nftables table
 * @param group the interface group (ip-link(8)) of the node's taps
 */
public record FilterScope(String table, int group) {
    private static final int GROUPS = 0x7674_0000;
    private static final int TO_MESH = 0x1_0000;
    private static final int TO_TRANSLATOR = 0x2_0000;
    private static final int ID_END = 11;

    public static FilterScope of(String nodeId) {
        byte[] hash = Digests.sha256(nodeId.getBytes(StandardCharsets.UTF_8));
        return new FilterScope(
                "vt_" + nodeId.substring(Math.max(0, nodeId.length() - ID_END)),
                GROUPS | (hash[0] & 0xff) << 8 | (hash[1] & 0xff));
    }

    /** Returns the /96 of the node's translator. It is a unique local prefix that never leaves the host. */
    public Ipv6Prefix translatorPrefix() {
        return Ipv6Prefix.parse("fd76:7464:6464:" + Integer.toHexString(group & 0xffff) + "::/96");
    }

    /** Returns the interface group of the translator's device. */
    public int translatorGroup() {
        return group + TO_TRANSLATOR;
    }

    /**
     * Returns the interface group of the mesh device. Traffic that enters and leaves through it is relayed between two
     * other nodes.
     */
    public int meshGroup() {
        return group + TO_MESH;
    }
}
