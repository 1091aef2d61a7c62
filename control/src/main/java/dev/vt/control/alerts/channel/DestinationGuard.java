package dev.vt.control.alerts.channel;

import dev.vt.eventlog.Owner;
import dev.vt.images.RegistryHost;
import dev.vt.images.client.AddressGuard;
import dev.vt.images.client.PrivateHosts;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Supplier;

/**
 * Keeps the channels of orgs away from private addresses, by the rule for image registries, and from the cluster's own prefix,
 * which may be global. The channels of operators may reach any address. Thread-safe.
 */
public final class DestinationGuard {
    private static final String FIX = "; an operator can add the host to alerts.private_hosts";

    private final Supplier<List<String>> privateHosts;
    private final Supplier<String> clusterPrefix;

    public DestinationGuard(Supplier<List<String>> privateHosts, Supplier<String> clusterPrefix) {
        this.privateHosts = privateHosts;
        this.clusterPrefix = clusterPrefix;
    }

    /**
     * Checks a URL. The HTTP client resolves the name again, so an org must use HTTPS: a private service to which DNS points
     * in between has no certificate for the name.
     */
    public void check(Owner audience, URI url) throws DestinationException, UnknownHostException {
        boolean plain = "http".equalsIgnoreCase(url.getScheme());
        RegistryHost host = RegistryHost.of(url.getHost(), url.getPort() >= 0 ? url.getPort() : plain ? 80 : 443);
        List<InetAddress> addresses = addresses(audience, url.getHost(), host.port());
        if (plain && !addresses.stream().allMatch(address -> isExempt(audience, host, address))) {
            throw new DestinationException("the URL must start with https://" + FIX);
        }
    }

    /** Returns the addresses of a host, if all of them are allowed. */
    public List<InetAddress> addresses(Owner audience, String name, int port)
            throws DestinationException, UnknownHostException {
        List<InetAddress> addresses = List.of(InetAddress.getAllByName(name));
        RegistryHost host = RegistryHost.of(name, port);
        PrivateHosts overlay = new PrivateHosts(List.of(clusterPrefix.get()));
        for (InetAddress address : addresses) {
            if ((AddressGuard.isInternal(address) || overlay.allows(address, port))
                    && !isExempt(audience, host, address)) {
                throw new DestinationException(host.name() + " has a private address" + FIX);
            }
        }
        return addresses;
    }

    private boolean isExempt(Owner audience, RegistryHost host, InetAddress address) {
        PrivateHosts allowed = new PrivateHosts(privateHosts.get());
        return audience.orgId() == null || allowed.allows(host) || allowed.allows(address, host.port());
    }
}
