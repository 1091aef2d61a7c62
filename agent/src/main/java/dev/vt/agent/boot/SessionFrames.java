package dev.vt.agent.boot;

import dev.vt.kernel.Json;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.channel.ChannelException;
import java.io.IOException;
import java.util.Arrays;

/** The exec protocol frames of sessions that end at a device of the VM instead of at vt's init. */
final class SessionFrames {
    private static final byte STDIN = 0x01;
    private static final byte STDOUT = 0x02;
    private static final byte CONTROL = 0x10;
    private static final byte EXIT = 0x11;

    private SessionFrames() {}

    static byte[] output(byte[] bytes) {
        return frame(STDOUT, bytes);
    }

    static byte[] exit() {
        return frame(EXIT, Json.bytes(Json.object().put("exit_code", 0).put("reason", "exited")));
    }

    static boolean isExit(byte[] frame) {
        return frame[0] == EXIT;
    }

    /** Returns whether the client has ended its input. */
    static boolean isEnd(byte[] frame) {
        if (frame.length == 0) {
            throw new IllegalArgumentException("empty frame");
        }
        if (frame[0] != CONTROL) {
            return false;
        }
        String type = Json.parse(Arrays.copyOfRange(frame, 1, frame.length))
                .path("type")
                .asText();
        return type.equals("close") || type.equals("eof");
    }

    /** Writes the content of an input frame to the device, and ignores other frames. */
    static void writeInput(byte[] frame, ByteChannelPair device) {
        if (frame[0] == STDIN) {
            try {
                device.output().write(frame, 1, frame.length - 1);
            } catch (IOException e) {
                throw new ChannelException(ChannelException.Kind.LOST, "lost", "the console is disconnected", e);
            }
        }
    }

    private static byte[] frame(byte type, byte[] content) {
        byte[] frame = new byte[content.length + 1];
        frame[0] = type;
        System.arraycopy(content, 0, frame, 1, content.length);
        return frame;
    }
}
