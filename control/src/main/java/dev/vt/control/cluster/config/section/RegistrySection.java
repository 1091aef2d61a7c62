package dev.vt.control.cluster.config.section;

import dev.vt.control.cluster.config.section.Key.Unit;
import java.time.Duration;
import java.util.List;

/**
 * Image registries.
 *
 * @param privateHosts registries with private addresses that servers and nodes may pull from: {@code host}, {@code host:port} or a
 *     CIDR range
 * @param keepReleases how many releases of each environment and app retain their images in the built-in registry; 0 frees no image
 * @param keepPushed how long the built-in registry retains an image after its push, even if nothing uses it
 */
public record RegistrySection(
        @Key(form = "[A-Za-z0-9.:/\\[\\]-]{1,255}") List<String> privateHosts,
        @Key(value = 10, max = 10_000) int keepReleases,

        @Key(value = 7, min = 1, max = 3650, unit = Unit.DAYS)
        Duration keepPushed) {
    public RegistrySection {
        privateHosts = List.copyOf(privateHosts);
    }
}
