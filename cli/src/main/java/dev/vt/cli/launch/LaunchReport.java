package dev.vt.cli.launch;

import dev.vt.cli.core.Session;
import dev.vt.cli.launch.convert.PostgresService;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code vt launch}.
 *
 * @param hostname the hostname of the HTTP route; null if there is none
 * @param sources the file that was converted, then the others that were read; empty for a starter
 * @param secrets the names of the secrets that were stored
 *  @param database the name of the managed database that was attached, if any
 */
record LaunchReport(
        LaunchTarget target,
        Path manifest,
        @Nullable String hostname,
        List<String> sources,
        List<String> secrets,
        LaunchNotes notes,
        List<String> warnings,
        @Nullable String database,
        @Nullable String hint,
        List<Receipt.Next> next) {

    void print(Session session) {
        if (session.globals().isIds()) {
            session.out().println(target.app().str("id"));
        } else if (session.globals().isJson()) {
            session.print("vt.launch/v1", "item", json(session));
        } else {
            printText(session);
        }
    }

    private Map<String, Object> json(Session session) {
        Map<String, Object> item = new LinkedHashMap<>();
        item.put("app", target.app());
        item.put("env", target.env());
        item.put("manifest", manifest.toString());
        item.put("warnings", warnings);
        item.put(
                "next",
                next.stream()
                        .map(step -> Map.of("label", step.label(), "command", session.hint(step.command())))
                        .toList());
        if (hostname != null) {
            item.put("url", "https://" + hostname);
        }
        Optional.ofNullable(database).ifPresent(name -> item.put("database", name));
        Optional.ofNullable(hint).ifPresent(text -> item.put("hint", text));
        if (!sources.isEmpty()) {
            item.put("source", sources.getFirst());
            item.put("secrets", secrets);
            item.put("skipped", notes.skipped());
            item.putAll(notes.fields());
        }
        return item;
    }

    private void printText(Session session) {
        session.out().println("OK    launched " + target.app().str("name"));
        line(session, "app", target.app().str("id"));
        line(session, "env", target.env().str("id"));
        line(
                session,
                "manifest",
                manifest + (sources.isEmpty() ? "" : ", converted from " + String.join(", ", sources)));
        if (database != null) {
            line(session, "database", database + ", attached as " + PostgresService.URL_SECRET);
        }
        if (!secrets.isEmpty()) {
            line(session, "secrets", "stored " + String.join(", ", secrets));
        }
        if (hostname != null) {
            line(session, "url", "https://" + hostname + " (after the first deploy)");
        }
        notes.lines().forEach(note -> line(session, note.getKey(), session.hint(note.getValue())));
        warnings.forEach(warning -> line(session, "warning", warning));
        Optional.ofNullable(hint).ifPresent(text -> line(session, "hint", text));
        next.forEach(step -> line(session, "next", session.hint(step.command())));
    }

    private static void line(Session session, String label, String value) {
        session.out().println("      " + label + " ".repeat(10 - label.length()) + Text.safe(value));
    }
}
