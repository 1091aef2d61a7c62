package dev.vt.runtime.channel;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Encodes frames; {@link FrameDecoder} decodes them. The big-endian layout is {@code magic u16 | version u8 | type u8 |
 * stream u32 | length u32 | crc32c u32 | payload}.
 */
public final class FrameCodec {
    static final int MAGIC = 0x5654;
    static final int VERSION = 1;
    static final int HEADER = 16;
    public static final int MAX_PAYLOAD = 65536;
    /** The number of zeros sent before SYNC and HELLO, enough to terminate a truncated frame of any length. */
    public static final int PADDING = HEADER + MAX_PAYLOAD;

    /** The initial and maximum credit of a stream, per direction. */
    public static final int CREDIT = 65536;
    /** The maximum DATA payload that one stream sends per turn. */
    public static final int SLICE = 16384;
    /** The maximum number of concurrent streams. */
    static final int STREAMS = 64;

    private FrameCodec() {}

    public static byte[] encode(Frame frame) {
        byte[] payload = frame.payload();
        if (payload.length > MAX_PAYLOAD) {
            throw new IllegalArgumentException("payload of " + payload.length + " bytes");
        }
        ByteBuffer bytes = ByteBuffer.allocate(HEADER + payload.length);
        bytes.putShort((short) MAGIC)
                .put((byte) VERSION)
                .put((byte) frame.type())
                .putInt(frame.stream())
                .putInt(payload.length);
        bytes.putInt(crc(bytes.array(), 0, payload, 0, payload.length)).put(payload);
        return bytes.array();
    }

    /** Returns the checksum of the first twelve header bytes and the payload. */
    static int crc(byte[] header, int at, byte[] payload, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(header, at, 12);
        crc.update(payload, from, length);
        return (int) crc.getValue();
    }
}
