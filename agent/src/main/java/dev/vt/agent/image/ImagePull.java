package dev.vt.agent.image;

import dev.vt.api.proto.RegistryCredentialsResponse;
import dev.vt.images.RegistryCredentials;
import dev.vt.images.RegistryHost;
import dev.vt.images.client.AddressGuard;
import dev.vt.images.client.RegistryRoute;
import dev.vt.images.client.RegistryTrust;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The credentials and route for pulling one image, as provided by a server. Held in memory only during the pull.
 *
 * @param hosts the registries to try, in order; if empty, the one in the image name
 */
public record ImagePull(RegistryCredentials credentials, RegistryRoute route, List<String> hosts) {
    /** Used if no server responds: the image may be cached or public. */
    public static final ImagePull WITHOUT_SERVER = new ImagePull(
            RegistryCredentials.anonymous(),
            new RegistryRoute(false, RegistryTrust.SYSTEM, AddressGuard.publicOnly(List.of())),
            List.of());

    public ImagePull {
        hosts = List.copyOf(hosts);
    }

    /** @param server the {@code host:port} at which this node reached the responding server */
    public static ImagePull of(RegistryCredentialsResponse answer, String server) {
        Set<String> hosts = new LinkedHashSet<>();
        if (answer.getServerPort() > 0) {
            String name = server.substring(0, server.lastIndexOf(':'));
            hosts.add(RegistryHost.of(name, answer.getServerPort()).toString());
        }
        hosts.addAll(answer.getHostsList());
        AddressGuard guard =
                answer.getPublicOnly() ? AddressGuard.publicOnly(answer.getPrivateHostsList()) : AddressGuard.NONE;
        boolean clusterCaOnly =
                !answer.getBearerToken().isEmpty() && !answer.getCaPem().isEmpty();
        return new ImagePull(
                credentials(answer),
                new RegistryRoute(answer.getPlainHttp(), new RegistryTrust(answer.getCaPem(), !clusterCaOnly), guard),
                List.copyOf(hosts));
    }

    private static RegistryCredentials credentials(RegistryCredentialsResponse answer) {
        if (!answer.getBearerToken().isEmpty()) {
            return new RegistryCredentials.Bearer(answer.getBearerToken().getBytes(StandardCharsets.US_ASCII));
        }
        return answer.getUsername().isEmpty()
                ? RegistryCredentials.anonymous()
                : new RegistryCredentials.Basic(
                        answer.getUsername(), answer.getPassword().toByteArray());
    }

    /** @param named the workload's repository, {@code host[:port]/path} */
    List<String> repositories(String named) {
        String path = named.substring(named.indexOf('/'));
        return hosts.isEmpty()
                ? List.of(named)
                : hosts.stream().map(host -> host + path).toList();
    }
}
