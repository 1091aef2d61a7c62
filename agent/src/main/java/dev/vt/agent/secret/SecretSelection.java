package dev.vt.agent.secret;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Reduces a secrets file, which has a header and one {@code KEY=VALUE} line per secret, to the secrets of one process. */
public final class SecretSelection {
    private SecretSelection() {}

    /**
     * Returns a new file, and wipes the given one. A secret that does not exist is left out.
     *
     * @param only the key in the file for each key of the result
     */
    public static byte[] apply(byte[] file, Map<String, String> only) {
        int header = Math.min(file.length, indexOf(file, '\n', 0) + 1);
        // Each buffer holds the rest of a line from its equals sign. Values never become strings.
        Map<String, ByteBuffer> values = new HashMap<>();
        for (int start = header, end; start < file.length; start = end) {
            end = Math.min(file.length, indexOf(file, '\n', start) + 1);
            int equals = Math.min(end, indexOf(file, '=', start));
            values.put(
                    new String(file, start, equals - start, StandardCharsets.US_ASCII),
                    ByteBuffer.wrap(file, equals, end - equals));
        }
        Map<String, ByteBuffer> selected = new TreeMap<>();
        only.forEach((name, key) -> {
            ByteBuffer value = values.get(key);
            if (value != null) {
                selected.put(name, value.duplicate());
            }
        });
        int size = selected.entrySet().stream()
                .mapToInt(line -> line.getKey().length() + line.getValue().remaining())
                .sum();
        byte[] result = new byte[header + size];
        ByteBuffer out = ByteBuffer.wrap(result).put(file, 0, header);
        selected.forEach((name, value) ->
                out.put(name.getBytes(StandardCharsets.US_ASCII)).put(value));
        Arrays.fill(file, (byte) 0);
        return result;
    }

    /** Returns the length of the file if the character does not occur. */
    private static int indexOf(byte[] file, char wanted, int from) {
        int index = from;
        while (index < file.length && file[index] != wanted) {
            index++;
        }
        return index;
    }
}
