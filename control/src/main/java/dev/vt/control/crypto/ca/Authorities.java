package dev.vt.control.crypto.ca;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.Sealing;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.Json;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores the cluster's certificate authority (CA) in a side record: the private key wrapped by the master key, and the
 * certificate in plain text. During a rotation the record also holds the current step and the second trusted
 * certificate, and the next CA's key is stored in a second record.
 */
public final class Authorities {
    /** The event appended to the cluster aggregate whenever the set of trusted CAs changes. */
    public static final String CHANGED = "cluster.authority_changed";

    private static final String KIND = "wrapped_key";
    private static final String KEY = "ca";
    private static final String NEXT = "ca-next";

    public static final SealedRecords RECORDS = new SealedRecords(
            KIND,
            KEY,
            "wrapped",
            (key, record) -> Set.of(KEY, NEXT).contains(key)
                    ? Optional.of(context(record.path("certificate").asText()))
                    : Optional.empty());

    private Authorities() {}

    /**
     * The public state of the CA.
     *
     * @param trusted the trusted CA certificates, the issuing one first
     * @param since when the current step started; null if the CA was never rotated
     */
    public record Status(
            AuthorityStep step,
            List<X509Certificate> trusted,
            @Nullable Instant since) {
        public Status {
            trusted = List.copyOf(trusted);
        }

        /** Returns the SHA-256 of each trusted certificate, in hexadecimal. */
        public List<String> fingerprints() {
            return trusted.stream().map(CertificateAuthority::fingerprint).toList();
        }

        static Status of(JsonNode record) {
            List<X509Certificate> trusted = new ArrayList<>();
            trusted.add(
                    CertificateAuthority.certificate(record.path("certificate").asText()));
            if (record.has("other")) {
                trusted.add(
                        CertificateAuthority.certificate(record.path("other").asText()));
            }
            return new Status(
                    AuthorityStep.of(record.path("step").asText()),
                    trusted,
                    record.has("since") ? Instant.parse(record.path("since").asText()) : null);
        }
    }

    /** Returns the state of the CA, or empty until this server's views contain the CA that the first leader creates. */
    public static Optional<Status> status(StateReader state) {
        return state.side(KIND, KEY).map(record -> Status.of(Json.parse(record.content())));
    }

    /** Returns whether this server's views contain the CA yet. */
    public static boolean exists(StateReader state) {
        return state.side(KIND, KEY).isPresent();
    }

    /** Returns the SHA-256 of the issuing CA's certificate in hexadecimal, or an empty string if there is no CA yet. */
    public static String fingerprint(StateReader state) {
        return status(state).map(status -> status.fingerprints().getFirst()).orElse("");
    }

    /**
     * Opens the cluster's CA, and creates it if this is the first leader. If two servers race, one wins and both get
     * the same CA.
     *
     * @param life the lifetime of issued certificates, read for each certificate
     * @throws CertificateAuthorityException if there is no CA and this server cannot append, or if the CA cannot be
     *     opened
     */
    static AuthoritySet openOrCreate(
            StateReader state, SystemMutations mutations, KeyWrapper keys, Supplier<Duration> life, Clock clock) {
        if (!exists(state)) {
            CertificateAuthority made = CertificateAuthority.create(life, clock);
            SystemMutations.Outcome outcome = mutations.asSystem("ca", draft -> {
                if (!exists(state)) {
                    draft.require(new Precondition.Side(KIND, KEY, 0))
                            .side(new SideOperation.Put(KIND, KEY, Json.bytes(seal(made, keys)), null));
                }
            });
            if (outcome instanceof SystemMutations.Outcome.Refused(var problem)) {
                throw new CertificateAuthorityException(
                        "cannot store the new certificate authority: "
                                + problem.code().code(),
                        null);
            }
        }
        return open(state, keys, life, clock);
    }

    /** @throws CertificateAuthorityException if there is no CA, or if it cannot be opened */
    static AuthoritySet open(StateReader state, KeyWrapper keys, Supplier<Duration> life, Clock clock) {
        JsonNode record = state.side(KIND, KEY)
                .map(found -> Json.parse(found.content()))
                .orElseThrow(() -> new CertificateAuthorityException("the cluster has no certificate authority", null));
        return new AuthoritySet(
                open(record, keys, life, clock), Status.of(record).trusted());
    }

    /**
     * Starts a rotation: {@code next} becomes trusted in addition to the current CA.
     *
     * @param cluster the cluster's aggregate
     */
    public static void begin(
            Draft draft, StateReader state, AggregateKey cluster, CertificateAuthority next, KeyWrapper keys) {
        SideRecord before = current(draft, state);
        ObjectNode record = (ObjectNode) Json.parse(before.content());
        record.put("other", next.pem());
        draft.side(new SideOperation.Put(KIND, NEXT, Json.bytes(seal(next, keys)), null));
        put(draft, cluster, record, AuthorityStep.TRUSTING);
    }

    /** Advances the rotation in progress by one step. */
    public static void advance(Draft draft, StateReader state, AggregateKey cluster) {
        SideRecord before = current(draft, state);
        ObjectNode record = (ObjectNode) Json.parse(before.content());
        switch (AuthorityStep.of(record.path("step").asText())) {
            case SETTLED -> throw new IllegalStateException("no CA rotation is in progress");
            case TRUSTING -> {
                SideRecord waiting = state.side(KIND, NEXT).orElseThrow();
                ObjectNode next = (ObjectNode) Json.parse(waiting.content());
                next.set("other", record.get("certificate"));
                draft.race(new Precondition.Side(KIND, NEXT, waiting.version()))
                        .side(new SideOperation.Delete(KIND, NEXT));
                put(draft, cluster, next, AuthorityStep.ISSUING);
            }
            case ISSUING -> {
                record.remove("other");
                put(draft, cluster, record, AuthorityStep.SETTLED);
            }
        }
    }

    private static SideRecord current(Draft draft, StateReader state) {
        SideRecord record = state.side(KIND, KEY).orElseThrow();
        draft.race(new Precondition.Side(KIND, KEY, record.version()));
        return record;
    }

    private static void put(Draft draft, AggregateKey cluster, ObjectNode record, AuthorityStep step) {
        record.put("step", step.wire()).put("since", draft.now().toString());
        draft.side(new SideOperation.Put(KIND, KEY, Json.bytes(record), null));
        ObjectNode payload = Json.object().put("step", step.wire());
        Status.of(record).fingerprints().forEach(payload.putArray("fingerprints")::add);
        draft.append(new NewEvent(cluster, CHANGED, Owner.NONE, payload));
    }

    private static ObjectNode seal(CertificateAuthority authority, KeyWrapper keys) {
        byte[] key = authority.encodedKey();
        try {
            return Json.object()
                    .put("certificate", authority.pem())
                    .put("master_key_id", keys.primaryKeyId())
                    .put("wrapped", Base64.getEncoder().encodeToString(keys.wrap(key, context(authority.pem()))));
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    private static CertificateAuthority open(JsonNode record, KeyWrapper keys, Supplier<Duration> life, Clock clock) {
        String pem = record.path("certificate").asText();
        byte[] key = keys.unwrap(
                record.path("master_key_id").asText(),
                Base64.getDecoder().decode(record.path("wrapped").asText()),
                context(pem));
        try {
            return CertificateAuthority.restore(key, pem, life, clock);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    private static byte[] context(String pem) {
        return Sealing.context("vt", "wrapped_key", KEY, pem);
    }
}
