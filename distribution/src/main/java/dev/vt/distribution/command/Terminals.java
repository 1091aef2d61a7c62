package dev.vt.distribution.command;

import static dev.vt.cli.shell.StandardStreams.isTerminal;

import dev.vt.cli.shell.Shell;

/** Describes the terminal of this process. */
public final class Terminals {
    private static final int DEFAULT_WIDTH = 100;

    private Terminals() {}

    public static Shell.Terminals detect() {
        boolean out = isTerminal(1);
        return new Shell.Terminals(isTerminal(0), out, isTerminal(2), out ? width() : DEFAULT_WIDTH);
    }

    private static int width() {
        String columns = System.getenv("COLUMNS");
        return columns != null && columns.matches("[0-9]{1,4}") ? Integer.parseInt(columns) : DEFAULT_WIDTH;
    }
}
