package dev.vt.control.network.certificate;

import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics.Reading;
import dev.vt.control.crypto.ca.CertificateAuthority;
import dev.vt.control.crypto.ca.CertificateAuthority.Identity;
import dev.vt.control.crypto.ca.ServerTls;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import dev.vt.images.DurableFiles;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the certificate for the public name of this server's API, from the operator's files or by ACME. One virtual
 * thread reloads or renews it. It is local to the server, and is not part of the replicated state or of backups.
 */
public final class ApiCertificate implements AutoCloseable {
    /** In the data directory: the chain and key from ACME. */
    public static final String STORED_FILE = "api-certificate.pem";
    /** In the data directory: why there is no new certificate, and when the next attempt is. */
    public static final String ERROR_FILE = "api-certificate.error";

    private static final Logger log = LoggerFactory.getLogger(ApiCertificate.class);
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final int HTTPS_PORT = 443;
    private static final int MAX_FILE_BYTES = 256 * 1024;

    private final ApiCertificateSource source;
    private final Path dataDir;
    private final ClusterDomain cluster;
    private final ServerTls tls;
    private final SSLContext challengeTls;
    private final Clock clock;
    private final Thread thread = Thread.ofVirtual().name("api-certificate").unstarted(this::run);

    private volatile @Nullable X509Certificate served;
    private String lastProblem = "";
    private @Nullable ApiOrders orders;

    private ApiCertificate(ApiCertificateSource source, Path dataDir, ClusterDomain cluster, ServerTls tls) {
        this.source = source;
        this.dataDir = dataDir;
        this.cluster = cluster;
        this.tls = tls;
        this.challengeTls = tls.https();
        this.clock = cluster.context.clock();
    }

    /** Installs the certificate that is on disk, if any, and starts the thread. */
    public static ApiCertificate start(
            ApiCertificateSource source, Path dataDir, ClusterDomain cluster, ServerTls tls) {
        ApiCertificate certificate = new ApiCertificate(source, dataDir, cluster, tls);
        Path stored = dataDir.resolve(STORED_FILE);
        if (source instanceof ApiCertificateSource.OwnFiles files) {
            certificate.load(files);
        } else if (Files.exists(stored)) {
            certificate.load(new ApiCertificateSource.OwnFiles(source.domain(), stored, stored));
        }
        certificate.thread.start();
        return certificate;
    }

    /**
     * Reads and validates a certificate and its key.
     *
     * @throws ProblemException {@code invalid_argument} with the cause and a fix
     */
    public static Identity read(ApiCertificateSource.OwnFiles files, Instant now) {
        return UploadedCertificate.check(files.domain(), text(files.certificate()), text(files.key()), now);
    }

    private static String text(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new ProblemException(Problem.of(ErrorCode.INVALID_ARGUMENT, "cannot read " + file)
                    .withHint("check the path and the file's permissions"));
        }
    }

    /** An invalid file leaves the previous certificate in use. */
    private void load(ApiCertificateSource.OwnFiles files) {
        try {
            serve(read(files, clock.instant()));
            lastProblem = "";
        } catch (ProblemException e) {
            if (!e.problem().detail().equals(lastProblem)) {
                lastProblem = e.problem().detail();
                log.error("API certificate is not usable file={} reason={}", files.certificate(), lastProblem);
            }
        }
    }

    /** Reports a certificate that is missing or about to expire. Any thread may call it. */
    public List<ActiveProblem> problems() {
        X509Certificate leaf = served;
        String fix = source instanceof ApiCertificateSource.OwnFiles files
                ? "replace " + files.certificate() + " and its key"
                : "on the server: cat " + dataDir.resolve(ERROR_FILE);
        if (leaf == null) {
            return List.of(ActiveProblem.warning(
                    "api_certificate_missing",
                    Subject.CLUSTER,
                    "the API has no certificate for " + source.domain(),
                    null,
                    fix));
        }
        Instant end = leaf.getNotAfter().toInstant();
        return CertificatePlanner.expiresSoon(leaf.getNotBefore().toInstant(), end, clock.instant())
                ? List.of(ActiveProblem.warning(
                        "api_certificate_expiring",
                        Subject.CLUSTER,
                        "the API's certificate for " + source.domain() + " is valid only until " + end,
                        null,
                        fix))
                : List.of();
    }

    private void serve(Identity identity) {
        X509Certificate leaf = identity.chain().getFirst();
        if (!leaf.equals(served)) {
            tls.presentPublicly(source.domain(), identity);
            served = leaf;
            cluster.metrics.set(
                    Families.API_CERTIFICATE_EXPIRY,
                    List.of(Reading.of(leaf.getNotAfter().toInstant().getEpochSecond())));
            log.info(
                    "API certificate installed domain={} until={}",
                    source.domain(),
                    leaf.getNotAfter().toInstant());
        }
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(PERIOD);
                try {
                    switch (source) {
                        case ApiCertificateSource.OwnFiles files -> load(files);
                        case ApiCertificateSource.Acme acme -> renewIfDue(acme);
                    }
                } catch (IOException | RuntimeException e) {
                    log.error("cannot update the API certificate", e);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void renewIfDue(ApiCertificateSource.Acme acme) throws IOException, InterruptedException {
        if (orders == null) {
            orders = new ApiOrders(
                    acme,
                    dataDir,
                    new ApiOrders.Wiring(
                            cluster.serverId,
                            cluster.store,
                            cluster.context.system(),
                            new CertificateVault(cluster.keys),
                            clock));
        }
        ClusterConfig config = cluster.config.get();
        Optional<Identity> issued = orders.orderIfDue(
                config.acme(), new ApiChallenges.Ports(config.edge().httpPort(), HTTPS_PORT, challengeTls), served);
        if (issued.isPresent()) {
            serve(issued.get());
            store(issued.get());
            orders.clearFailures();
        }
    }

    /** A temporary file has mode 0600. */
    private void store(Identity identity) throws IOException {
        String key = Base64.getMimeEncoder(64, new byte[] {'\n'})
                .encodeToString(identity.key().getEncoded());
        Path next = Files.createTempFile(dataDir, STORED_FILE, ".new");
        Files.writeString(
                next,
                identity.chain().stream().map(CertificateAuthority::pem).collect(Collectors.joining())
                        + "-----BEGIN PRIVATE KEY-----\n" + key + "\n-----END PRIVATE KEY-----\n");
        DurableFiles.publish(next, dataDir.resolve(STORED_FILE));
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
