package dev.vt.agent.exec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.util.Arrays;
import java.util.List;

/** Builds and inspects the exec protocol frames that a node handles. */
final class ExecFrames {
    static final byte STDOUT = 0x02;
    static final byte STDERR = 0x03;
    static final byte EXIT = 0x11;
    private static final byte STDIN = 0x01;
    private static final byte CONTROL = 0x10;
    /** The exit code if the command did not start or its result is unknown. */
    private static final int NOT_RUN = 125;

    private ExecFrames() {}

    static byte[] exit(String reason) {
        return of(EXIT, Json.object().put("exit_code", NOT_RUN).put("reason", reason));
    }

    static byte[] exited(int code) {
        return of(EXIT, Json.object().put("exit_code", code).put("reason", "exited"));
    }

    static byte[] output(byte type, byte[] bytes, int offset, int length) {
        byte[] frame = new byte[length + 1];
        frame[0] = type;
        System.arraycopy(bytes, offset, frame, 1, length);
        return frame;
    }

    /** Adds the session's byte counts to an exit frame. A frame that is not JSON is returned unchanged. */
    static byte[] counted(byte[] exit, long bytesIn, long bytesOut) {
        try {
            return Json.parse(Arrays.copyOfRange(exit, 1, exit.length)) instanceof ObjectNode message
                    ? of(EXIT, message.put("bytes_in", bytesIn).put("bytes_out", bytesOut))
                    : exit;
        } catch (IllegalArgumentException e) {
            return exit;
        }
    }

    static boolean isInput(byte[] frame) {
        return frame.length > 0 && frame[0] == STDIN;
    }

    static byte[] welcome(SessionOutput.Replay replay) {
        return of(
                CONTROL,
                Json.object()
                        .put("type", "welcome")
                        .put("v", 1)
                        .put("replay_bytes", replay.replayed())
                        .put("missed_bytes", replay.missed()));
    }

    private static byte[] of(byte type, ObjectNode message) {
        byte[] json = Json.bytes(message);
        byte[] frame = new byte[json.length + 1];
        frame[0] = type;
        System.arraycopy(json, 0, frame, 1, json.length);
        return frame;
    }

    /** Returns whether this is a control frame of one of these types. */
    static boolean isControl(byte[] frame, String... types) {
        if (frame.length == 0 || frame[0] != CONTROL) {
            return false;
        }
        try {
            return List.of(types)
                    .contains(Json.parse(Arrays.copyOfRange(frame, 1, frame.length))
                            .path("type")
                            .asText());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
