package dev.vt.cli.output;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Prints a receipt with a secret that is shown only once. {@code --format ids} prints the secret alone, and
 * {@code --json} includes it in the document.
 */
public final class OneTimeSecret {
    private OneTimeSecret() {}

    /** Prints an invitation, and the link with which the user accepts it in the web console. */
    public static void printInvitation(Session session, String sentence, Doc response, List<Receipt.Next> next) {
        Map<String, Object> members = new LinkedHashMap<>(response.members());
        // A replayed response has no secret.
        response.get("secret")
                .text()
                .ifPresent(code -> members.put("link", session.api().server() + "/invite#" + code));
        print(session, sentence, "", new Doc(members), "invitation", next);
    }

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
            response.get("link").text().ifPresent(link -> session.out().println("      link      " + link));
        }
    }
}
