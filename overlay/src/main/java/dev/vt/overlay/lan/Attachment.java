package dev.vt.overlay.lan;

/** How a VM's tap reaches a LAN on one host. */
public sealed interface Attachment {
    /**
     * The tap is a port of a bridge.
     *
     * @param vlan the port's VLAN on a bridge that filters VLANs; 0 for the bridge's default
     */
    record BridgePort(String bridge, int mtu, int vlan) implements Attachment {}

    /** The tap is paired with a macvlan device on an existing interface. */
    record Macvlan(String parent) implements Attachment {}

    /** Like {@link Macvlan}, on a VLAN device that must be created first. */
    record NewVlan(String parent, int vlan) implements Attachment {}

    /** The host cannot reach the LAN. */
    record Impossible(String reason) implements Attachment {}
}
