package dev.vt.control.network.certificate;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/**
 * Finds certificates and private keys in loosely formatted text: with any line endings, indented, on one line, with
 * escaped line breaks, or among other text. Messages never quote the input.
 */
final class PemBlocks {
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----");
    private static final Pattern FILLER = Pattern.compile("\\\\[rn]|[\\s\\p{Z}\\p{Cf}]");
    private static final Set<String> CERTIFICATES =
            Set.of("CERTIFICATE", "X509 CERTIFICATE", "TRUSTED CERTIFICATE", "PKCS7");
    private static final String DECRYPT = "openssl pkey -in ENCRYPTED.key -out plain.key";

    private record Block(String label, String body) {}

    private PemBlocks() {}

    /** In the order of the text, each once. */
    static List<X509Certificate> certificates(String text) {
        List<Block> blocks = blocks(text);
        Set<X509Certificate> found = new LinkedHashSet<>();
        int number = 0;
        for (Block block : blocks) {
            if (CERTIFICATES.contains(block.label())) {
                number++;
                try {
                    CertificateFactory factory = CertificateFactory.getInstance("X.509");
                    InputStream der =
                            new ByteArrayInputStream(Base64.getDecoder().decode(block.body()));
                    // OpenSSL's trust settings follow a trusted certificate and are no part of it.
                    (block.label().startsWith("TRUSTED")
                                    ? List.of(factory.generateCertificate(der))
                                    : factory.generateCertificates(der))
                            .forEach(certificate -> found.add((X509Certificate) certificate));
                } catch (CertificateException | IllegalArgumentException damaged) {
                    throw invalid("certificate " + number + " is damaged", "copy or download it again");
                }
            }
        }
        if (found.isEmpty()) {
            throw invalid(
                    "no certificate was found" + instead(blocks),
                    "give the file with the line -----BEGIN CERTIFICATE-----, such as fullchain.pem");
        }
        return List.copyOf(found);
    }

    /** The one private key of the text: PKCS #8, PKCS #1 or SEC 1. */
    static PrivateKey privateKey(String text) {
        List<Block> blocks = blocks(text);
        List<Block> keys = blocks.stream()
                .filter(block -> block.label().endsWith("PRIVATE KEY"))
                .distinct()
                .toList();
        if (keys.isEmpty()) {
            throw invalid(
                    "no private key was found" + instead(blocks),
                    "give the file with the line -----BEGIN PRIVATE KEY-----, such as privkey.pem");
        }
        if (keys.size() > 1) {
            throw invalid("the file has " + keys.size() + " private keys", "keep only the key of the certificate");
        }
        Block key = keys.getFirst();
        if (key.label().startsWith("ENCRYPTED") || key.body().startsWith("Proc-Type")) {
            throw invalid("the private key is protected by a passphrase", DECRYPT);
        }
        String pem = "-----BEGIN " + key.label() + "-----\n" + key.body() + "\n-----END " + key.label() + "-----\n";
        try (PEMParser parser = new PEMParser(new StringReader(pem))) {
            Object parsed = parser.readObject();
            PrivateKeyInfo info =
                    parsed instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : (PrivateKeyInfo) parsed;
            return new JcaPEMKeyConverter().getPrivateKey(info);
        } catch (IOException | IllegalArgumentException | IllegalStateException | ClassCastException damaged) {
            // Bouncy Castle's ASN.1 parser throws the unchecked ones on malformed input. The cause could quote the key.
            throw invalid(
                    "the private key is damaged, or is not an RSA or EC key in PEM form",
                    "check it with: openssl pkey -in FILE -noout");
        }
    }

    private static List<Block> blocks(String text) {
        List<Block> blocks = new ArrayList<>();
        Matcher begin = BEGIN.matcher(text);
        while (begin.find()) {
            int end = text.indexOf("-----", begin.end());
            if (end < 0 || !text.startsWith("-----END " + begin.group(1) + "-----", end)) {
                throw invalid(
                        "a " + begin.group(1) + " block is incomplete: its END line is missing",
                        "copy or download the file again");
            }
            blocks.add(new Block(
                    begin.group(1),
                    FILLER.matcher(text.substring(begin.end(), end)).replaceAll("")));
        }
        return blocks;
    }

    private static String instead(List<Block> blocks) {
        return blocks.isEmpty() ? "" : ", only a " + blocks.getFirst().label() + " block";
    }

    static ProblemException invalid(String detail, String hint) {
        return new ProblemException(
                Problem.of(ErrorCode.INVALID_ARGUMENT, detail).withHint(hint));
    }
}
