package dev.vt.control.cluster.config.section;

import java.util.List;

/**
 * Image registries.
 *
 * @param privateHosts registries with private addresses that servers and nodes may pull from: {@code host}, {@code host:port} or a
 *     CIDR range
 */
public record RegistrySection(
        @Key(form = "[A-Za-z0-9.:/\\[\\]-]{1,255}") List<String> privateHosts) {
    public RegistrySection {
        privateHosts = List.copyOf(privateHosts);
    }
}
