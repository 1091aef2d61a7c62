package dev.vt.cli.output;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import java.util.List;

/**
 * Prints a receipt with a secret that is shown only once. {@code --format ids} prints the secret alone, and
 * {@code --json} includes it in the document.
 */
public final class OneTimeSecret {
    private OneTimeSecret() {}

    /** @param label at most ten characters */
    public static void print(
            Session session, String sentence, String target, Doc response, String label, List<Receipt.Next> next) {
        String secret = response.str("secret");
        if (session.globals().isIds()) {
            session.out().println(secret);
            return;
        }
        boolean json = session.globals().isJson();
        new Receipt(sentence, target, response, session.idempotencyKey(), next).print(session.out(), json, false);
        if (!json && !secret.isEmpty()) {
            session.out().println("      " + label + " ".repeat(Math.max(1, 10 - label.length())) + secret);
        }
    }
}
