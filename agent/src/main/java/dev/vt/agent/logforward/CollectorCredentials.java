package dev.vt.agent.logforward;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The credentials and trusted CAs for a log collector. They are optional secrets of the environment that the
 * configuration names (ADR 151).
 *
 * <pre>
 * NAME_HEADERS      one "Header: value" per line; for OTLP
 * NAME_CLIENT_PEM   client certificate, its chain, and its key in PKCS #8
 * NAME_CA_PEM       CA certificates that replace the system's
 * </pre>
 */
final class CollectorCredentials {
    private static final Pattern HEADER = Pattern.compile("([!#-'*+.0-9A-Z^_`a-z|~-]+):[ \t]*([!-~][ -~\t]*)");
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");

    private final String name;
    private final Map<String, byte[]> values;

    /** @param values secret values by name; parsed copies last no longer than one connection */
    CollectorCredentials(String name, Map<String, byte[]> values) {
        this.name = name;
        this.values = Map.copyOf(values);
    }

    private Optional<String> value(String what) {
        byte[] value = values.get(name.toUpperCase(Locale.ROOT).replace('-', '_') + what);
        return value == null ? Optional.empty() : Optional.of(new String(value, StandardCharsets.ISO_8859_1));
    }

    /** Returns the headers to send with each request. */
    Map<String, String> headers() throws IOException {
        Map<String, String> out = new TreeMap<>();
        for (String line : value("_HEADERS")
                .orElse("")
                .lines()
                .filter(each -> !each.isBlank())
                .toList()) {
            Matcher header = HEADER.matcher(line.strip());
            if (!header.matches()) {
                throw new IOException("the headers for the log collector " + name
                        + " contain a line that is not in the form 'Name: value'");
            }
            out.put(header.group(1), header.group(2));
        }
        return out;
    }

    SSLContext tls() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys(), authorities(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificates for the log collector " + name + " cannot be used", e);
        }
    }

    /** Returns null to use the system's CAs. */
    private TrustManager @Nullable [] authorities() throws IOException, GeneralSecurityException {
        Optional<String> pem = value("_CA_PEM");
        if (pem.isEmpty()) {
            return null;
        }
        KeyStore trusted = empty();
        int number = 0;
        for (Certificate each : certificates(pem.get())) {
            trusted.setCertificateEntry("ca-" + number++, each);
        }
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(trusted);
        return managers.getTrustManagers();
    }

    private KeyManager[] keys() throws IOException, GeneralSecurityException {
        Optional<String> pem = value("_CLIENT_PEM");
        if (pem.isEmpty()) {
            return new KeyManager[0];
        }
        Matcher key = KEY.matcher(pem.get());
        if (!key.find()) {
            throw new IOException("the client certificate for the log collector " + name + " has no key in PKCS #8");
        }
        KeyStore own = empty();
        own.setKeyEntry(
                "client",
                privateKey(Base64.getMimeDecoder().decode(key.group(1))),
                new char[0],
                certificates(key.replaceFirst("")).toArray(Certificate[]::new));
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(own, new char[0]);
        return managers.getKeyManagers();
    }

    private static KeyStore empty() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static List<X509Certificate> certificates(String pem) throws GeneralSecurityException {
        Collection<? extends Certificate> found = CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.ISO_8859_1)));
        return found.stream().map(X509Certificate.class::cast).toList();
    }

    private static PrivateKey privateKey(byte[] encoded) throws GeneralSecurityException {
        PKCS8EncodedKeySpec spec = new PKCS8EncodedKeySpec(encoded);
        try {
            return KeyFactory.getInstance("EC").generatePrivate(spec);
        } catch (InvalidKeySpecException other) {
            return KeyFactory.getInstance("RSA").generatePrivate(spec);
        }
    }
}
