package dev.vt.agent.disk;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;

/**
 * Builds an ISO 9660 (ECMA-119) image of a few small files in one directory. Names are in lower case, which the
 * standard forbids but all systems accept. The output is deterministic.
 */
final class IsoImage {
    private static final int SECTOR = 2048;
    private static final int DESCRIPTOR = 16;
    private static final int PATHS_LITTLE = 18;
    private static final int PATHS_BIG = 19;
    private static final int DIRECTORY = 20;
    private static final int FILES = 21;
    private static final int PATHS_BYTES = 10;
    /** The length of a directory record, excluding the name. */
    private static final int RECORD = 33;

    private static final byte IS_DIRECTORY = 2;
    private static final String SELF = "\0";
    private static final String PARENT = "\1";
    /** The Unix epoch as years since 1900, month, day, hour, minute, second and time zone. */
    private static final byte[] EPOCH = {70, 1, 1, 0, 0, 0, 0};

    private IsoImage() {}

    /**
     * @param label the volume label, in upper case
     * @param files contents by name; the directory must fit in one sector, which holds about 40
     */
    static byte[] of(String label, SortedMap<String, byte[]> files) {
        int sectors =
                FILES + files.values().stream().mapToInt(IsoImage::sectors).sum();
        ByteBuffer image = ByteBuffer.allocate(sectors * SECTOR);
        descriptor(image.position(DESCRIPTOR * SECTOR), label, sectors);
        image.position((DESCRIPTOR + 1) * SECTOR)
                .put((byte) 255)
                .put(ascii("CD001"))
                .put((byte) 1);
        paths(image, PATHS_LITTLE, ByteOrder.LITTLE_ENDIAN);
        paths(image, PATHS_BIG, ByteOrder.BIG_ENDIAN);
        ByteBuffer directory = image.slice(DIRECTORY * SECTOR, SECTOR);
        record(directory, SELF, DIRECTORY, SECTOR, IS_DIRECTORY);
        record(directory, PARENT, DIRECTORY, SECTOR, IS_DIRECTORY);
        int at = FILES;
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            byte[] content = file.getValue();
            record(directory, file.getKey() + ";1", at, content.length, (byte) 0);
            image.position(at * SECTOR).put(content);
            at += sectors(content);
        }
        return image.array();
    }

    private static int sectors(byte[] content) {
        return Math.ceilDiv(content.length, SECTOR);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Writes the primary volume descriptor (ECMA-119 section 8.4). Unset text fields are spaces, and unset dates are
     * the digit 0.
     */
    private static void descriptor(ByteBuffer out, String label, int sectors) {
        out.put((byte) 1).put(ascii("CD001")).put((byte) 1).put((byte) 0);
        text(out, "", 32);
        text(out, label, 32);
        out.putLong(0);
        both(out, sectors);
        out.put(new byte[32]);
        bothShort(out, 1);
        bothShort(out, 1);
        bothShort(out, SECTOR);
        both(out, PATHS_BYTES);
        out.putInt(Integer.reverseBytes(PATHS_LITTLE)).putInt(0);
        out.putInt(PATHS_BIG).putInt(0);
        record(out, SELF, DIRECTORY, SECTOR, IS_DIRECTORY);
        text(out, "", 4 * 128 + 3 * 37);
        for (int date = 0; date < 4; date++) {
            out.put(ascii("0".repeat(16))).put((byte) 0);
        }
        out.put((byte) 1);
    }

    private static void text(ByteBuffer out, String text, int length) {
        out.put(ascii(text + " ".repeat(length - text.length())));
    }

    private static void paths(ByteBuffer image, int sector, ByteOrder order) {
        image.slice(sector * SECTOR, SECTOR)
                .order(order)
                .put((byte) 1)
                .put((byte) 0)
                .putInt(DIRECTORY)
                .putShort((short) 1);
    }

    /** Writes a directory record (ECMA-119 section 9.1). */
    private static void record(ByteBuffer out, String name, int sector, int length, byte flags) {
        int bytes = RECORD + name.length() + (name.length() + 1) % 2;
        int begin = out.position();
        out.put((byte) bytes).put((byte) 0);
        both(out, sector);
        both(out, length);
        out.put(EPOCH).put(flags).putShort((short) 0);
        bothShort(out, 1);
        out.put((byte) name.length()).put(ascii(name)).position(begin + bytes);
    }

    /** Writes a number in little-endian and then in big-endian order. */
    private static void both(ByteBuffer out, int number) {
        out.putInt(Integer.reverseBytes(number)).putInt(number);
    }

    private static void bothShort(ByteBuffer out, int number) {
        out.putShort(Short.reverseBytes((short) number)).putShort((short) number);
    }
}
