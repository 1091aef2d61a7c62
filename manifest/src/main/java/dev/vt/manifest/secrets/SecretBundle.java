package dev.vt.manifest.secrets;

import dev.vt.kernel.Digests;
import dev.vt.manifest.secrets.SecretFinding.Code;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The secrets of an environment, by key. {@code parse(canonical(m)) = m}, and the canonical form of an accepted file is
 * a fixed point.
 */
public final class SecretBundle implements AutoCloseable {
    public static final String HEADER = "# VT_SECRETS_V1";
    public static final Pattern KEY = Pattern.compile("[A-Za-z_][A-Za-z0-9_.-]{0,127}");
    public static final String KEY_RULE =
            "a key starts with a letter or _ and has up to 128 letters, digits, _, . and -";
    public static final int MAX_KEYS = 256;
    public static final int MAX_CANONICAL_BYTES = 256 << 10;
    public static final int MAX_PLAIN_BYTES = 8 << 10;
    public static final int MAX_VALUE_BYTES = 64 << 10;

    static final byte[] BASE64 = "base64:".getBytes(StandardCharsets.US_ASCII);

    /** The result of building a bundle from a file or a set of values. */
    public sealed interface Result {
        /** A valid bundle, which the caller must close. */
        record Accepted(SecretBundle bundle) implements Result {}

        /** All validation errors, in file order. */
        record Rejected(List<SecretFinding> findings) implements Result {
            public Rejected {
                findings = List.copyOf(findings);
            }
        }
    }

    private final SortedMap<String, SecretBytes> values;

    private SecretBundle(SortedMap<String, SecretBytes> values) {
        this.values = values;
    }

    public static SecretBundle empty() {
        return new SecretBundle(new TreeMap<>());
    }

    /** Parses a file in format v1. Never throws. */
    public static Result parse(byte[] file) {
        SecretFileParser parser = new SecretFileParser(file);
        SortedMap<String, SecretBytes> values = parser.parse();
        return checked(values, parser.findings());
    }

    /** Takes ownership of the values. They are wiped when the bundle is closed, or immediately if they are rejected. */
    public static Result of(Map<String, SecretBytes> values) {
        List<SecretFinding> findings = new ArrayList<>();
        new TreeMap<>(values).forEach((key, value) -> {
            if (!KEY.matcher(key).matches()) {
                findings.add(new SecretFinding(Code.KEY, 0, null));
            } else if (value.size() > MAX_VALUE_BYTES) {
                findings.add(new SecretFinding(Code.TOO_LARGE, 0, key));
            }
        });
        return checked(new TreeMap<>(values), findings);
    }

    private static Result checked(SortedMap<String, SecretBytes> values, List<SecretFinding> found) {
        List<SecretFinding> findings = new ArrayList<>(found);
        SecretBundle bundle = new SecretBundle(values);
        if (values.size() > MAX_KEYS) {
            findings.add(new SecretFinding(Code.TOO_MANY_KEYS, 0, null));
        }
        if (findings.isEmpty()) {
            try (SecretBytes canonical = bundle.canonical()) {
                if (canonical.size() > MAX_CANONICAL_BYTES) {
                    findings.add(new SecretFinding(Code.TOO_LARGE, 0, null));
                }
            }
        }
        if (findings.isEmpty()) {
            return new Result.Accepted(bundle);
        }
        bundle.close();
        return new Result.Rejected(findings);
    }

    /** Returns the values by key, in byte order. They are wiped when this bundle is closed. */
    public SortedMap<String, SecretBytes> values() {
        return Collections.unmodifiableSortedMap(values);
    }

    /** Returns the keys, sorted. */
    public List<String> keys() {
        return List.copyOf(values.keySet());
    }

    /** Returns the canonical file, as delivered to workloads. The caller closes it. */
    public SecretBytes canonical() {
        WipingOutput out = new WipingOutput();
        out.writeBytes((HEADER + "\n").getBytes(StandardCharsets.US_ASCII));
        values.forEach((key, secret) -> {
            byte[] value = secret.reveal();
            out.writeBytes(key.getBytes(StandardCharsets.US_ASCII));
            out.write('=');
            if (isPlain(value)) {
                out.writeBytes(value);
            } else {
                out.writeBytes(BASE64);
                byte[] encoded = Base64.getEncoder().encode(value);
                out.writeBytes(encoded);
                Arrays.fill(encoded, (byte) 0);
            }
            out.write('\n');
        });
        return out.take();
    }

    /**
     * Returns the SHA-256 of the canonical form in hexadecimal. For offline use only, because short values can be
     * guessed from it.
     */
    public String contentSha256() {
        try (SecretBytes canonical = canonical()) {
            return Digests.sha256Hex(canonical.reveal());
        }
    }

    private static boolean isPlain(byte[] value) {
        return value.length <= MAX_PLAIN_BYTES
                && !SecretFileParser.startsWith(value, 0, value.length, BASE64)
                && SecretFileParser.firstMalformed(value, 0, value.length) < 0
                && !SecretFileParser.hasControl(value, 0, value.length);
    }

    @Override
    public void close() {
        values.values().forEach(SecretBytes::close);
    }

    @Override
    public String toString() {
        return "SecretBundle[" + values.size() + " keys]";
    }

    /** A buffer that is wiped when its content is taken. Growing it may still leave copies on the heap. */
    private static final class WipingOutput extends ByteArrayOutputStream {
        WipingOutput() {
            super(MAX_PLAIN_BYTES);
        }

        SecretBytes take() {
            SecretBytes taken = SecretBytes.owning(toByteArray());
            Arrays.fill(buf, (byte) 0);
            return taken;
        }
    }
}
