package dev.vt.agent.link;

import com.google.protobuf.ByteString;
import dev.vt.agent.state.StateFiles;
import dev.vt.api.proto.EnrollRequest;
import dev.vt.api.proto.EnrollResponse;
import dev.vt.identity.Enrollment;
import dev.vt.identity.EnrollmentException;
import dev.vt.identity.MemberFiles;
import dev.vt.identity.ServerAddress;
import dev.vt.overlay.wireguard.KeyPair;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Exchanges a single-use enrollment token for this node's identity. Private keys are generated here and never leave the
 * node.
 */
public final class NodeEnrollment {
    private NodeEnrollment() {}

    /**
     * @param token {@code vt_enr_…}
     * @param inventory the node's inventory, as JSON
     * @param addresses the underlay addresses at which peers reach the node; if empty, the local address of the route
     *     to the server
     * @throws EnrollmentException if the server refuses or cannot be reached
     */
    public static NodeIdentity enroll(
            Path dataDir,
            ServerAddress server,
            Path authority,
            String token,
            String name,
            String region,
            byte[] inventory,
            String agentVersion,
            List<String> addresses,
            Map<String, String> labels)
            throws IOException {
        StateFiles.makeDirectory(dataDir);
        MemberFiles files = NodeIdentity.files(dataDir);
        KeyPair overlayKey = overlayKey(dataDir, files.isEnrolling());
        Enrollment.Enrolled enrolled = Enrollment.enroll(
                files,
                server,
                authority,
                EnrollRequest.newBuilder()
                        .setKind("node")
                        .setToken(token)
                        .setName(name)
                        .setRegion(region)
                        .setInventoryJson(ByteString.copyFrom(inventory))
                        .setAgentVersion(agentVersion)
                        .setWireguardPublicKey(overlayKey.publicKey().toString())
                        .addAllAddresses(addresses.isEmpty() ? addressTowards(server) : addresses)
                        .putAllLabels(labels));
        EnrollResponse answer = enrolled.answer();
        NodeIdentity identity = new NodeIdentity(
                answer.getId(), answer.getClusterId(), answer.getOverlayIpv6(), answer.getAddressBlock());
        identity.save(dataDir, enrolled.key(), enrolled.certificate(), enrolled.authorities());
        files.enrolled();
        return identity;
    }

    /** @param retrying whether an earlier attempt may have registered the existing key, which must then be reused */
    private static KeyPair overlayKey(Path dataDir, boolean retrying) {
        return Optional.of(retrying)
                .filter(again -> again)
                .flatMap(again -> NodeIdentity.overlayKey(dataDir))
                .orElseGet(() -> {
                    KeyPair made = KeyPair.generate();
                    StateFiles.write(NodeIdentity.overlayKeyFile(dataDir), made.fileContent());
                    return made;
                });
    }

    /**
     * Returns the source address of the route to the server, unless peers cannot reach it (such as loopback). Sends no
     * packet.
     */
    private static List<String> addressTowards(ServerAddress server) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(server.host(), server.port()));
            InetAddress own = socket.getLocalAddress();
            return own.isLoopbackAddress() || own.isLinkLocalAddress() || own.isAnyLocalAddress()
                    ? List.of()
                    : List.of(own.getHostAddress());
        }
    }
}
