package dev.vt.control.fleet.enrollment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.Inventory;
import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.control.crypto.masterkey.MasterKeyProof;
import dev.vt.control.fleet.node.Inventories;
import dev.vt.control.fleet.node.NodeLabels;
import dev.vt.control.framework.http.Checks;
import dev.vt.kernel.ProblemException;
import dev.vt.kernel.RegionName;
import java.net.InetAddress;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A machine's request to join the cluster, with its syntax validated.
 *
 * @param region empty for none
 * @param certificateRequest PKCS#10, DER
 * @param inventory for a node, its {@link Inventory} as JSON
 * @param masterKey for a server, proof that it holds the master key
 * @param addresses a node's underlay addresses, an edge's public addresses, or a server's {@link ServerAddresses}
 */
public record EnrollmentRequest(
        MemberKind kind,
        String token,
        String name,
        String region,
        byte[] certificateRequest,
        @Nullable ObjectNode inventory,
        String agentVersion,
        @Nullable String wireguardPublicKey,
        List<String> addresses,
        Map<String, String> labels,
        MasterKeyProof masterKey) {
    private static final int MAX_ADDRESSES = 16;
    private static final int MAX_REQUEST = 16 * 1024;

    public EnrollmentRequest {
        addresses = List.copyOf(addresses);
        labels = Map.copyOf(labels);
    }

    /** @throws ProblemException {@code invalid_argument}, listing every invalid field */
    public static EnrollmentRequest of(
            String kind,
            String token,
            String name,
            String region,
            byte[] certificateRequest,
            byte[] inventoryJson,
            String agentVersion,
            String wireguardPublicKey,
            List<String> addresses,
            Map<String, String> labels,
            MasterKeyProof masterKey) {
        Checks checks = new Checks()
                .that(MemberKind.of(kind).isPresent(), "kind", "must be node, edge or server")
                .name("name", name)
                .that(RegionName.isValidOrEmpty(region), "region", RegionName.RULE)
                .that(
                        certificateRequest.length > 0 && certificateRequest.length <= MAX_REQUEST,
                        "csr_der",
                        "must be a PKCS#10 request of at most 16 KiB")
                .text("agent_version", agentVersion, 64)
                .that(
                        wireguardPublicKey.isEmpty() || isWireguardKey(wireguardPublicKey),
                        "wireguard_public_key",
                        "must be 32 bytes in base64")
                .that(addresses.size() <= MAX_ADDRESSES, "addresses", "may be at most " + MAX_ADDRESSES)
                .that(
                        kind.equals(MemberKind.SERVER.wire())
                                ? ServerAddresses.parse(addresses).isPresent()
                                : addresses.stream().allMatch(EnrollmentRequest::isAddress),
                        "addresses",
                        "must be IP addresses or, for a server, one http, one grpc and one raft URL");
        NodeLabels.check(checks, "labels", labels);
        ObjectNode inventory = null;
        if (kind.equals(MemberKind.NODE.wire())) {
            inventory = inventory(inventoryJson, checks);
        }
        checks.done();
        return new EnrollmentRequest(
                MemberKind.of(kind).orElseThrow(),
                token,
                name,
                region,
                certificateRequest,
                inventory,
                agentVersion,
                wireguardPublicKey.isEmpty() ? null : wireguardPublicKey,
                addresses,
                labels,
                masterKey);
    }

    private static @Nullable ObjectNode inventory(byte[] json, Checks checks) {
        try {
            return Inventories.parse(json);
        } catch (IllegalArgumentException e) {
            checks.error("inventory_json", "invalid", "is not an inventory");
            return null;
        }
    }

    private static boolean isWireguardKey(String text) {
        try {
            return Base64.getDecoder().decode(text).length == 32;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean isAddress(String text) {
        try {
            InetAddress.ofLiteral(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "EnrollmentRequest[kind=" + kind.wire() + ", name=" + name + "]";
    }
}
