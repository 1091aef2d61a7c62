package dev.vt.control.apps.registry;

import java.util.List;
import java.util.Set;

/**
 * The registry settings that come from a server's command line and host.
 *
 * @param advertised the name or address at which other machines reach this server; empty if none was given
 * @param domain the public name of the API; empty if it has none
 * @param names all DNS names and addresses of this server beyond those it listens on; its certificate lists them
 * @param plainRegistries {@code host:port} of registries without TLS
 * @param privateRegistries registries that may have private addresses, in addition to {@code registry.private_hosts}
 */
public record RegistrySettings(
        String advertised,
        String domain,
        List<String> names,
        Set<String> plainRegistries,
        Set<String> privateRegistries) {
    public static final RegistrySettings NONE = new RegistrySettings("", "", List.of(), Set.of(), Set.of());

    public RegistrySettings {
        names = List.copyOf(names);
        plainRegistries = Set.copyOf(plainRegistries);
        privateRegistries = Set.copyOf(privateRegistries);
    }
}
