package dev.vt.cli.core;

import dev.vt.cli.shell.VirtualTerminal;
import java.io.Console;
import java.util.Optional;

/** Prompts for a password, token or secret value without echo. */
public final class SecretPrompt {
    private SecretPrompt() {}

    /** Returns the typed line, or empty if the session has no terminal to prompt on. */
    @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null if the standard streams are redirected.
    public static Optional<String> read(Session session, String prompt) {
        if (!session.interactive()) {
            return Optional.empty();
        }
        if (session.shell().in() instanceof VirtualTerminal terminal) {
            return Optional.of(terminal.readSecret(prompt));
        }
        Console console = System.console();
        if (console == null) {
            return Optional.empty();
        }
        char[] typed = console.readPassword("%s", prompt);
        return Optional.of(typed == null ? "" : new String(typed));
    }
}
