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
 * One part of a keyset that was split, as it is kept on a stick or on paper: {@code vt-share:} and groups of four characters of Crockford's
 * base 32, which takes O for 0 and I and L for 1.
 *
 * <pre>
 * format u8 | set u32 | threshold u8 | number u8 | value | first 4 bytes of the SHA-256 of all before
 * </pre>
 *
 * @param set the same in all shares of one splitting, and in no others
 * @param threshold how many of the set it takes
 * @param number of this one, from 1
 */
record KeyShare(int set, int threshold, int number, byte[] value) {
    private static final String PREFIX = "vt-share:";
    private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final byte FORMAT = 1;
    private static final int HEADER = 7;
    private static final int CHECKSUM = 4;
    private static final int GROUP = 4;
    private static final int GROUPS_PER_LINE = 8;

    /** Lines of at most 40 characters. */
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
     * All shares in a text, one after another; lines that begin with {@code #} say nothing.
     *
     * @param where it is from, for the exception
     * @throws IllegalArgumentException if there is none, or one is damaged; quotes nothing of it
     */
    static List<KeyShare> parse(String text, String where) {
        String symbols =
                text.replaceAll("(?m)^\\s*#.*$", "").replaceAll("[\\s-]", "").toUpperCase(Locale.ROOT);
        // Without its dash, as all are now.
        String[] parts = symbols.split("VTSHARE:", -1);
        if (parts.length < 2 || !parts[0].isEmpty()) {
            throw new IllegalArgumentException("there is no share in " + where);
        }
        List<KeyShare> out = new ArrayList<>();
        for (int i = 1; i < parts.length; i++) {
            out.add(decode(parts[i], parts.length == 2 ? where : where + ", number " + i + " there,"));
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
            throw new IllegalArgumentException("the share in " + where + " is of a newer version of vt");
        }
        int set = body.getInt();
        int threshold = body.get() & 0xff;
        int number = body.get() & 0xff;
        if (threshold < 2 || number == 0) {
            // The value at 0 is the secret itself: whoever made such a share would choose what is restored.
            throw damaged(where);
        }
        byte[] value = new byte[body.remaining()];
        body.get(value);
        return new KeyShare(set, threshold, number, value);
    }

    private static IllegalArgumentException damaged(String where) {
        return new IllegalArgumentException("the share in " + where + " is not whole: compare it with the original");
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
