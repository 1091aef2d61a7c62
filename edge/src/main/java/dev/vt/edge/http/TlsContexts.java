package dev.vt.edge.http;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManagerFactory;

/** Builds the BoringSSL context of one certificate. */
final class TlsContexts {
    private static final Pattern PKCS8 = Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END PRIVATE KEY-----");
    /** In memory only; unlike PKCS12 it derives no keys, which would take milliseconds per certificate. */
    private static final String KEY_STORE = "JKS";

    /** For TLS 1.2, only AEAD ciphers with forward secrecy. The TLS 1.3 ciphers of BoringSSL are not configurable. */
    private static final List<String> CIPHERS = List.of(
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    private static final ApplicationProtocolConfig ALPN = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2,
            ApplicationProtocolNames.HTTP_1_1);

    private TlsContexts() {}

    /** The caller must release the context. */
    static SslContext create(String chainPem, String keyPem) throws GeneralSecurityException, IOException {
        X509Certificate[] chain = CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(chainPem.getBytes(StandardCharsets.US_ASCII)))
                .stream()
                .map(X509Certificate.class::cast)
                .toArray(X509Certificate[]::new);
        if (chain.length == 0) {
            throw new CertificateException("the chain is empty");
        }
        return create(privateKey(keyPem, chain[0].getPublicKey()), chain);
    }

    /** The caller must release the context. */
    static SslContext create(PrivateKey key, X509Certificate... chain) throws GeneralSecurityException, IOException {
        SslContext context = SslContextBuilder.forServer(key, chain)
                .sslProvider(SslProvider.OPENSSL_REFCNT)
                .keyStoreType(KEY_STORE)
                .trustManager(emptyTrustStore())
                .protocols("TLSv1.3", "TLSv1.2")
                .ciphers(CIPHERS)
                .applicationProtocolConfig(ALPN)
                .option(OpenSslContextOption.USE_TASKS, false)
                .build();
        OpenSslSessionContext sessions = (OpenSslSessionContext) context.sessionContext();
        // Resumption by tickets only, with keys that BoringSSL creates and rotates.
        sessions.setSessionCacheEnabled(false);
        sessions.setTicketKeys();
        return context;
    }

    private static PrivateKey privateKey(String pem, PublicKey certified) throws GeneralSecurityException {
        String algorithm = switch (certified.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> throw new InvalidKeySpecException("the key is neither ECDSA nor RSA");
        };
        Matcher body = PKCS8.matcher(pem);
        if (!body.find()) {
            throw new InvalidKeySpecException("the key is not in PKCS #8 format");
        }
        PrivateKey key = KeyFactory.getInstance(certified.getAlgorithm())
                .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(body.group(1))));
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        if (!signature.verify(signed)) {
            throw new InvalidKeySpecException("the key does not match the certificate");
        }
        return key;
    }

    /** No client certificates are requested; by default every context would load the system's CAs. */
    private static TrustManagerFactory emptyTrustStore() throws GeneralSecurityException, IOException {
        KeyStore empty = KeyStore.getInstance(KEY_STORE);
        empty.load(null, null);
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(empty);
        return factory;
    }
}
