package dev.vt.control.crypto.masterkey;

import dev.vt.kernel.Digests;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * One share of a split keyset, in a text form for removable media or paper: {@code vt-share:} followed by groups of
 * four characters in Crockford's base 32, which reads O as 0, and I and L as 1.
 *
 * <pre>
 * format u8 | set u32 | threshold u8 | number u8 | value | first 4 bytes of the SHA-256 of the preceding bytes
 * </pre>
 *
 * @param set a random id common to all shares of one split
 * @param threshold the number of shares needed to restore the keyset
 * @param number the number of this share, from 1
 */
record KeyShare(int set, int threshold, int number, byte[] value) {
    private static final String PREFIX = "vt-share:";
    private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final byte FORMAT = 1;
    private static final int HEADER = 7;
    private static final int CHECKSUM = 4;
    private static final int GROUP = 4;
    private static final int GROUPS_PER_LINE = 8;

    /** Formats the share in lines of at most 40 characters. */
    String text() {
        byte[] body = ByteBuffer.allocate(HEADER + value.length)
                .put(FORMAT)
                .putInt(set)
                .put((byte) threshold)
                .put((byte) number)
                .put(value)
                .array();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(body);
        all.write(Digests.sha256(body), 0, CHECKSUM);
        String symbols = encode(all.toByteArray());
        StringBuilder out = new StringBuilder(PREFIX);
        for (int at = 0; at < symbols.length(); at += GROUP) {
            out.append(at % (GROUP * GROUPS_PER_LINE) == 0 ? '\n' : '-');
            out.append(symbols, at, Math.min(at + GROUP, symbols.length()));
        }
        return out.append('\n').toString();
    }

    /**
     * Parses all shares in a text. Lines that start with {@code #} are comments.
     *
     * @param where the source of the text, for error messages
     * @throws IllegalArgumentException if there is no share or one is corrupt; the message never quotes the text
     */
    static List<KeyShare> parse(String text, String where) {
        String symbols =
                text.replaceAll("(?m)^\\s*#.*$", "").replaceAll("[\\s-]", "").toUpperCase(Locale.ROOT);
        // All dashes were removed above, including the one in the prefix.
        String[] parts = symbols.split("VTSHARE:", -1);
        if (parts.length < 2 || !parts[0].isEmpty()) {
            throw new IllegalArgumentException("no share found in " + where);
        }
        List<KeyShare> out = new ArrayList<>();
        for (int i = 1; i < parts.length; i++) {
            out.add(decode(parts[i], parts.length == 2 ? where : where + " (number " + i + " in that input)"));
        }
        return out;
    }

    private static KeyShare decode(String symbols, String where) {
        byte[] all = new byte[symbols.length() * 5 / 8];
        int buffer = 0;
        int bits = 0;
        int at = 0;
        for (int i = 0; i < symbols.length(); i++) {
            char symbol = symbols.charAt(i);
            int value = ALPHABET.indexOf(
                    switch (symbol) {
                        case 'O' -> '0';
                        case 'I', 'L' -> '1';
                        default -> symbol;
                    });
            if (value < 0) {
                throw damaged(where);
            }
            buffer = (buffer << 5 | value) & 0xfff;
            bits += 5;
            if (bits >= 8) {
                bits -= 8;
                all[at++] = (byte) (buffer >> bits);
            }
        }
        int length = all.length - CHECKSUM;
        if (length <= HEADER
                || !MessageDigest.isEqual(
                        Arrays.copyOf(Digests.sha256(Arrays.copyOf(all, length)), CHECKSUM),
                        Arrays.copyOfRange(all, length, all.length))) {
            throw damaged(where);
        }
        ByteBuffer body = ByteBuffer.wrap(all, 0, length);
        if (body.get() != FORMAT) {
            throw new IllegalArgumentException("the share in " + where + " was created by a newer version of vt");
        }
        int set = body.getInt();
        int threshold = body.get() & 0xff;
        int number = body.get() & 0xff;
        if (threshold < 2 || number == 0) {
            // The value at 0 is the secret itself, so the author of such a share could choose the restored keyset.
            throw damaged(where);
        }
        byte[] value = new byte[body.remaining()];
        body.get(value);
        return new KeyShare(set, threshold, number, value);
    }

    private static IllegalArgumentException damaged(String where) {
        return new IllegalArgumentException(
                "the share in " + where + " is incomplete or corrupt: compare it with the original");
    }

    private static String encode(byte[] bytes) {
        StringBuilder out = new StringBuilder();
        int buffer = 0;
        int bits = 0;
        for (byte each : bytes) {
            buffer = (buffer << 8 | each & 0xff) & 0xfff;
            bits += 8;
            while (bits >= 5) {
                bits -= 5;
                out.append(ALPHABET.charAt(buffer >> bits & 31));
            }
        }
        if (bits > 0) {
            out.append(ALPHABET.charAt(buffer << 5 - bits & 31));
        }
        return out.toString();
    }

    @Override
    public String toString() {
        return "KeyShare[" + number + ", redacted]";
    }
}
