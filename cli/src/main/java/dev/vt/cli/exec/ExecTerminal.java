package dev.vt.cli.exec;

import dev.vt.cli.core.Session;
import dev.vt.cli.shell.VirtualTerminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.EnumSet;
import org.jline.terminal.Attributes;
import org.jline.terminal.Attributes.ControlChar;
import org.jline.terminal.Attributes.InputFlag;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Attributes.OutputFlag;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

/** The local side of an exec session: the terminal in raw mode, or plain streams. Closing restores the terminal. */
final class ExecTerminal implements AutoCloseable {
    private static final int FALLBACK_COLUMNS = 80;
    private static final int FALLBACK_ROWS = 24;

    /**
     * Only the modes and the size of the terminal are used, so any type that JLine includes will do. The type in TERM
     * would not: JLine cannot set modes for "dumb", and prints a stack trace for a type that terminfo does not have.
     */
    private static final String TERMINAL_TYPE = "ansi";

    private final Session session;
    private final @Nullable Terminal terminal;
    private final @Nullable Attributes saved;
    private @Nullable VirtualTerminal virtual;
    private @Nullable OutputStream file;
    private InputStream source = InputStream.nullInputStream();

    private ExecTerminal(Session session, @Nullable Terminal terminal, @Nullable Attributes saved) {
        this.session = session;
        this.terminal = terminal;
        this.saved = saved;
    }

    /** For a session whose input and output are not the user's. */
    static ExecTerminal redirected(Session session, InputStream source, OutputStream file) {
        ExecTerminal opened = new ExecTerminal(session, null, null);
        opened.source = source;
        opened.file = file;
        return opened;
    }

    static ExecTerminal open(Session session, boolean tty) throws IOException {
        if (!tty || !session.shell().terminals().in()) {
            return new ExecTerminal(session, null, null);
        }
        if (session.shell().in() instanceof VirtualTerminal virtual) {
            ExecTerminal opened = new ExecTerminal(session, null, null);
            opened.virtual = virtual;
            virtual.enterRawMode();
            return opened;
        }
        // By default JLine queries the terminal's capabilities, and discards typed-ahead input while it waits for the
        // reply.
        Terminal terminal = TerminalBuilder.builder()
                .system(true)
                .type(TERMINAL_TYPE)
                .ffm(true)
                .dumb(true)
                .graphemeCluster(false)
                .build();
        Attributes saved = terminal.getAttributes();
        terminal.setAttributes(raw(saved));
        return new ExecTerminal(session, terminal, saved);
    }

    /**
     * Returns raw mode attributes, as cfmakeraw in termios(3). The remote terminal handles echo, line editing and
     * signals.
     */
    private static Attributes raw(Attributes of) {
        Attributes raw = new Attributes(of);
        raw.setInputFlags(
                EnumSet.of(
                        InputFlag.IGNBRK,
                        InputFlag.BRKINT,
                        InputFlag.PARMRK,
                        InputFlag.ISTRIP,
                        InputFlag.INLCR,
                        InputFlag.IGNCR,
                        InputFlag.ICRNL,
                        InputFlag.IXON),
                false);
        raw.setOutputFlag(OutputFlag.OPOST, false);
        raw.setLocalFlags(
                EnumSet.of(LocalFlag.ECHO, LocalFlag.ECHONL, LocalFlag.ICANON, LocalFlag.ISIG, LocalFlag.IEXTEN),
                false);
        raw.setControlChar(ControlChar.VMIN, 1);
        raw.setControlChar(ControlChar.VTIME, 0);
        return raw;
    }

    int columns() {
        if (virtual != null) {
            return virtual.columns();
        }
        return terminal == null || terminal.getSize().getColumns() <= 0
                ? FALLBACK_COLUMNS
                : terminal.getSize().getColumns();
    }

    int rows() {
        if (virtual != null) {
            return virtual.rows();
        }
        return terminal == null || terminal.getSize().getRows() <= 0
                ? FALLBACK_ROWS
                : terminal.getSize().getRows();
    }

    void onResize(Runnable action) {
        if (virtual != null) {
            virtual.onResize(action);
        } else if (terminal != null) {
            terminal.handle(Terminal.Signal.WINCH, signal -> action.run());
        }
    }

    /** Returns stdin instead of the terminal's own stream, whose close() can block on a pending read forever. */
    InputStream input() {
        return file == null ? session.shell().in() : source;
    }

    OutputStream output() {
        return file == null ? session.out() : file;
    }

    boolean raw() {
        return terminal != null || virtual != null;
    }

    @Override
    public void close() throws IOException {
        if (virtual != null) {
            virtual.leaveRawMode();
        } else if (terminal != null && saved != null) {
            terminal.setAttributes(saved);
            terminal.close();
        }
    }
}
