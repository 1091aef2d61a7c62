package dev.vt.agent.secret;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;

/** Parses a canonical secrets file: a header, then {@code KEY=VALUE} lines. */
public final class SecretValues {
    private static final byte[] BASE64 = "base64:".getBytes(StandardCharsets.US_ASCII);

    private SecretValues() {}

    /** Returns the values by key, in file order, skipping malformed lines. The caller must wipe them. */
    public static Map<String, byte[]> of(byte[] file) {
        Map<String, byte[]> out = new LinkedHashMap<>();
        int begin = 0;
        while (begin < file.length) {
            int end = begin;
            while (end < file.length && file[end] != '\n') {
                end++;
            }
            add(file, begin, end, out);
            begin = end + 1;
        }
        return out;
    }

    private static void add(byte[] file, int begin, int end, Map<String, byte[]> out) {
        int equals = begin;
        while (equals < end && file[equals] != '=') {
            equals++;
        }
        if (equals == end || file[begin] == '#') {
            return;
        }
        byte[] value = Arrays.copyOfRange(file, equals + 1, end);
        if (value.length > BASE64.length && Arrays.equals(value, 0, BASE64.length, BASE64, 0, BASE64.length)) {
            try {
                value = Base64.getDecoder().decode(Arrays.copyOfRange(value, BASE64.length, value.length));
            } catch (IllegalArgumentException e) {
                return;
            }
        }
        out.put(new String(file, begin, equals - begin, StandardCharsets.US_ASCII), value);
    }
}
