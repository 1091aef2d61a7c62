package dev.vt.control.network.certificate;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.api.edge.EdgeCertificates;
import dev.vt.control.crypto.ca.CertificateAuthority;
import dev.vt.control.crypto.ca.CertificateAuthority.Identity;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.SealBrokenException;
import dev.vt.control.crypto.masterkey.Sealing;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.Json;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores private keys as side records under the master key. An ACME certificate that has lost its route is retained for
 * its org, hostname and directory, in a record that expires with it. Thread-safe.
 */
final class CertificateVault {
    private static final Logger log = LoggerFactory.getLogger(CertificateVault.class);
    private static final String KIND = "certificate_key";
    private static final String ACCOUNT = "acme-account";

    static final SealedRecords RECORDS = new SealedRecords(
            KIND,
            "",
            "wrapped",
            (key, record) -> Optional.of(context(key, record.path("public_part").asText())));

    /** @param publicPart the chain as PEM, or the account's public key in base64; authenticated with the private key */
    @JsonNaming(SnakeCaseStrategy.class)
    private record Sealed(String publicPart, String masterKeyId, String wrapped) {}

    private final KeyWrapper keys;

    CertificateVault(KeyWrapper keys) {
        this.keys = keys;
    }

    /** Adds the event and the key of a new certificate to a draft. */
    void store(Draft draft, Certificate certificate, Identity identity, CertificateEvent.Source source, String origin) {
        certificate.append(
                draft,
                CertificateEvent.Issued.of(source, origin, identity.chain().getFirst()));
        draft.side(seal(certificate.id(), chainPem(identity), identity.key(), null));
    }

    /** Adds the current certificate of one row to another, with its key. Nothing is added if there is none, or the key is damaged. */
    void copy(Draft draft, StateReader state, Certificate from, Certificate to) {
        CertificateEvent.Issued current = from.state().current();
        Optional<SideRecord> record = state.side(KIND, from.id());
        if (current == null || record.isEmpty()) {
            return;
        }
        Sealed sealed = Json.read(record.get().content(), Sealed.class);
        try {
            draft.side(seal(to.id(), sealed.publicPart(), unwrap(from.id(), sealed), null));
            to.append(draft, current);
        } catch (SealBrokenException e) {
            log.warn("discarding a certificate whose key cannot be opened record={}", from.id(), e);
        }
    }

    /** Retains the current certificate, if it is from ACME and still valid. */
    void retain(Draft draft, StateReader state, Certificate certificate) {
        CertificateEvent.Issued current = certificate.state().current();
        if (current != null
                && current.source() == CertificateEvent.Source.ACME
                && certificate.state().validAt(draft.now())) {
            identity(state, certificate.id())
                    .ifPresent(identity -> retain(draft, certificate, identity, current.origin()));
        }
    }

    void retain(Draft draft, Certificate certificate, Identity identity, String directory) {
        draft.side(put(retainedId(certificate, directory), identity));
    }

    boolean hasRetained(StateReader state, Certificate certificate, String directory) {
        return state.side(KIND, retainedId(certificate, directory)).isPresent();
    }

    /** Makes the retained certificate the current one, or discards it if it cannot be used. */
    void reuse(Draft draft, StateReader state, Certificate certificate, String directory) {
        String id = retainedId(certificate, directory);
        identity(state, id)
                .filter(found ->
                        found.chain().getFirst().getNotAfter().toInstant().isAfter(draft.now()))
                .ifPresent(found -> store(draft, certificate, found, CertificateEvent.Source.ACME, directory));
        draft.side(new SideOperation.Delete(KIND, id));
    }

    private static String retainedId(Certificate certificate, String directory) {
        return "retained/" + Objects.requireNonNullElse(certificate.row().orgId(), "cluster") + "/"
                + Issuer.directoryId(directory) + "/" + certificate.hostname();
    }

    /** Returns the operation that stores a certificate with its key until it expires. */
    SideOperation put(String id, Identity identity) {
        return seal(
                id,
                chainPem(identity),
                identity.key(),
                identity.chain().getFirst().getNotAfter().toInstant());
    }

