package dev.vt.control.apps.registry;

import com.google.protobuf.ByteString;
import dev.vt.api.node.GuestSetup;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.proto.RegistryCredentialsRequest;
import dev.vt.api.proto.RegistryCredentialsResponse;
import dev.vt.images.RegistryCredentials;
import dev.vt.images.RegistryHost;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Gives a node what it needs to pull an image. Credentials go only to a node that is assigned the image now. Thread-safe. */
public final class NodePulls {
    private final Registries registries;
    private final Function<String, Stream<WorkloadSpec>> workloads;

    /** @param workloads the instances and VMs of a node, by its id */
    public NodePulls(Registries registries, Function<String, Stream<WorkloadSpec>> workloads) {
        this.registries = registries;
        this.workloads = workloads;
    }

    /** @throws ProblemException {@code forbidden} for an image of the built-in registry that the node is not assigned */
    public RegistryCredentialsResponse answer(String nodeId, RegistryCredentialsRequest request) {
        RegistryHost host = host(request);
        String wanted = request.getRegistryHost() + "/" + request.getRepository();
        Optional<WorkloadSpec> assigned = workloads
                .apply(nodeId)
                .filter(workload -> workload.instanceId().equals(request.getInstanceId())
                        && imagesIn(workload, wanted).findAny().isPresent())
                .findFirst();
        String orgId = assigned.map(WorkloadSpec::orgId).orElse("");
        // By digest, not by host: the host in a release may be that of a server that has since left or moved, and a
        // name that was external when the release was created may resolve to a server later.
        if (assigned.stream()
                .flatMap(workload -> imagesIn(workload, wanted))
                .anyMatch(image -> registries.builtInHolds(orgId, request.getRepository(), image.digest()))) {
            return builtIn(request.getRepository());
        }
        if (registries.builtIn().contains(host)) {
            throw new ProblemException(Problem.of(ErrorCode.FORBIDDEN, "this node has no instance of this image"));
        }
        return external(registries.external(orgId, host));
    }

    private static Stream<WorkloadSpec.Image> imagesIn(WorkloadSpec workload, String repository) {
        return Stream.concat(
                        Stream.of(workload.image()),
                        Stream.ofNullable(GuestSetup.of(workload).iso()))
                .filter(image -> image.repository().equals(repository));
    }

    private static RegistryHost host(RegistryCredentialsRequest request) {
        try {
            return RegistryHost.parse(request.getRegistryHost());
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Problem.of(ErrorCode.INVALID_ARGUMENT, "registry_host is not HOST[:PORT]"));
        }
    }

    private RegistryCredentialsResponse builtIn(String repository) {
        RegistryHosts hosts = registries.builtIn();
        return RegistryCredentialsResponse.newBuilder()
                .setBearerToken(registries.pullToken(repository))
                .setPlainHttp(registries.builtInIsPlain())
                .setCaPem(registries.clusterCa())
                .addAllHosts(
                        hosts.forNodes().stream().map(RegistryHost::toString).toList())
                .setServerPort(hosts.portOnAllAddresses().orElse(0))
                .build();
    }

    private static RegistryCredentialsResponse external(RegistryConnection connection) {
        RegistryCredentialsResponse.Builder answer = RegistryCredentialsResponse.newBuilder()
                .setPlainHttp(connection.plainHttp())
                .setCaPem(connection.caPem())
                .setPublicOnly(true)
                .addAllPrivateHosts(connection.privateHosts());
        if (connection.credentials() instanceof RegistryCredentials.Basic(String username, byte[] password)) {
            answer.setUsername(username).setPassword(ByteString.copyFrom(password));
        }
        return answer.build();
    }
}
