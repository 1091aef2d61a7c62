package dev.vt.backup.recovery;

import com.fasterxml.jackson.databind.DeserializationFeature;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.KEM;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/**
 * The JSON documents that a cluster stores for the holder of a recovery file, at {@code control-plane/CLUSTER/recovery/KEY/NAME}. Each is an X25519
 * encapsulation (DHKEM, RFC 9180) followed by AES-256-GCM, with the object's key as associated data. The store never sees the public key, so it
 * cannot forge one. Thread-safe; calls block.
 */
public record RecoveryObjects(ObjectStore store, String clusterId) {
    private static final String CURVE = "X25519";
    private static final int ENCAPSULATION_BYTES = 32;
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final long MAX_BYTES = 256 << 20;

    /** A new key pair, as Base64. */
    public record Keys(String publicKey, String privateKey) {
        public static Keys generate() {
            try {
                KeyPair pair = KeyPairGenerator.getInstance(CURVE).generateKeyPair();
                Base64.Encoder base64 = Base64.getEncoder();
                return new Keys(
                        base64.encodeToString(pair.getPublic().getEncoded()),
                        base64.encodeToString(pair.getPrivate().getEncoded()));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every Java platform has " + CURVE, e);
            }
        }

        @Override
        public String toString() {
            return "Keys[redacted]";
        }
    }

    private String root() {
        return "control-plane/" + clusterId + "/recovery/";
    }

    public void put(String keyId, String publicKey, String name, Record document) throws IOException {
        String object = root() + keyId + "/" + name;
        Path staged = Files.createTempFile("vt-recovery", null);
        try {
            KEM.Encapsulated key = KEM.getInstance("DHKEM")
                    .newEncapsulator(KeyFactory.getInstance(CURVE)
                            .generatePublic(
                                    new X509EncodedKeySpec(Base64.getDecoder().decode(publicKey))))
                    .encapsulate(0, KEY_BYTES, "AES");
            try (OutputStream out = Files.newOutputStream(staged)) {
                out.write(key.encapsulation());
                out.write(cipher(Cipher.ENCRYPT_MODE, key.key(), object).doFinal(Json.bytes(document)));
            }
            store.put(object, staged);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot encrypt for the recovery key " + keyId, e);
        } finally {
            Files.deleteIfExists(staged);
        }
    }

    /** Ignores members that a later version has added. */
    public <T extends Record> T get(RecoveryFile file, String name, Class<T> type) throws IOException {
        String object = root() + file.keyId() + "/" + name;
        byte[] sealed = download(object);
        try {
            SecretKey key = KEM.getInstance("DHKEM")
                    .newDecapsulator(KeyFactory.getInstance(CURVE)
                            .generatePrivate(
                                    new PKCS8EncodedKeySpec(Base64.getDecoder().decode(file.privateKey()))))
                    .decapsulate(Arrays.copyOf(sealed, ENCAPSULATION_BYTES), 0, KEY_BYTES, "AES");
            byte[] plain = cipher(Cipher.DECRYPT_MODE, key, object)
                    .doFinal(sealed, ENCAPSULATION_BYTES, sealed.length - ENCAPSULATION_BYTES);
            return Json.MAPPER
                    .readerFor(type)
                    .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .readValue(plain);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("cannot decrypt " + object + "; either it or the recovery file is damaged", e);
        }
    }

    private byte[] download(String object) throws IOException {
        Path staged = Files.createTempFile("vt-recovery", null);
        try {
            if (!store.get(object, staged)) {
                throw new IOException("the store has no " + object
                        + "; the recovery file was revoked, or the store has lost its content");
            }
            if (Files.size(staged) > MAX_BYTES) {
                throw new IOException(object + " is damaged");
            }
            return Files.readAllBytes(staged);
        } finally {
            Files.deleteIfExists(staged);
        }
    }

    /** Deletes the documents of one recovery file. */
    public void delete(String keyId) throws IOException {
        for (ObjectStore.Entry entry : store.list(root() + keyId + "/")) {
            store.delete(entry.key());
        }
    }

    /** Each key encrypts one document, so the nonce can be constant. */
    private static Cipher cipher(int mode, SecretKey key, String object) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, new byte[NONCE_BYTES]));
        cipher.updateAAD(object.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }
}
