package dev.vt.control.crypto.ca;

import dev.vt.kernel.Digests;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;

/** Signs X.509 certificates (RFC 5280) with the cluster's CA key. Thread-safe. */
public final class CertificateAuthority {
    private static final String CURVE = "secp256r1";
    private static final Duration AUTHORITY_LIFE = Duration.ofDays(3650);
    // The clock of a joining machine may be behind.
    private static final Duration BACKDATED = Duration.ofHours(1);

    private final PrivateKey key;
    private final X509Certificate certificate;
    private final Supplier<Duration> life;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    private CertificateAuthority(PrivateKey key, X509Certificate certificate, Supplier<Duration> life, Clock clock) {
        this.key = key;
        this.certificate = certificate;
        this.life = life;
        this.clock = clock;
    }

    /** A certificate chain and its private key. */
    public record Identity(PrivateKey key, List<X509Certificate> chain) {
        public Identity {
            chain = List.copyOf(chain);
        }
    }

    /**
     * Creates a CA with a new key, in memory only.
     *
     * @param life the lifetime of issued certificates, read for each certificate
     */
    public static CertificateAuthority create(Supplier<Duration> life, Clock clock) {
        try {
            KeyPair pair = newKeyPair();
            Instant now = clock.instant();
            X500Name name = new X500NameBuilder(BCStyle.INSTANCE)
                    .addRDN(BCStyle.O, "vt")
                    .addRDN(BCStyle.CN, "vt cluster authority " + HexFormat.of().formatHex(randomBytes(4)))
                    .build();
            X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    name,
                    serial(new SecureRandom()),
                    Date.from(now.minus(BACKDATED)),
                    Date.from(now.plus(AUTHORITY_LIFE)),
                    name,
                    pair.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic()));
            return new CertificateAuthority(pair.getPrivate(), sign(builder, pair.getPrivate()), life, clock);
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new CertificateAuthorityException("cannot create the CA certificate", e);
        }
    }

    /**
     * Restores a CA from the results of {@link #encodedKey} and {@link #pem}.
     *
     * @throws CertificateAuthorityException if the key or the certificate cannot be parsed
     */
    static CertificateAuthority restore(byte[] encodedKey, String pem, Supplier<Duration> life, Clock clock) {
        try {
            PrivateKey key = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encodedKey));
            return new CertificateAuthority(key, readPem(pem), life, clock);
        } catch (IOException | GeneralSecurityException e) {
            throw new CertificateAuthorityException("the stored CA key or certificate is corrupt", e);
        }
    }

    /** Returns the private key in PKCS#8 form. The caller must wipe it. */
    byte[] encodedKey() {
        return key.getEncoded();
    }

    public X509Certificate certificate() {
        return certificate;
    }

    /** Creates a key and a TLS server certificate for a server of this cluster. Neither is stored. */
    public Identity serverIdentity(List<String> hostNames, List<String> addresses) {
        try {
            KeyPair pair = newKeyPair();
            List<GeneralName> names = new ArrayList<>();
            hostNames.forEach(host -> names.add(new GeneralName(GeneralName.dNSName, host)));
            addresses.forEach(address -> names.add(new GeneralName(GeneralName.iPAddress, address)));
            X509Certificate server = issue(
                    subject("vt server", "server"), pair.getPublic(), List.of(KeyPurposeId.id_kp_serverAuth), names);
            return new Identity(pair.getPrivate(), List.of(server, certificate));
        } catch (GeneralSecurityException e) {
            throw new CertificateAuthorityException("cannot create a server certificate", e);
        }
    }

    /**
     * A fresh key and certificate for the hostname of an HTTP route. It has no common name and is not valid for clients, so it
     * identifies no server, node or edge.
     */
    public Identity routeIdentity(String hostname) {
        try {
            KeyPair pair = newKeyPair();
            X509Certificate leaf = issue(
                    new X500NameBuilder(BCStyle.INSTANCE)
                            .addRDN(BCStyle.OU, "route")
                            .build(),
                    pair.getPublic(),
                    List.of(KeyPurposeId.id_kp_serverAuth),
                    List.of(new GeneralName(GeneralName.dNSName, hostname)));
            return new Identity(pair.getPrivate(), List.of(leaf));
        } catch (GeneralSecurityException e) {
            throw new CertificateAuthorityException("cannot create the certificate of a route", e);
        }
    }

    /**
     * Signs the certificate request of a node or edge. The subject and extensions in the request are ignored.
     *
     * @param id becomes the common name
     * @param kind {@code node} or {@code edge}; becomes the organizational unit
     * @param clusterId goes into the subject alternative name {@code vt://<cluster>/<kind>/<id>}
     * @throws InvalidRequestException if the bytes are not a self-signed request for an EC P-256 key
     */
    public X509Certificate signMember(byte[] requestDer, String id, String kind, String clusterId) {
        PublicKey publicKey = requestedKey(requestDer);
        GeneralName name =
                new GeneralName(GeneralName.uniformResourceIdentifier, "vt://" + clusterId + "/" + kind + "/" + id);
        return issue(subject(id, kind), publicKey, List.of(KeyPurposeId.id_kp_clientAuth), List.of(name));
    }

    /**
     * Signs the certificate request of a joining server, for both client and server authentication.
     *
     * @param hosts the names and IP addresses at which other servers reach it
     * @throws InvalidRequestException if the bytes are not a self-signed request for an EC P-256 key
     */
    public X509Certificate signServer(byte[] requestDer, String id, String clusterId, List<String> hosts) {
        return server(requestedKey(requestDer), id, clusterId, hosts);
    }

    /**
     * Like {@link #signServer}, for a server that holds the CA key: the first server, or one that renews its own
     * certificate.
     */
    public ServerIdentity newServer(String id, String clusterId, List<String> hosts) {
        try {
            KeyPair pair = newKeyPair();
            return new ServerIdentity(
                    pair.getPrivate(), server(pair.getPublic(), id, clusterId, hosts), List.of(certificate));
        } catch (GeneralSecurityException e) {
            throw new CertificateAuthorityException("cannot create this server's key and certificate", e);
        }
    }

    private X509Certificate server(PublicKey publicKey, String id, String clusterId, List<String> hosts) {
        List<GeneralName> names = new ArrayList<>();
        names.add(new GeneralName(GeneralName.uniformResourceIdentifier, "vt://" + clusterId + "/server/" + id));
        for (String host : hosts) {
            boolean address = host.contains(":") || host.matches("[0-9.]+");
            names.add(new GeneralName(address ? GeneralName.iPAddress : GeneralName.dNSName, host));
        }
        return issue(
                subject(id, "server"),
                publicKey,
                List.of(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth),
                names);
    }

    /** Returns whether this CA signed the certificate. Expiry is not checked. */
    public boolean signed(X509Certificate other) {
        return signed(certificate, other);
    }

    static boolean signed(X509Certificate authority, X509Certificate other) {
        try {
            other.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            // The certificate has another issuer or is corrupt.
            return false;
        }
    }

    /**
     * Returns the public key of a certificate request.
     *
     * @throws InvalidRequestException if the bytes are not a self-signed request for an EC P-256 key
     */
    public static PublicKey requestedKey(byte[] requestDer) {
        try {
            JcaPKCS10CertificationRequest request = new JcaPKCS10CertificationRequest(requestDer);
            PublicKey publicKey = request.getPublicKey();
            if (!isP256(publicKey)) {
                throw new InvalidRequestException("the key must be EC P-256", null);
            }
            if (!request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(publicKey))) {
                throw new InvalidRequestException("the certificate request is not signed by its own key", null);
            }
            return publicKey;
        } catch (IOException | GeneralSecurityException | PKCSException | OperatorCreationException e) {
            throw new InvalidRequestException("not a PKCS#10 certificate request", e);
        } catch (IllegalArgumentException | IllegalStateException | ClassCastException e) {
            // Bouncy Castle's ASN.1 parser throws these on malformed input.
            throw new InvalidRequestException("not a PKCS#10 certificate request", e);
        }
    }

    private static boolean isP256(PublicKey publicKey) throws GeneralSecurityException {
        AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
        curve.init(new ECGenParameterSpec(CURVE));
        ECParameterSpec p256 = curve.getParameterSpec(ECParameterSpec.class);
        return publicKey instanceof ECPublicKey ec
                && ec.getParams().getCurve().equals(p256.getCurve())
                && ec.getParams().getOrder().equals(p256.getOrder());
    }

    private X509Certificate issue(
            X500Name subject, PublicKey publicKey, List<KeyPurposeId> purposes, List<GeneralName> names) {
        Instant now = clock.instant();
        try {
            X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    certificate,
                    serial(random),
                    Date.from(now.minus(BACKDATED)),
                    Date.from(now.plus(life.get())),
                    toPrincipal(subject),
                    publicKey);
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(
                    Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes.toArray(KeyPurposeId[]::new)));
            if (!names.isEmpty()) {
                builder.addExtension(
                        Extension.subjectAlternativeName, false, new GeneralNames(names.toArray(GeneralName[]::new)));
            }
            addAuthorityKeyIdentifier(builder);
            return sign(builder, key);
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new CertificateAuthorityException("cannot sign a certificate", e);
        }
    }

    /** Strict verifiers, such as Python 3.13, require it. A CA of an earlier release has no key identifier to refer to. */
    private void addAuthorityKeyIdentifier(X509v3CertificateBuilder builder) throws IOException {
        byte[] extension = certificate.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        if (extension != null) {
            SubjectKeyIdentifier own =
                    SubjectKeyIdentifier.getInstance(JcaX509ExtensionUtils.parseExtensionValue(extension));
            builder.addExtension(
                    Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(own.getKeyIdentifier()));
        }
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException, OperatorCreationException {
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
    }

    private static javax.security.auth.x500.X500Principal toPrincipal(X500Name name) throws IOException {
        return new javax.security.auth.x500.X500Principal(name.getEncoded());
    }

    private static X500Name subject(String commonName, String unit) {
        return new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.OU, unit)
                .addRDN(BCStyle.CN, commonName)
                .build();
    }

    private static KeyPair newKeyPair() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(CURVE));
        return generator.generateKeyPair();
    }

    private static BigInteger serial(SecureRandom random) {
        // RFC 5280 4.1.2.2: positive, at most 20 octets.
        return new BigInteger(159, random).add(BigInteger.ONE);
    }

    private static byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }

    /** Returns the SHA-256 of the certificate as 64 hexadecimal digits. */
    public static String fingerprint(X509Certificate certificate) {
        try {
            return Digests.sha256Hex(certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new CertificateAuthorityException("cannot encode a certificate", e);
        }
    }

    /** Returns the CA certificate in PEM form. */
    public String pem() {
        return pem(certificate);
    }

    public static String pem(X509Certificate certificate) {
        StringWriter out = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(out)) {
            writer.writeObject(certificate);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return out.toString();
    }

    /** @throws CertificateAuthorityException if the text is not a certificate */
    static X509Certificate certificate(String pem) {
        try {
            return readPem(pem);
        } catch (IOException | GeneralSecurityException e) {
            throw new CertificateAuthorityException("the CA certificate is corrupt", e);
        }
    }

    private static X509Certificate readPem(String text) throws IOException, GeneralSecurityException {
        try (PEMParser parser = new PEMParser(new StringReader(text))) {
            Object holder = parser.readObject();
            if (holder instanceof org.bouncycastle.cert.X509CertificateHolder found) {
                return new JcaX509CertificateConverter().getCertificate(found);
            }
            throw new CertificateAuthorityException("the CA's PEM text contains no certificate", null);
        }
    }
}