    /** Empty if the record is missing or damaged. */
    Optional<Identity> identity(StateReader state, String id) {
        return state.side(KIND, id).flatMap(record -> {
            Sealed sealed = Json.read(record.content(), Sealed.class);
            try {
                List<X509Certificate> chain = PemBlocks.certificates(sealed.publicPart());
                String algorithm = chain.getFirst().getPublicKey().getAlgorithm();
                return Optional.of(new Identity(privateKey(id, sealed, algorithm), chain));
            } catch (SealBrokenException | GeneralSecurityException e) {
                log.warn("discarding a certificate whose key cannot be opened record={}", id, e);
                return Optional.empty();
            }
        });
    }

    /** Whether exactly this chain is stored. */
    boolean holds(StateReader state, Certificate certificate, Identity identity) {
        return state.side(KIND, certificate.id())
                .filter(record ->
                        Json.read(record.content(), Sealed.class).publicPart().equals(chainPem(identity)))
                .isPresent();
    }

    private static String chainPem(Identity identity) {
        return identity.chain().stream().map(CertificateAuthority::pem).collect(Collectors.joining());
    }

    /** Adds the deletion of a certificate and its key to a draft. */
    static void delete(Draft draft, Certificate certificate) {
        certificate.append(draft, new CertificateEvent.Deleted());
        draft.require(new Precondition.ReleaseAll(certificate.key()));
        shred(draft, certificate);
    }

    static void shred(Draft draft, Certificate certificate) {
        draft.side(new SideOperation.Delete(KIND, certificate.id()));
    }

    /** Returns the encrypted form of all keys by certificate id, within the caller's transaction. */
    static Map<String, byte[]> sealed(Handle handle) {
        return handle.createQuery("SELECT key, content FROM log.side_records WHERE kind = :kind")
                .bind("kind", KIND)
                .map((row, context) -> Map.entry(row.getString("key"), row.getBytes("content")))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    EdgeCertificates.Certificate open(Certificate certificate, byte[] content) {
        Sealed sealed = Json.read(content, Sealed.class);
        byte[] key = unwrap(certificate.id(), sealed);
        try {
            String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key);
            return new EdgeCertificates.Certificate(
                    certificate.hostname(),
                    sealed.publicPart(),
                    "-----BEGIN PRIVATE KEY-----\n" + lines + "\n-----END PRIVATE KEY-----\n");
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    /** The key of the cluster's ACME account, created at first use; empty if it could not be stored. */
    Optional<KeyPair> accountKey(StateReader state, SystemMutations system) {
        system.asSystem("certificates", draft -> {
            if (state.side(KIND, ACCOUNT).isEmpty()) {
                KeyPair pair = CertificateKeys.generate();
                draft.require(new Precondition.Side(KIND, ACCOUNT, 0))
                        .side(seal(
                                ACCOUNT,
                                Base64.getEncoder()
                                        .encodeToString(pair.getPublic().getEncoded()),
                                pair.getPrivate(),
                                null));
            }
        });
        return state.side(KIND, ACCOUNT).map(record -> account(Json.read(record.content(), Sealed.class)));
    }

    private KeyPair account(Sealed sealed) {
        try {
            return new KeyPair(
                    KeyFactory.getInstance("EC")
                            .generatePublic(
                                    new X509EncodedKeySpec(Base64.getDecoder().decode(sealed.publicPart()))),
                    privateKey(ACCOUNT, sealed, "EC"));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key of the ACME account is damaged", e);
        }
    }

    private PrivateKey privateKey(String id, Sealed sealed, String algorithm) throws GeneralSecurityException {
        byte[] key = unwrap(id, sealed);
        try {
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(key));
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    private SideOperation seal(String id, String publicPart, PrivateKey privateKey, @Nullable Instant expiresAt) {
        return seal(id, publicPart, privateKey.getEncoded(), expiresAt);
    }

    /** Overwrites the key with zeros. */
    private SideOperation seal(String id, String publicPart, byte[] key, @Nullable Instant expiresAt) {
        try {
            String wrapped = Base64.getEncoder().encodeToString(keys.wrap(key, context(id, publicPart)));
            return new SideOperation.Put(
                    KIND, id, Json.bytes(new Sealed(publicPart, keys.primaryKeyId(), wrapped)), expiresAt);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    private byte[] unwrap(String id, Sealed sealed) {
        return keys.unwrap(
                sealed.masterKeyId(), Base64.getDecoder().decode(sealed.wrapped()), context(id, sealed.publicPart()));
    }

    private static byte[] context(String id, String publicPart) {
        return Sealing.context("vt", KIND, id, publicPart);
    }
}
