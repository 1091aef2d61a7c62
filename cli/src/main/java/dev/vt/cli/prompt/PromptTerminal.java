package dev.vt.cli.prompt;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.shell.Interrupts;
import dev.vt.cli.shell.VirtualTerminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * The line discipline of the prompt, and the standard input of its commands: echo, erase, Ctrl-C, Ctrl-D and newline
 * translation. One thread delivers keystrokes; the prompt or the running command reads them.
 */
final class PromptTerminal extends InputStream implements VirtualTerminal {
    static final int CTRL_C = 0x03;
    static final int CTRL_D = 0x04;
    static final int BACKSPACE = 0x7f;
    static final int MAX_LINE = 16 * 1024;

    private static final int MAX_TYPE_AHEAD = 64 * 1024;

    private final BlockingQueue<Byte> keys = new ArrayBlockingQueue<>(MAX_TYPE_AHEAD);
    private final PrintStream out;
    private ByteArrayInputStream line = new ByteArrayInputStream(new byte[0]);
    private volatile int columns;
    private volatile int rows;
    private volatile boolean raw;
    private volatile Runnable onResize = () -> {};
    private volatile @Nullable Interrupts command;

    PromptTerminal(OutputStream screen, int columns, int rows) {
        this.columns = columns;
        this.rows = rows;
        this.out = new PrintStream(new Output(screen), true, StandardCharsets.UTF_8);
    }

    PrintStream out() {
        return out;
    }

    /** Delivers keystrokes. As on a terminal device, a full buffer blocks in raw mode and drops input otherwise. */
    void type(byte[] bytes) throws InterruptedException {
        for (byte key : bytes) {
            Interrupts running = command;
            if (raw) {
                keys.put(key);
            } else if (key == CTRL_C && running != null) {
                keys.clear();
                out.println("^C");
                running.raise();
            } else {
                boolean _ = keys.offer(key);
            }
        }
    }

    void resize(int newColumns, int newRows) {
        columns = newColumns;
        rows = newRows;
        onResize.run();
    }

    /** Sets the receiver of Ctrl-C; null while the prompt reads a line. */
    void foreground(@Nullable Interrupts interrupts) {
        command = interrupts;
        line = new ByteArrayInputStream(new byte[0]);
    }

    /** Returns the next byte that was typed, without echo. */
    int nextByte() throws InterruptedIOException {
        try {
            return Byte.toUnsignedInt(keys.take());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** Returns the next character that was typed, without echo. */
    int nextCodePoint() throws InterruptedIOException {
        int first = nextByte();
        byte[] encoded = new byte[first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : first >= 0xc0 ? 2 : 1];
        encoded[0] = (byte) first;
        for (int i = 1; i < encoded.length; i++) {
            encoded[i] = (byte) nextByte();
        }
        return new String(encoded, StandardCharsets.UTF_8).codePointAt(0);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (raw) {
            int count = 0;
            do {
                buffer[offset + count++] = (byte) nextByte();
            } while (count < length && !keys.isEmpty());
            return count;
        }
        if (line.available() == 0) {
            line = new ByteArrayInputStream(readLine(true).getBytes(StandardCharsets.UTF_8));
        }
        return line.read(buffer, offset, length);
    }

    @Override
    public String readSecret(String prompt) {
        out.print(prompt);
        try {
            return readLine(false).replace("\n", "");
        } catch (InterruptedIOException e) {
            throw new CliException(CliError.interrupted());
        } finally {
            out.println();
        }
    }

    /** Reads up to Enter, which is included as a newline, or up to Ctrl-D. */
    private String readLine(boolean echo) throws InterruptedIOException {
        StringBuilder text = new StringBuilder();
        for (int key = nextCodePoint(); key != CTRL_D; key = nextCodePoint()) {
            String shown = "";
            if (key == BACKSPACE && !text.isEmpty()) {
                text.setLength(text.offsetByCodePoints(text.length(), -1));
                shown = "\b \b";
            } else if (key != BACKSPACE) {
                shown = key == '\r' ? "\n" : Character.toString(key);
                text.append(shown);
            }
            out.print(echo ? shown : "");
            if (shown.equals("\n") || text.length() >= MAX_LINE) {
                break;
            }
        }
        return text.toString();
    }

    @Override
    public int columns() {
        return columns;
    }

    @Override
    public int rows() {
        return rows;
    }

    @Override
    public void enterRawMode() {
        raw = true;
    }

    @Override
    public void leaveRawMode() {
        raw = false;
        onResize = () -> {};
    }

    @Override
    public void onResize(Runnable action) {
        onResize = action;
    }

    /** Translates LF to CR LF, except in raw mode. */
    private final class Output extends OutputStream {
        private final OutputStream screen;

        Output(OutputStream screen) {
            this.screen = screen;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            ByteArrayOutputStream translated = new ByteArrayOutputStream(length);
            for (int i = offset; i < offset + length; i++) {
                if (bytes[i] == '\n' && !raw) {
                    translated.write('\r');
                }
                translated.write(bytes[i]);
            }
            translated.writeTo(screen);
        }
    }
}
