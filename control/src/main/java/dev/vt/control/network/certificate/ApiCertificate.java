package dev.vt.control.network.certificate;

import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.membership.ApiName;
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
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the certificate for the public name of this server's API, from the operator's files or by ACME. One virtual
 * thread reloads or renews it. In Raft mode, the servers share it ({@link ApiSharing}).
 */
public final class ApiCertificate implements AutoCloseable {
    /** In the data directory: the chain and key from ACME. */
    public static final String STORED_FILE = "api-certificate.pem";
    /** In the data directory: why there is no new certificate, and when the next attempt is. */
    public static final String ERROR_FILE = "api-certificate.error";

    private static final Logger log = LoggerFactory.getLogger(ApiCertificate.class);
    private static final Duration PERIOD = Duration.ofSeconds(5);
    /** The time that other servers get to notice a challenge. */
    private static final Duration CHALLENGE_DELAY = PERIOD.multipliedBy(2);

    private static final int HTTPS_PORT = 443;
    private static final int MAX_FILE_BYTES = 256 * 1024;

    private final @Nullable ApiCertificateSource source;
    private final @Nullable ApiSharing sharing;
    private final Path dataDir;
    private final ClusterDomain cluster;
    private final ServerTls tls;
    private final SSLContext challengeTls;
    private final Clock clock;
    private final Thread thread = Thread.ofVirtual().name("api-certificate").unstarted(this::run);

    private volatile @Nullable ApiName name;
    private volatile @Nullable Identity served;
    private String lastProblem = "";
    private @Nullable ApiOrders orders;
    private @Nullable Mirror mirror;

    /** This server's response to a challenge of another server's order. */
    private record Mirror(CertificateEvent.ChallengePublished challenge, ApiChallenges responder) {}

    private ApiCertificate(
            @Nullable ApiCertificateSource source, boolean raft, Path dataDir, ClusterDomain cluster, ServerTls tls) {
        this.source = source;
        this.name = source == null ? null : nameOf(source, cluster.serverId);
        this.sharing = raft ? new ApiSharing(cluster, name) : null;
        this.dataDir = dataDir;
        this.cluster = cluster;
        this.tls = tls;
        this.challengeTls = tls.https();
        this.clock = cluster.context.clock();
    }

    private static ApiName nameOf(ApiCertificateSource source, String serverId) {
        return switch (source) {
            case ApiCertificateSource.ClusterCa _ ->
                new ApiName(source.domain(), ApiName.Source.CLUSTER_CA, serverId, null);
            case ApiCertificateSource.OwnFiles _ -> new ApiName(source.domain(), ApiName.Source.FILES, serverId, null);
            case ApiCertificateSource.Acme acme ->
                new ApiName(
                        source.domain(), ApiName.Source.ACME, serverId, Objects.toString(acme.challengeDir(), null));
        };
    }

