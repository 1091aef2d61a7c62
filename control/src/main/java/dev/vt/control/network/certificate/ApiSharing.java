package dev.vt.control.network.certificate;

import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.membership.ApiName;
import dev.vt.control.crypto.ca.CertificateAuthority.Identity;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.network.certificate.CertificateEvent.ChallengePublished;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Shares the API's name, certificate and ACME challenge among the servers of a Raft group, as side records. Used by
 * {@link ApiCertificate}'s thread, whose next run repeats a write that failed.
 */
final class ApiSharing {
    private static final String CHALLENGE = "api_challenge";
    private static final Duration CHALLENGE_LIFE = Duration.ofMinutes(10);

    private final ClusterDomain cluster;
    private final CertificateVault vault;
    private final @Nullable ApiName configured;
    private boolean announced;

    /** @param configured null if this server has no name of its own */
    ApiSharing(ClusterDomain cluster, @Nullable ApiName configured) {
        this.cluster = cluster;
        this.vault = new CertificateVault(cluster.keys);
        this.configured = configured;
    }

    /** Publishes this server's name once, or withdraws the name that it is no longer configured with. */
    void announce() {
        Optional<ApiName> published = ApiName.find(cluster.store);
        if (configured == null) {
            if (published.filter(this::isOwn).isPresent()) {
                write(ApiName.delete());
            }
        } else if (!announced || published.isEmpty()) {
            announced = published.equals(Optional.of(configured)) || write(configured.put());
        }
    }

    /** Returns the name to serve. Of several servers with the same name and source, the one that published it is its owner. */
    Optional<ApiName> name() {
        Optional<ApiName> published = ApiName.find(cluster.store);
        ApiName own = configured;
        return own == null
                ? published.filter(name -> !isOwn(name))
                : published.filter(name -> id(name).equals(id(own))).or(() -> Optional.of(own));
    }

    /** Whether this server renews and stores the certificate: the name's owner does, or the leader while the owner is down. */
    boolean maintains(ApiName name) {
        return isOwn(name)
                || (cluster.term.epoch().isPresent()
                        && cluster.servers
                                .find(name.serverId())
                                .filter(owner -> owner.state().equals("online"))
                                .isEmpty());
    }

    Optional<Identity> certificate(ApiName name) {
        return vault.identity(cluster.store, id(name));
    }

    void store(ApiName name, Identity identity) {
        boolean valid = identity.chain().getFirst().getNotAfter().toInstant().isAfter(now());
        if (valid && !certificate(name).map(Identity::chain).equals(Optional.of(identity.chain()))) {
            write(vault.put(id(name), identity));
        }
    }

    Optional<ChallengePublished> challenge(String domain) {
        return cluster.store
                .side(CHALLENGE, domain)
                .filter(record -> Objects.requireNonNull(record.expiresAt()).isAfter(now()))
                .map(record -> RecordJson.read(Json.parse(record.content()), ChallengePublished.class));
    }

    /** Returns whether other servers will respond to the challenge. */
    boolean publishChallenge(String domain, ChallengePublished challenge) {
        return cluster.servers.live().size() > 1
                && write(new SideOperation.Put(
                        CHALLENGE, domain, Json.bytes(RecordJson.write(challenge)), now().plus(CHALLENGE_LIFE)));
    }

    void withdrawChallenge(String domain) {
        if (challenge(domain).isPresent()) {
            write(new SideOperation.Delete(CHALLENGE, domain));
        }
    }

    /** Differs between names that cannot use the same certificate. */
    static String id(ApiName name) {
        return "api/" + name.source() + "/" + name.domain();
    }

    private boolean isOwn(ApiName name) {
        return name.serverId().equals(cluster.serverId);
    }

    private Instant now() {
        return cluster.context.clock().instant();
    }

    private boolean write(SideOperation operation) {
        return cluster.context.system().run(new Actor("server", cluster.serverId), draft -> draft.side(operation))
                instanceof SystemMutations.Outcome.Applied;
    }
}
