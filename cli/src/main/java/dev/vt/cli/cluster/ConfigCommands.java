package dev.vt.cli.cluster;

import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonReader;
import dev.vt.cli.json.JsonWriter;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code vt config}: manages the cluster configuration, a single versioned JSON document. {@code set --file} accepts
 * the output of {@code get}.
 */
@SuppressWarnings("NullAway.Init")
final class ConfigCommands {
    static final String CONFIG = "/v1/cluster/config";

    private ConfigCommands() {}

    @Command(name = "show", description = "Print the active configuration, including defaults")
    static final class Show extends VtCommand {
        @Option(
                names = "--set",
                description = "Print only the keys that were set; all others follow the release's defaults")
        private boolean onlySet;

        @Override
        protected int run(Session session) {
            Doc config = session.api().get(CONFIG, "reading the configuration");
            if (onlySet) {
                config = withOnlySetKeys(config);
            }
            if (session.globals().isJson()) {
                session.print("vt.config/v1", "item", config);
            } else {
                session.err().println("revision " + config.str("resource_version"));
                session.out().print(JsonWriter.document(config.get("document")));
            }
            return 0;
        }
    }

    private static Doc withOnlySetKeys(Doc config) {
        if (!tracksSetKeys(config)) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "--set needs a newer server",
                    "to compare with the defaults: vt config diff 0"));
        }
        Map<String, Object> out = new LinkedHashMap<>(config.members());
        out.put("document", filtered(config.get("document"), texts(config, "set_keys")::contains));
        return new Doc(out);
    }

    /** Servers of earlier releases neither report nor accept {@code set_keys}. */
    private static boolean tracksSetKeys(Doc config) {
        return config.members().containsKey("set_keys");
    }

    private static List<String> texts(Doc holder, String field) {
        return holder.list(field).stream().map(each -> each.text().orElse("")).toList();
    }

    /** Returns the document with the keys whose path, such as {@code raft.desired_voters}, is accepted. */
    private static Map<String, Object> filtered(Doc document, Predicate<String> accepted) {
        Map<String, Object> out = new LinkedHashMap<>();
        for (String section : document.members().keySet()) {
            Map<String, Object> members =
                    new LinkedHashMap<>(document.get(section).members());
            members.keySet().removeIf(key -> !accepted.test(section + "." + key));
            if (!members.isEmpty()) {
                out.put(section, members);
            }
        }
        return out;
    }

    @Command(name = "unset", description = "Return configuration keys to their defaults, now and in later releases")
    static final class Unset extends VtCommand {
        @Parameters(arity = "1..*", paramLabel = "KEY", description = "Key to return to its default")
        private List<String> keys = new ArrayList<>();

        @Option(names = "--if-revision", paramLabel = "N", description = "Fail unless this is the current revision")
        private @Nullable Long revision;

        @Option(names = "--comment", paramLabel = "TEXT", description = "Comment to store with the revision")
        private @Nullable String comment;

        @Override
        protected int run(Session session) {
            Doc now = session.api().get(CONFIG, "reading the configuration");
            for (String key : keys) {
                if (filtered(now.get("document"), key::equals).isEmpty()) {
                    throw new CliException(CliError.usage(
                            "invalid_argument",
                            Text.safe(key.replaceFirst("(?s)=.*", "=...")) + " is not a configuration key",
                            "to list the keys that are set: vt config show --set"));
                }
            }
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("document", filtered(now.get("document"), path -> !keys.contains(path)));
            if (comment != null) {
                body.put("comment", comment);
            }
            long read = revision == null ? now.number("resource_version") : revision;
            Doc response = session.api()
                    .mutateIf(read, "PUT", CONFIG, body, session.idempotencyKey(), "changing the configuration");
            Doc after = response.get("resource");
            List<String> stillSet = keys.stream()
                    .filter(key ->
                            !tracksSetKeys(after) || texts(after, "set_keys").contains(key))
                    .map(key -> key + " has its default, but still counts as set; unset it again when all servers"
                            + " are upgraded")
                    .toList();
            printChanged(session, "unset " + String.join(", ", keys), response, stillSet);
            return 0;
        }
    }

    @Command(name = "set", description = "Change configuration keys, or replace the whole configuration")
    static final class Set extends VtCommand {
        @Parameters(
                arity = "0..*",
                paramLabel = "KEY=VALUE",
                description = "Key to change; other keys keep their values. Write a list as JSON")
        private List<String> keys = new ArrayList<>();

        @Option(
                names = "--file",
                paramLabel = "FILE",
                description =
                        "JSON file with the whole configuration, or - for stdin; omitted keys are reset to their defaults")
        private @Nullable String file;

        @Option(
                names = "--if-revision",
                paramLabel = "N",
                description = "Fail unless this is the current revision; required with --file")
        private @Nullable Long revision;

        @Option(names = "--comment", paramLabel = "TEXT", description = "Comment to store with the revision")
        private @Nullable String comment;

        @Override
        protected int run(Session session) {
            if ((file == null) == keys.isEmpty() || (file != null && revision == null)) {
                throw new CliException(CliError.usage(
                        "invalid_argument", "specify KEY=VALUE, or --file with --if-revision", "vt config set --help"));
            }
            Doc now = file == null ? session.api().get(CONFIG, "reading the configuration") : Doc.NULL;
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("document", file == null ? changed(now.get("document"), keys) : document(session, file));
            if (tracksSetKeys(now)) {
                body.put(
                        "set_keys",
                        keys.stream()
                                .map(each -> each.substring(0, each.indexOf('=')))
                                .toList());
            }
            if (comment != null) {
                body.put("comment", comment);
            }
            long read = revision == null ? now.number("resource_version") : revision;
            Doc response = session.api()
                    .mutateIf(read, "PUT", CONFIG, body, session.idempotencyKey(), "changing the configuration");
            printChanged(session, "set the configuration", response, List.of());
            return 0;
        }
    }

    /** @param keys assignments of the form {@code section.key=value}; the server validates the key names */
    static Map<String, Object> changed(Doc document, List<String> keys) {
        Map<String, Object> out = new LinkedHashMap<>(document.members());
        for (String each : keys) {
            int equals = each.indexOf('=');
            int dot = each.indexOf('.');
            if (dot < 1 || equals < dot + 2) {
                throw new CliException(CliError.usage(
                        "invalid_argument", "expected SECTION.KEY=VALUE", "to list the keys: vt config show"));
            }
            String section = each.substring(0, dot);
            Map<String, Object> members = new LinkedHashMap<>(new Doc(out.get(section)).members());
            members.put(each.substring(dot + 1, equals), value(each.substring(equals + 1)));
            out.put(section, members);
        }
        return out;
    }

    /** Parses the text as JSON if possible, and otherwise returns it as a string. */
    private static @Nullable Object value(String text) {
        if (text.isEmpty()) {
            return text;
        }
        try {
            return JsonReader.read(text.getBytes(StandardCharsets.UTF_8)).value();
        } catch (IOException word) {
            return text;
        }
    }

    @Command(name = "validate", description = "Validate a configuration file and show what it would change")
    static final class Validate extends VtCommand {
        @Option(names = "--file", required = true, paramLabel = "FILE", description = "JSON file, or - for stdin")
        private String file;

        @Override
        protected int run(Session session) {
            Doc verdict = session.api()
                    .query(
                            CONFIG + "/validate",
                            Map.of("document", document(session, file)),
                            "validating a configuration");
            if (session.globals().isJson()) {
                session.print("vt.config_verdict/v1", "item", verdict);
            } else {
                verdict.list("violations")
                        .forEach(violation -> session.out()
                                .println("error   "
                                        + Text.safe(violation.str("path") + " " + violation.str("message"))));
                printAdvice(session, verdict);
                verdict.list("diff").forEach(change -> session.out().println("change  " + changeLine(change)));
                if (verdict.flag("valid")) {
                    session.out().println("valid");
                }
            }
            return verdict.flag("valid") ? 0 : CliError.INVALID_USAGE;
        }
    }

    @Command(name = "versions", description = "List the configuration revisions")
    static final class Versions extends VtCommand {
        @Override
        protected int run(Session session) {
            List<Doc> items = session.api().list(CONFIG + "/versions", "listing revisions");
            if (session.globals().isIds()) {
                items.forEach(item -> session.out().println(item.str("revision")));
                return 0;
            }
            session.printList("config_revision", items, () -> {
                Table table = new Table("REVISION", "CREATED", "AUTHOR", "CHANGED", "COMMENT");
                for (Doc item : items) {
                    String to = item.str("to_revision");
                    String back = to.isEmpty()
                            ? ""
                            : "back to " + to + (item.str("comment").isEmpty() ? "" : ": ");
                    table.row(
                            item.str("revision"),
                            Text.time(item.str("created_at")),
                            item.str("author_id"),
                            Integer.toString(item.list("changed_keys").size()),
                            back + item.str("comment"));
                }
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }

    @Command(name = "diff", description = "Compare two revisions; revision 0 is the defaults")
    static final class Diff extends VtCommand {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "FROM",
                description = "Old revision (default: the one before the latest)")
        private @Nullable Long from;

        @Parameters(index = "1", arity = "0..1", paramLabel = "TO", description = "New revision (default: the latest)")
        private @Nullable Long to;

        @Override
        protected int run(Session session) {
            String path = ApiClient.path(
                    CONFIG + "/diff",
                    "from",
                    from == null ? "" : from.toString(),
                    "to",
                    to == null ? "" : to.toString());
            Doc response = session.api().get(path, "comparing revisions");
            if (session.globals().isJson()) {
                session.print("vt.config_diff/v1", "item", response);
            } else {
                List<String> lines = new ArrayList<>();
                response.list("changes").forEach(change -> lines.add(changeLine(change)));
                texts(response, "set_keys").forEach(key -> lines.add(Text.safe(key) + ": now set"));
                texts(response, "unset_keys").forEach(key -> lines.add(Text.safe(key) + ": now follows the default"));
                lines.forEach(session.out()::println);
                if (lines.isEmpty()) {
                    session.out().println("no difference");
                }
            }
            return 0;
        }
    }

    @Command(name = "rollback", description = "Restore an earlier configuration as a new revision")
    static final class Rollback extends VtCommand {
        @Parameters(paramLabel = "REVISION", description = "Revision to restore; 0 is the defaults")
        private long wanted;

        @Option(
                names = "--if-revision",
                required = true,
                paramLabel = "N",
                description = "Fail unless this is the current revision")
        private long revision;

        @Option(names = "--comment", paramLabel = "TEXT", description = "Comment to store with the revision")
        private @Nullable String comment;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("to_revision", wanted);
            if (comment != null) {
                body.put("comment", comment);
            }
            Doc response = session.api()
                    .mutateIf(
                            revision,
                            "POST",
                            CONFIG + "/rollback",
                            body,
                            session.idempotencyKey(),
                            "rolling the configuration back");
            printChanged(session, "rolled the configuration back to revision " + wanted, response, List.of());
            return 0;
        }
    }

    @Command(
            name = "status",
            description = "Show the active revision of each component, and changes that need a restart")
    static final class Status extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc status = session.api().get(CONFIG + "/status", "reading the configuration status");
            if (session.globals().isJson()) {
                session.print("vt.config_status/v1", "item", status);
                return 0;
            }
            session.out().println("revision " + status.str("revision"));
            Table table = new Table("KIND", "NAME", "REVISION", "LAGS", "WAITS_FOR_RESTART");
            for (Doc component : status.list("components")) {
                List<String> keys = texts(component, "restart_keys");
                table.row(
                        component.str("kind"),
                        component.str("name"),
                        component.str("revision"),
                        component.get("revision").isNull() ? "unknown" : component.flag("lags") ? "yes" : "no",
                        String.join(", ", keys));
            }
            table.print(session.out(), session.width());
            return 0;
        }
    }

    private static Doc document(Session session, String file) {
        try {
            byte[] bytes = InputFiles.text(session, file).getBytes(StandardCharsets.UTF_8);
            Doc document = JsonReader.read(bytes);
            if (document.isObject()) {
                return document;
            }
        } catch (java.nio.file.NoSuchFileException e) {
            throw new CliException(CliError.usage("invalid_argument", "file not found: " + file, "check the path"));
        } catch (IOException e) {
            throw new CliException(notJson(file));
        }
        throw new CliException(notJson(file));
    }

    private static CliError notJson(String file) {
        return CliError.usage("malformed_body", file + " does not contain a JSON object", "vt config show");
    }

    private static void printAdvice(Session session, Doc holder) {
        holder.list("advice")
                .forEach(advice -> session.out()
                        .println("advice  " + Text.safe(advice.str("path") + ": " + advice.str("message"))));
    }

    private static String changeLine(Doc change) {
        return Text.safe(change.str("path") + ": " + JsonWriter.line(change.get("old")) + " -> "
                + JsonWriter.line(change.get("new")));
    }

    private static void printChanged(Session session, String sentence, Doc response, List<String> notes) {
        List<String> warnings = new ArrayList<>(notes);
        response.get("resource")
                .list("advice")
                .forEach(advice -> warnings.add(advice.str("path") + ": " + advice.str("message")));
        new Receipt(
                        sentence,
                        "",
                        response,
                        session.idempotencyKey(),
                        null,
                        warnings,
                        List.of(new Receipt.Next("status", "vt config status")))
                .print(session);
    }
}
