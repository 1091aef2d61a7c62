package dev.vt.overlay.filter;

/** The rules of the packet filter. Each rule that drops packets has an nftables counter named by its code. */
public enum Rule {
    SAME_ENVIRONMENT("p1", "same environment", true),
    INTERNAL_DISABLED("p1_closed", "traffic within the environment is disabled", false),
    OTHER_ENVIRONMENT("p2", "another environment", false),
    ROUTED_PORT("p3", "an edge may reach a port that a route targets", true),
    UNROUTED_PORT("p3_unrouted", "an edge may not reach a port that no route targets", false),
    PROXY_PROTOCOL_PORT("p4", "only edges may reach a port whose route uses PROXY protocol v2", false),
    HOST_ACCESS("p5", "instances may not reach hosts", false),
    DNS_QUERY("p5_names", "DNS queries to the node's resolver are allowed", true),
    PRIVATE_ADDRESS(
            "p6",
            "instances may not reach link-local addresses, nor private ones outside network.allowed_private_ranges",
            false),
    VXLAN_OUTSIDE_MESH("s2", "VM network traffic is accepted only from the mesh", false),
    OWN_NODE("p7", "a node may reach its own instances", true),
    NETWORK_POLICY("p8", "a network policy allows the connection", true),
    EGRESS("e1", "egress is enabled for the environment", true),
    EGRESS_LISTED("e1_listed", "the destination is on the environment's egress allowlist", true),
    EGRESS_UNLISTED("e1_unlisted", "the destination is not on the environment's egress allowlist", false),
    EGRESS_DISABLED("e1_closed", "egress is disabled for the environment", false),
    IPV4_DISABLED("e3_closed", "IPv4 egress is disabled for the environment", false),
    SMTP("e4", "outbound SMTP (port 25) is blocked", false),
    FLOW_LIMIT("e4_flows", "the instance exceeded its limit of concurrent flows", false),
    FLOW_RATE_LIMIT("e4_rate", "the instance exceeded its limit of new flows per second", false);

    private final String code;
    private final String meaning;
    private final boolean allows;

    Rule(String code, String meaning, boolean allows) {
        this.code = code;
        this.meaning = meaning;
        this.allows = allows;
    }

    public String meaning() {
        return meaning;
    }

    public boolean allows() {
        return allows;
    }

    /** Returns the stable code used in counters and API responses, such as {@code p1_closed}. */
    public String code() {
        return code;
    }
}
