package dev.vt.control.server.launcher;

import com.google.protobuf.ByteString;
import dev.vt.api.proto.EnrollRequest;
import dev.vt.api.proto.EnrollResponse;
import dev.vt.api.proto.EnrollmentGrpc;
import dev.vt.api.proto.FetchMasterKeyRequest;
import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.control.cluster.store.DataDir;
import dev.vt.control.cluster.store.RaftFile;
import dev.vt.control.crypto.ca.ServerIdentity;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.crypto.masterkey.MasterKeyProof;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@code vt server join}: exchanges a single-use token for this server's id and certificate, and stores in
 * the data directory what {@code vt server run} needs to start as an observer. The private key is generated here and is
 * never sent. Joining is idempotent, and resumes after an interruption at any point.
 */
public final class ServerJoin {
    private static final Logger log = LoggerFactory.getLogger(ServerJoin.class);

    private ServerJoin() {}

    /**
     * @throws JoinException if the other server refuses or is unreachable, or the directory belongs to another server
     */
    public static void join(DataDir dataDir, ServerConfig.Join join, ServerAddresses addresses, String version) {
        join(dataDir, join, addresses, new TreeMap<>(), version);
    }

    /** @param flags the address flags for {@code vt server run}, which are stored in the directory */
    public static void join(
            DataDir dataDir,
            ServerConfig.Join join,
            ServerAddresses addresses,
            SortedMap<String, String> flags,
            String version) {
        try {
            if (ServerIdentity.load(dataDir.root()).isPresent()) {
                JoiningKey.forget(dataDir.root());
                log.info("this server has already joined data_dir={}", dataDir.root());
                return;
            }
            if (Files.exists(dataDir.root().resolve("server-id")) && !JoiningKey.exists(dataDir.root())) {
                throw new JoinException("the data directory already belongs to a server: already_bootstrapped", null);
            }
            dataDir.takeMasterKey(join.masterKey());
            KeyPair pair = JoiningKey.of(dataDir.root());
            byte[] request = request(pair);
            MasterKeyProof masterKey = MasterKeyProof.of(MasterKeyFile.open(dataDir.masterKey()), request);
            EnrollResponse answer = enroll(join, addresses, version, request, masterKey);
            X509Certificate certificate = certificate(answer.getCertificateDer());
            List<X509Certificate> authorities = new ArrayList<>();
            for (ByteString each : answer.getCaDerList()) {
                authorities.add(certificate(each));
            }
            new RaftFile(Optional.of(URI.create("grpc://" + join.server())), Set.of(), flags, join.region())
                    .save(dataDir.root());
            dataDir.setServerId(answer.getId());
            new ServerIdentity(pair.getPrivate(), certificate, authorities).save(dataDir.root());
            JoiningKey.forget(dataDir.root());
            log.info("joined cluster={} server={}", answer.getClusterId(), answer.getId());
        } catch (StatusRuntimeException e) {
            throw new JoinException("the server refused: " + e.getStatus().getDescription(), e);
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new JoinException("cannot join the cluster", e);
        }
    }

    /**
     * @throws JoinException if a join in this directory was interrupted or refused; starting the server would create a
     *     separate cluster
     */
    public static void requireCompleted(DataDir dataDir) {
        if (JoiningKey.exists(dataDir.root())
                && ServerIdentity.load(dataDir.root()).isEmpty()) {
            throw new JoinException(
                    "vt server join did not complete in " + dataDir.root()
                            + ": repeat it with the same token, or empty the directory",
                    null);
        }
    }

    private static EnrollResponse enroll(
            ServerConfig.Join join, ServerAddresses addresses, String version, byte[] request, MasterKeyProof masterKey)
            throws IOException {
        ManagedChannel channel = connect(join.server(), join.authority());
        try {
            return EnrollmentGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(30, TimeUnit.SECONDS)
                    .enroll(EnrollRequest.newBuilder()
                            .setKind("server")
                            .setToken(Files.readString(join.tokenFile()).strip())
                            .setName(join.name())
                            .setRegion(join.region())
                            .setCsrDer(ByteString.copyFrom(request))
                            .setAgentVersion(version)
                            .addAllAddresses(addresses.wire())
                            .setMasterKeyId(masterKey.keyId())
                            .setMasterKeyProof(ByteString.copyFrom(masterKey.value()))
                            .build());
        } finally {
            channel.shutdownNow();
        }
    }

    /**
     * Returns the content of the cluster's {@code master.key}. It works once per token.
     *
     * @param server {@code host:port} of the gRPC port of the server that granted the key to this token
     * @throws JoinException if that server refuses or is unreachable
     */
    public static byte[] fetchMasterKey(String server, Path authority, String token) throws IOException {
        ManagedChannel channel = connect(server, authority);
        try {
            return EnrollmentGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(30, TimeUnit.SECONDS)
                    .fetchMasterKey(
                            FetchMasterKeyRequest.newBuilder().setToken(token).build())
                    .getKeyset()
                    .toByteArray();
        } catch (StatusRuntimeException e) {
            throw new JoinException("the server refused: " + e.getStatus().getDescription(), e);
        } finally {
            channel.shutdownNow();
        }
    }

    private static ManagedChannel connect(String address, Path authority) throws IOException {
        URI server = URI.create("grpc://" + address);
        return NettyChannelBuilder.forAddress(server.getHost().replaceAll("[\\[\\]]", ""), server.getPort())
                .sslContext(GrpcSslContexts.forClient()
                        .trustManager(authority.toFile())
                        .protocols("TLSv1.3")
                        .build())
                .build();
    }

    private static byte[] request(KeyPair pair) throws IOException, OperatorCreationException {
        return new JcaPKCS10CertificationRequestBuilder(new X500Name("CN=server"), pair.getPublic())
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate()))
                .getEncoded();
    }

    private static X509Certificate certificate(ByteString der) throws GeneralSecurityException {
        if (CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der.toByteArray()))
                instanceof X509Certificate found) {
            return found;
        }
        throw new JoinException("the server sent no certificate", null);
    }
}
