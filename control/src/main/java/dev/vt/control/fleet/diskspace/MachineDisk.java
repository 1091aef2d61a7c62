package dev.vt.control.fleet.diskspace;

import dev.vt.control.fleet.gossip.ClusterMembers;
import dev.vt.kernel.DiskUsage;
import java.util.Locale;

/** The disk of a server's or a node's data directory, as last reported. */
public record MachineDisk(ClusterMembers.Kind kind, String id, String name, DiskUsage usage) {
    public String problem() {
        return role() + " " + name + ": " + usage.problem();
    }

    public String fix() {
        return "on " + name + ", " + usage.fix();
    }

    String role() {
        return kind.name().toLowerCase(Locale.ROOT);
    }
}
