package dev.vt.cli.output;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The output of a mutation: the server's receipt, with the target, the outcome of waiting and suggested next commands.
 *
 * @param sentence the headline, in the past tense and without a full stop
 * @param target {@code acme/web/shop@prod}, or empty
 * @param response the server's {@code {resource, receipt}} response
 * @param outcome null if the command did not wait
 * @param reasons the reasons for the outcome
 * @param urls the URLs of the environment's HTTP routes
 */
public record Receipt(
        String sentence,
        String target,
        Doc response,
        String idempotencyKey,
        @Nullable Outcome outcome,
        List<String> reasons,
        List<String> warnings,
        List<Url> urls,
        List<Next> next) {

    public Receipt {
        reasons = List.copyOf(reasons);
        warnings = List.copyOf(warnings);
        urls = List.copyOf(urls);
        next = List.copyOf(next);
    }

    /**
     * A suggested next command.
     *
     * @param command a valid vt command line
     */
    public record Next(String label, String command) {}

    /**
     * The URL of a route.
     *
     * @param note why it is not being served yet; empty if it is
     */
    public record Url(String url, String note) {
        public String text() {
            return note.isEmpty() ? url : url + " (" + note + ")";
        }
    }

    public Receipt(String sentence, String target, Doc response, String idempotencyKey, List<Next> next) {
        this(sentence, target, response, idempotencyKey, null, List.of(), next);
    }

    public Receipt(
            String sentence,
            String target,
            Doc response,
            String idempotencyKey,
            @Nullable Outcome outcome,
            List<String> warnings,
            List<Next> next) {
        this(sentence, target, response, idempotencyKey, outcome, List.of(), warnings, List.of(), next);
    }

    /** Returns the receipt of a change to a resource that belongs to no org. */
    public static Receipt inCluster(Session session, String sentence, Doc response, Next... next) {
        return new Receipt(sentence, "", response, session.idempotencyKey(), List.of(next));
    }

    /** Prints {@link #inCluster} and returns the exit code. */
    public static int done(Session session, String sentence, Doc response, Next... next) {
        inCluster(session, sentence, response, next).print(session);
        return 0;
    }

    public Receipt withSentence(String text) {
        return new Receipt(text, target, response, idempotencyKey, outcome, reasons, warnings, urls, next);
    }

    public Receipt withOutcome(Outcome result, List<String> why) {
        return new Receipt(sentence, target, response, idempotencyKey, result, why, warnings, urls, next);
    }

    public Receipt withWarnings(List<String> lines) {
        return new Receipt(sentence, target, response, idempotencyKey, outcome, reasons, lines, urls, next);
    }

    public Receipt withUrls(List<Url> routes) {
        return new Receipt(sentence, target, response, idempotencyKey, outcome, reasons, warnings, routes, next);
    }

    public Receipt withNext(List<Next> commands) {
        return new Receipt(sentence, target, response, idempotencyKey, outcome, reasons, warnings, urls, commands);
    }

    /** Prints to the session's stdout in the requested format. */
    public void print(Session session) {
        List<Next> commands = next.stream()
                .map(step -> new Next(step.label(), session.hint(step.command())))
                .toList();
        List<String> named = session.globals().isJson()
                ? reasons
                : reasons.stream().map(session.labels()::of).toList();
        new Receipt(sentence, target, response, idempotencyKey, outcome, named, warnings, urls, commands)
                .print(
                        session.out(),
                        session.globals().isJson(),
                        session.globals().isIds());
    }

    public void print(PrintStream out, boolean json, boolean ids) {
        Doc receipt = response.get("receipt");
        if (json) {
            printJson(out, receipt);
            return;
        }
        if (ids) {
            out.println(response.at("resource.id").text().orElseGet(() -> receipt.str("wait.id")));
            return;
        }
        out.println(pad(headline(receipt), 6) + Text.safe(sentence));
        line(out, "target", target);
        receipt.get("ids").members().forEach((kind, id) -> line(out, kind, String.valueOf(id)));
        for (Doc change : receipt.list("changes")) {
            line(out, "change", changeLine(change));
        }
        line(out, "outcome", outcome == null ? "" : outcome.describe(reasons));
        urls.forEach(url -> line(out, "url", url.text()));
        warnings.forEach(warning -> line(out, "warning", warning));
        line(out, "event", receipt.str("event_id"));
        line(out, "request", receipt.str("request_id"));
        next.forEach(command -> line(out, "next", command.command()));
    }

    private String headline(Doc receipt) {
        if (outcome != null && outcome != Outcome.SUCCEEDED) {
            return outcome.headline();
        }
        return switch (receipt.str("status")) {
            case "unchanged" -> "SAME";
            case "replayed" -> "AGAIN";
            default -> Outcome.SUCCEEDED.headline();
        };
    }

    private void printJson(PrintStream out, Doc receipt) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>(receipt.members());
        fields.put("target", targetParts());
        fields.put("idempotency_key", idempotencyKey);
        fields.put("outcome", outcome == null ? null : outcome.category());
        if (outcome != null) {
            fields.put("result", outcome.result());
        }
        if (!urls.isEmpty()) {
            fields.put(
                    "urls",
                    urls.stream()
                            .map(url -> Map.of("url", url.url(), "note", url.note()))
                            .toList());
        }
        fields.put("reasons", reasons);
        fields.put("warnings", warnings);
        List<Object> commands = new ArrayList<>();
        next.forEach(command -> commands.add(Map.of("label", command.label(), "command", command.command())));
        fields.put("next", commands);
        Map<String, @Nullable Object> document = new LinkedHashMap<>();
        document.put("schema", "vt.receipt/v1");
        document.put("receipt", fields);
        document.put("resource", response.get("resource").value());
        if (!response.get("secret").isNull()) {
            document.put("secret", response.get("secret").value());
        }
        response.get("link").text().ifPresent(link -> document.put("link", link));
        out.print(JsonWriter.document(document));
    }

    /** Splits the target label into org, project, app and env. Only an org name may contain a slash. */
    private @Nullable Map<String, @Nullable Object> targetParts() {
        if (target.isEmpty()) {
            return null;
        }
        Map<String, @Nullable Object> parts = new LinkedHashMap<>();
        int at = target.lastIndexOf('@');
        String path = at < 0 ? target : target.substring(0, at);
        String[] names = path.split("/", -1);
        int below = Math.min(names.length - 1, 2);
        parts.put("org", String.join("/", List.of(names).subList(0, names.length - below)));
        parts.put("project", below > 0 ? names[names.length - below] : null);
        parts.put("app", below > 1 ? names[names.length - 1] : null);
        parts.put("env", at < 0 ? null : target.substring(at + 1));
        return parts;
    }

    /** {@code +}, {@code -}, {@code =} or {@code ~}. */
    public static String sign(Doc change) {
        return switch (change.str("op")) {
            case "create", "+" -> "+";
            case "delete", "-" -> "-";
            case "same", "=" -> "=";
            default -> "~";
        };
    }

    /**
     * Summarizes a change: {@code web: replaces 2}, or {@code v11 -> v12, image 77ab0c12 -> 9c1e6f4d} for a release.
     */
    public static String what(Doc change) {
        String name = change.str("name");
        String summary = change.str("summary");
        String separator =
                name.isEmpty() || summary.isEmpty() ? "" : change.str("kind").equals("release") ? ", " : ": ";
        return name + separator + summary + (change.flag("destructive") ? " (destructive)" : "");
    }

    /** {@code ~ process web: replaces 2}. */
    public static String changeLine(Doc change) {
        return (sign(change) + " " + change.str("kind") + " " + what(change)).strip();
    }

    private static void line(PrintStream out, String label, String value) {
        if (!value.isEmpty()) {
            out.println("      " + pad(label, 10) + Text.safe(value));
        }
    }

    private static String pad(String text, int width) {
        return text.length() >= width ? text + " " : text + " ".repeat(width - text.length());
    }
}
