package dev.vt.overlay.wireguard;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.SecureRandom;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.KeyAgreement;

/**
 * A node's WireGuard key pair. The private key is written only to its file and to the device, and {@code toString}
 * omits it.
 */
public final class KeyPair {
    /** The u-coordinate of Curve25519's base point (RFC 7748 section 4.1). */
    private static final BigInteger BASE_POINT = BigInteger.valueOf(9);

    private final byte[] secret;
    private final PublicKey publicKey;

    private KeyPair(byte[] secret) {
        this.secret = secret;
        this.publicKey = derive(secret);
    }

    public static KeyPair generate() {
        byte[] secret = new byte[PublicKey.BYTES];
        new SecureRandom().nextBytes(secret);
        // Clamp as in decodeScalar25519 (RFC 7748 section 5), so that the device returns the key unchanged.
        secret[0] &= (byte) 248;
        secret[31] &= (byte) 127;
        secret[31] |= (byte) 64;
        return new KeyPair(secret);
    }

    /**
     * Parses the output of {@link #fileContent}.
     *
     * @throws IllegalArgumentException if it is not the base64 of 32 bytes; the message omits the content
     */
    public static KeyPair parse(byte[] fileContent) {
        return of(Base64.getMimeDecoder().decode(fileContent));
    }

    static KeyPair of(byte[] secret) {
        if (secret.length != PublicKey.BYTES) {
            throw new IllegalArgumentException("a WireGuard key must have 32 bytes, but has " + secret.length);
        }
        return new KeyPair(secret);
    }

    public PublicKey publicKey() {
        return publicKey;
    }

    /** Returns the private key in the format of {@code wg genkey}. Use it only for the key file (mode 0600). */
    public byte[] fileContent() {
        byte[] base64 = Base64.getEncoder().encode(secret);
        byte[] line = Arrays.copyOf(base64, base64.length + 1);
        line[base64.length] = '\n';
        return line;
    }

    String privateHex() {
        return HexFormat.of().formatHex(secret);
    }

    String privateBase64() {
        return Base64.getEncoder().encodeToString(secret);
    }

    /** Derives the public key by a key agreement with the base point (RFC 7748 section 6.1). */
    private static PublicKey derive(byte[] secret) {
        try {
            KeyFactory keys = KeyFactory.getInstance("X25519");
            KeyAgreement agreement = KeyAgreement.getInstance("X25519");
            agreement.init(keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, secret)));
            agreement.doPhase(keys.generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, BASE_POINT)), true);
            return PublicKey.of(agreement.generateSecret());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no X25519", e);
        }
    }

    @Override
    public String toString() {
        return "KeyPair[" + publicKey + "]";
    }
}
