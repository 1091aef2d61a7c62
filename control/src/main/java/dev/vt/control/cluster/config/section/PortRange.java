package dev.vt.control.cluster.config.section;

import java.util.List;

/** An entry of {@code edge.shared_ports}, such as {@code 53} or {@code 1024-65535}. Both ends are included. */
public record PortRange(int first, int last) {
    /** @param text must have the form that the key requires */
    public static PortRange parse(String text) {
        String[] ends = text.split("-", 2);
        return new PortRange(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]));
    }

    public static boolean anyContains(List<String> ranges, int port) {
        return ranges.stream().map(PortRange::parse).anyMatch(range -> range.first <= port && port <= range.last);
    }

    public boolean isValid() {
        return 1 <= first && first <= last && last <= 65_535;
    }
}
