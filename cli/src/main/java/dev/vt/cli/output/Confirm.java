package dev.vt.cli.output;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** Prompts for confirmation before an irreversible action. Without a terminal, {@code --yes} is required. */
public final class Confirm {
    private Confirm() {}

    /** Returns if the user types {@code expected} or passed {@code --yes}, and throws otherwise. */
    public static void byTyping(Session session, String expected, String action) {
        if (session.globals().yes) {
            return;
        }
        if (!session.interactive()) {
            throw new CliException(CliError.usage(
                    "confirmation_required", "refusing to " + action + " without confirmation", "add --yes"));
        }
        if (!prompt(session, "Type '" + expected + "' to " + action + ": ").equals(expected)) {
            throw new CliException(CliError.usage("confirmation_required", "not confirmed; nothing was changed", null));
        }
    }

    /** Asks a question whose default answer is no. The session must be interactive. */
    public static boolean ask(Session session, String question) {
        return prompt(session, question + " [y/N] ").matches("(?i)y|yes");
    }

    private static String prompt(Session session, String text) {
        session.err().print(text);
        session.err().flush();
        try {
            String line =
                    new BufferedReader(new InputStreamReader(session.shell().in(), StandardCharsets.UTF_8)).readLine();
            return line == null ? "" : line.strip();
        } catch (IOException e) {
            throw new CliException(
                    CliError.usage("confirmation_required", "cannot read the confirmation", "add --yes"));
        }
    }
}
