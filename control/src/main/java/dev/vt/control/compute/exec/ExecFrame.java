package dev.vt.control.compute.exec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.util.Arrays;
import java.util.Optional;

/** Encodes and decodes the payload of a WebSocket message. Byte 0 is the frame type. */
public final class ExecFrame {
    public static final byte STDIN = 0x01;
    public static final byte STDOUT = 0x02;
    static final byte CONTROL = 0x10;
    public static final byte EXIT = 0x11;

    private static final int MAX_CONTROL = 4 * 1024;

    private ExecFrame() {}

    public static byte[] of(byte type, byte[] payload) {
        byte[] frame = new byte[payload.length + 1];
        frame[0] = type;
        System.arraycopy(payload, 0, frame, 1, payload.length);
        return frame;
    }

    public static byte[] control(ObjectNode message) {
        return of(CONTROL, Json.bytes(message));
    }

    /**
     * Parses a control frame. Returns empty for any other frame, and for one that is too large or not a JSON object.
     */
    public static Optional<ObjectNode> control(byte[] frame) {
        if (frame.length < 2 || frame[0] != CONTROL || frame.length > MAX_CONTROL + 1) {
            return Optional.empty();
        }
        try {
            return Json.parse(Arrays.copyOfRange(frame, 1, frame.length)) instanceof ObjectNode object
                    ? Optional.of(object)
                    : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
