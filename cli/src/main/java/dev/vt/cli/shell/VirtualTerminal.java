package dev.vt.cli.shell;

/**
 * A terminal that this process implements itself, without a terminal device. If a shell's standard input implements
 * this interface, commands use it instead of the system's terminal.
 */
public interface VirtualTerminal {
    int columns();

    int rows();

    /** Turns off echo, line editing, Ctrl-C and newline translation until {@link #leaveRawMode} is called. */
    void enterRawMode();

    void leaveRawMode();

    /** Sets the action that runs when the size changes in raw mode. */
    void onResize(Runnable action);

    /** Reads a line without echo. Returns an empty string at the end of input. */
    String readSecret(String prompt);
}