    /**
     * Installs the certificate that is on disk or shared, if any, and starts the thread.
     *
     * @param source null if this server is configured with no name
     */
    public static ApiCertificate start(
            @Nullable ApiCertificateSource source, boolean raft, Path dataDir, ClusterDomain cluster, ServerTls tls) {
        ApiCertificate certificate = new ApiCertificate(source, raft, dataDir, cluster, tls);
        Path stored = dataDir.resolve(STORED_FILE);
        if (source instanceof ApiCertificateSource.OwnFiles files) {
            certificate.load(files);
        } else if (source instanceof ApiCertificateSource.Acme && Files.exists(stored)) {
            certificate.load(new ApiCertificateSource.OwnFiles(source.domain(), stored, stored));
        }
        try {
            certificate.adopt();
        } catch (IOException | RuntimeException e) {
            log.error("cannot install the shared API certificate", e);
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
            serve(files.domain(), read(files, clock.instant()));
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
        ApiName current = name;
        if (current == null || current.source() == ApiName.Source.CLUSTER_CA) {
            return List.of();
        }
        X509Certificate leaf = leaf();
        String fix = fix(current);
        if (leaf == null) {
            return List.of(ActiveProblem.warning(
                    "api_certificate_missing",
                    Subject.CLUSTER,
                    "the API has no certificate for " + current.domain(),
                    null,
                    fix));
        }
        Instant end = leaf.getNotAfter().toInstant();
        return CertificatePlanner.expiresSoon(leaf.getNotBefore().toInstant(), end, clock.instant())
                ? List.of(ActiveProblem.warning(
                        "api_certificate_expiring",
                        Subject.CLUSTER,
                        "the API's certificate for " + current.domain() + " is valid only until " + end,
                        null,
                        fix))
                : List.of();
    }

    private String fix(ApiName current) {
        if (source instanceof ApiCertificateSource.OwnFiles files) {
            return "replace " + files.certificate() + " and its key";
        }
        if (current.source() == ApiName.Source.FILES) {
            return "on a server: sudo vt setup --domain " + current.domain() + " --tls-cert FILE --tls-key FILE";
        }
        return (sharing == null ? "on the server" : "on each server") + ": cat " + dataDir.resolve(ERROR_FILE);
    }

    private @Nullable X509Certificate leaf() {
        Identity identity = served;
        return identity == null ? null : identity.chain().getFirst();
    }

    private void serve(String domain, Identity identity) {
        X509Certificate leaf = identity.chain().getFirst();
        if (!leaf.equals(leaf())) {
            tls.presentPublicly(domain, identity);
            served = identity;
            cluster.metrics.set(
                    Families.API_CERTIFICATE_EXPIRY,
                    List.of(Reading.of(leaf.getNotAfter().toInstant().getEpochSecond())));
            log.info(
                    "API certificate installed domain={} until={}",
                    domain,
                    leaf.getNotAfter().toInstant());
        }
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(PERIOD);
                try {
                    update();
                } catch (IOException | IssuanceException | RuntimeException e) {
                    if (!thread.isInterrupted()) {
                        log.error("cannot update the API certificate", e);
                    }
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            stopMirror();
        }
    }

    private void update() throws IOException, InterruptedException, IssuanceException {
        if (source instanceof ApiCertificateSource.OwnFiles files) {
            load(files);
        }
        if (sharing != null) {
            sharing.announce();
        }
        adopt();
        ApiName current = name;
        if (current == null) {
            return;
        }
        boolean acme = current.source() == ApiName.Source.ACME;
        if (sharing != null && !sharing.maintains(current)) {
            if (acme) {
                mirror(current, sharing.challenge(current.domain()));
            }
            return;
        }
        stopMirror();
        if (acme) {
            renewIfDue(acme(current));
        }
        if (sharing != null) {
            sharing.withdrawChallenge(current.domain());
            if (served instanceof Identity identity) {
                sharing.store(current, identity);
            }
        }
    }

    /** Follows the shared name and certificate. This server's own files take precedence. */
    private void adopt() throws IOException {
        if (sharing == null) {
            return;
        }
        Optional<ApiName> next = sharing.name();
        if (!next.map(ApiSharing::id).equals(Optional.ofNullable(name).map(ApiSharing::id))) {
            tls.withdrawPublic();
            cluster.metrics.set(Families.API_CERTIFICATE_EXPIRY, List.of());
            served = null;
            orders = null;
            stopMirror();
        }
        name = next.orElse(null);
        if (next.isEmpty() || source instanceof ApiCertificateSource.OwnFiles) {
            return;
        }
        ApiName current = next.get();
        tls.addName(current.domain(), () -> cluster.authorities.get().issuer());
        Optional<Identity> shared = sharing.certificate(current)
                .filter(identity -> current.source() == ApiName.Source.FILES || isNewer(identity));
        if (shared.isPresent()) {
            serve(current.domain(), shared.get());
            if (source instanceof ApiCertificateSource.Acme) {
                store(shared.get());
            }
        }
    }

    private boolean isNewer(Identity identity) {
        X509Certificate leaf = leaf();
        return leaf == null
                || identity.chain()
                        .getFirst()
                        .getNotBefore()
                        .toInstant()
                        .isAfter(leaf.getNotBefore().toInstant());
    }

    private ApiCertificateSource.Acme acme(ApiName current) {
        String directory = current.challengeDir();
        return source instanceof ApiCertificateSource.Acme own
                ? own
                : new ApiCertificateSource.Acme(current.domain(), directory == null ? null : Path.of(directory));
    }

    private ApiChallenges.Ports ports() {
        return new ApiChallenges.Ports(cluster.config.get().edge().httpPort(), HTTPS_PORT, challengeTls);
    }

    private void mirror(ApiName current, Optional<CertificateEvent.ChallengePublished> wanted)
            throws IssuanceException {
        if (wanted.equals(Optional.ofNullable(mirror).map(Mirror::challenge))) {
            return;
        }
        stopMirror();
        if (wanted.isPresent()) {
            mirror = new Mirror(wanted.get(), new ApiChallenges(acme(current), ports()));
            mirror.responder().publish(wanted.get());
        }
    }

    private void stopMirror() {
        if (mirror != null) {
            mirror.responder().close();
            mirror = null;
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
                            clock,
                            challenge -> {
                                if (sharing != null && sharing.publishChallenge(acme.domain(), challenge)) {
                                    Thread.sleep(CHALLENGE_DELAY);
                                }
                            }));
        }
        Optional<Identity> issued = orders.orderIfDue(cluster.config.get().acme(), ports(), leaf());
        if (issued.isPresent()) {
            serve(acme.domain(), issued.get());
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
