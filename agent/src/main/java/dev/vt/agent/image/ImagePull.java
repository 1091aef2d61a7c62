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
 * How to pull one image, as a server decided. Held in memory for the duration of the pull only.
 *
 * @param hosts registries that have the image, in the order in which to try them; empty: the one in the image's name
 */
public record ImagePull(RegistryCredentials credentials, RegistryRoute route, List<String> hosts) {
    /** If no server answers: the image may be cached, or public. */
    public static final ImagePull WITHOUT_SERVER = new ImagePull(
            RegistryCredentials.anonymous(),
            new RegistryRoute(false, RegistryTrust.SYSTEM, AddressGuard.publicOnly(List.of())),
            List.of());

    public ImagePull {
        hosts = List.copyOf(hosts);
    }

    /** @param server {@code host:port} at which this node reached the server that answered */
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

    /** @param named {@code host[:port]/path} as in the workload */
    List<String> repositories(String named) {
        String path = named.substring(named.indexOf('/'));
        return hosts.isEmpty()
                ? List.of(named)
                : hosts.stream().map(host -> host + path).toList();
    }
}
