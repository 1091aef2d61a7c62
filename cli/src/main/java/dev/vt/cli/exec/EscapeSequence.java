package dev.vt.cli.exec;

import java.io.ByteArrayOutputStream;

/**
 * Detects the {@code ~.} escape sequence in terminal input, which closes the session as in ssh(1). A tilde at the start
 * of a line is held back until the next byte arrives, and {@code ~~} sends one tilde. Used only by the input thread.
 */
final class EscapeSequence {
    private boolean lineStart = true;
    private boolean held;
    private boolean closed;

    /** @return the bytes to send out of the first {@code length}; nothing after the escape sequence */
    byte[] pass(byte[] typed, int length) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(length + 1);
        for (int i = 0; i < length && !closed; i++) {
            pass(typed[i], out);
        }
        return out.toByteArray();
    }

    private void pass(byte next, ByteArrayOutputStream out) {
        if (held) {
            held = false;
            if (next == '.') {
                closed = true;
                return;
            }
            out.write('~');
            if (next == '~') {
                lineStart = false;
                return;
            }
        } else if (lineStart && next == '~') {
            held = true;
            return;
        }
        out.write(next);
        lineStart = next == '\r' || next == '\n';
    }

    /** Returns whether the user typed the escape sequence. */
    boolean closed() {
        return closed;
    }
}
