package dev.vt.control.apps.registry;

import dev.vt.images.RegistryCredentials;
import dev.vt.images.client.AddressGuard;
import dev.vt.images.client.RegistryRoute;
import dev.vt.images.client.RegistryTrust;
import java.util.List;

/**
 * The credentials and connection settings for pulling from an external registry.
 *
 * @param caPem CA certificates to trust in addition to the system's; may be empty
 * @param privateHosts the registries that may have private addresses
 */
record RegistryConnection(RegistryCredentials credentials, boolean plainHttp, String caPem, List<String> privateHosts) {
    RegistryConnection {
        privateHosts = List.copyOf(privateHosts);
    }

    RegistryRoute route() {
        return new RegistryRoute(plainHttp, RegistryTrust.systemAnd(caPem), AddressGuard.publicOnly(privateHosts));
    }
}
