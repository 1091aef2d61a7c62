package dev.vt.cli.secret;

import dev.vt.cli.compose.SecretNotes;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.cli.rollout.EnvWait;
import dev.vt.cli.rollout.WaitOptions;
import dev.vt.manifest.secrets.SecretBundle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code vt secrets}: manages an environment's secrets. Values are read from a prompt, stdin or a file, never from an
 * argument, and stored values cannot be read back.
 */
final class SecretsCommands {
    private static final String RAW = "Keep the trailing newline of a single line read from stdin";

    private SecretsCommands() {}

    private static String path(Session session) {
        return session.target().envPath() + "/secrets";
    }

    static Doc bundle(Session session) {
        return session.api()
                .get(path(session), "reading secrets of " + session.target().label());
    }

    static Doc change(Session session, String method, String path, Map<String, ?> body, String activity) {
        return session.change(
                method,
                path(session) + path,
                body,
                activity + " of " + session.target().label());
    }

    /** Prints the receipt, and optionally waits for the rollout that a new secrets version starts. */
    private static int finish(Session session, WaitOptions wait, String sentence, Doc response) {
        return EnvWait.finish(session, wait, receipt(session, sentence, response));
    }

    static Receipt receipt(Session session, String sentence, Doc response) {
        String env = session.target().env().str("name");
        return new Receipt(
                sentence,
                session.target().label(),
                response,
                session.idempotencyKey(),
                List.of(new Receipt.Next("status", "vt secrets status --env " + env)));
    }

    /** Encodes a value for the API. */
    static Map<String, Object> value(byte[] bytes) {
        return Map.of("base64", Base64.getEncoder().encodeToString(bytes));
    }

    @Command(name = "set", description = "Set secrets, reading each value from a prompt, a file or stdin")
    @SuppressWarnings("NullAway.Init")
    static final class SetValues extends VtCommand {
        @Parameters(
                arity = "1..*",
                paramLabel = "KEY",
                description = "KEY prompts for the value, KEY=@FILE reads a file, and KEY=- or KEY - reads stdin")
        private List<String> keys;

        @Option(names = "--raw", description = RAW)
        private boolean raw;

        @Option(
                names = "--if-version",
                paramLabel = "N",
                description = "Fail unless this is the current secrets version")
        private @Nullable Integer ifVersion;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) throws IOException {
            Map<String, Object> values = new LinkedHashMap<>();
            for (String argument : normalizedArguments()) {
                int equals = argument.indexOf('=');
                String key = equals < 0 ? argument : argument.substring(0, equals);
                String source = equals < 0 ? "" : argument.substring(equals + 1);
                if (!SecretBundle.KEY.matcher(key).matches()) {
                    throw new CliException(
                            CliError.usage("invalid_argument", SecretBundle.KEY_RULE, "vt secrets set DATABASE_URL"));
                }
                if (equals >= 0 && !source.startsWith("@") && !source.equals("-")) {
                    throw new CliException(CliError.usage(
                            "invalid_argument",
                            "a value on the command line would stay in the shell history and the process list",
                            "printf %s VALUE | vt secrets set " + key + "=-"));
                }
                values.put(key, value(read(session, key, source)));
            }
            Map<String, Object> body = new LinkedHashMap<>(Map.of("set", values));
            if (ifVersion != null) {
                body.put("if_version", ifVersion);
            }
            Doc response = change(session, "PATCH", "", body, "setting secrets");
            SecretNotes.print(session, values.keySet());
            return finish(session, wait, "set " + String.join(", ", values.keySet()), response);
        }

        /** Rewrites {@code KEY -} as {@code KEY=-}, and checks that at most one value comes from stdin. */
        private List<String> normalizedArguments() {
            List<String> all = new ArrayList<>(keys);
            if (all.size() == 2 && all.get(1).equals("-")) {
                return List.of(all.getFirst() + "=-");
            }
            if (all.stream().filter(key -> key.endsWith("=-")).count() > 1) {
                throw usage("only one value can come from standard input: pass the others as KEY=@FILE");
            }
            return all;
        }

        private byte[] read(Session session, String key, String source) throws IOException {
            if (source.startsWith("@")) {
                return SecretInput.file(session, key, source.substring(1), raw);
            }
            return source.equals("-") ? SecretInput.standardInput(session, raw) : SecretInput.prompt(session, key);
        }
    }

    @Command(name = "unset", description = "Remove secrets")
    @SuppressWarnings("NullAway.Init")
    static final class Unset extends VtCommand {
        @Parameters(arity = "1..*", paramLabel = "KEY", description = "Names of the secrets to remove")
        private List<String> keys;

        @Option(
                names = "--if-version",
                paramLabel = "N",
                description = "Fail unless this is the current secrets version")
        private @Nullable Integer ifVersion;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Map<String, @Nullable Object> values = new LinkedHashMap<>();
            keys.forEach(key -> values.put(key, null));
            Map<String, @Nullable Object> body = new LinkedHashMap<>();
            body.put("set", values);
            if (ifVersion != null) {
                body.put("if_version", ifVersion);
            }
            Doc response = change(session, "PATCH", "", body, "unsetting secrets");
            return finish(session, wait, "unset " + String.join(", ", keys), response);
        }
    }

    @Command(
            name = "confirm",
            description = "Confirm that the environment needs no secrets, so that it can be deployed")
    static final class ConfirmNone extends VtCommand {
        @Option(names = "--none", required = true, description = "Confirm that no secrets are needed")
        @SuppressWarnings("UnusedVariable")
        private boolean none;

        @Override
        protected int run(Session session) {
            Doc response = change(session, "POST", "/confirm-none", Map.of(), "confirming that there are no secrets");
            receipt(session, "confirmed that no secrets are needed", response).print(session);
            return 0;
        }
    }

    @Command(name = "list", description = "List secret names and sizes; values are never shown")
    static final class ListNames extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc bundle = bundle(session);
            List<Doc> keys = bundle.list("keys");
            if (session.globals().isJson()) {
                session.print("vt.secret/v1", "items", keys);
                return 0;
            }
            if (session.globals().isIds()) {
                keys.forEach(key -> session.out().println(key.str("name")));
                return 0;
            }
            Table table = new Table("KEY", "BYTES");
            keys.forEach(key -> table.row(key.str("name"), key.str("size_bytes")));
            table.print(session.out(), session.width());
            return 0;
        }
    }

    @Command(name = "versions", description = "List the secrets versions; every change creates one")
    static final class Versions extends VtCommand {
        @Override
        protected int run(Session session) {
            List<Doc> items = session.api().list(path(session) + "/versions", "listing secret versions");
            session.printList("secret_version", items, () -> {
                Table table = new Table("ID", "NUMBER", "CAUSE", "KEYS", "CREATED");
                items.forEach(item -> table.row(
                        item.str("id"),
                        item.str("number"),
                        item.str("cause"),
                        Integer.toString(item.list("keys").size()),
                        Text.time(item.str("created_at"))));
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }

    @Command(name = "status", description = "Show whether secrets block a deploy, and which version each instance uses")
    static final class Status extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc bundle = bundle(session);
            List<Doc> instances = session.api().list(session.target().envPath() + "/instances", "listing instances");
            if (session.globals().isJson()) {
                session.print("vt.secrets_status/v1", "item", Map.of("bundle", bundle, "instances", instances));
                return 0;
            }
            session.out()
                    .println(
                            bundle.number("number") == 0
                                    ? "gate closed: set a secret, or run: vt secrets confirm --none"
                                    : "gate open: version " + bundle.str("number") + " (" + bundle.str("cause") + ")");
            Table table = new Table("INSTANCE", "PROCESS", "STATUS", "VERSION");
            instances.stream()
                    .filter(item -> !"stopped".equals(item.str("status")))
                    .forEach(item -> table.row(
                            item.str("id"),
                            item.str("process_type"),
                            item.str("status"),
                            item.str("secrets_version_id")));
            table.print(session.out(), session.width());
            return 0;
        }
    }

    @Command(name = "rollback", description = "Restore an earlier secrets version")
    @SuppressWarnings("NullAway.Init")
    static final class Rollback extends VtCommand {
        @Option(names = "--to", required = true, paramLabel = "N", description = "Version number to restore")
        private int to;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Doc response = change(session, "POST", "/rollback", Map.of("number", to), "rolling back secrets");
            return finish(session, wait, "rolled secrets back to version " + to, response);
        }
    }

    @Command(name = "rotate", description = "Replace the value of one secret")
    @SuppressWarnings("NullAway.Init")
    static final class Rotate extends VtCommand {
        @Parameters(paramLabel = "KEY", description = "Name of the secret")
        private String key;

        @Option(names = "--stdin", description = "Read the new value from stdin")
        private boolean stdin;

        @Option(names = "--raw", description = RAW)
        private boolean raw;

        @Option(
                names = "--generate",
                paramLabel = "N",
                description = "Have the server generate N random bytes, encoded as base64url")
        private @Nullable Integer generate;

        @Option(names = "--show-once", description = "Print the generated value once; requires --generate")
        private boolean showOnce;

        @Option(
                names = "--if-version",
                paramLabel = "N",
                description = "Fail unless this is the current secrets version")
        private @Nullable Integer ifVersion;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) throws IOException {
            if (stdin == (generate != null)) {
                throw usage("specify exactly one of --stdin and --generate");
            }
            if (raw && !stdin) {
                throw usage("--raw requires --stdin");
            }
            if (showOnce && generate == null) {
                throw usage("--show-once requires --generate");
            }
            Map<String, Object> body = new LinkedHashMap<>(Map.of("key", key));
            if (generate != null) {
                body.put("generate", generate);
                body.put("show_once", showOnce);
            } else {
                body.put("value", value(SecretInput.standardInput(session, raw)));
            }
            if (ifVersion != null) {
                body.put("if_version", ifVersion);
            }
            Doc response = change(session, "POST", "/rotate", body, "rotating " + key);
            SecretNotes.print(session, List.of(key));
            if (showOnce && session.globals().isIds()) {
                session.out().println(response.str("secret"));
                return 0;
            }
            int exit = finish(session, wait, "rotated " + key, response);
            if (showOnce
                    && !session.globals().isJson()
                    && !response.str("secret").isEmpty()) {
                session.out().println("      value     " + response.str("secret"));
            }
            return exit;
        }
    }

    @Command(name = "preview", description = "Show which secrets an import would change, without changing them")
    @SuppressWarnings("NullAway.Init")
    static final class Preview extends VtCommand {
        @Option(
                names = {"--from", "-f"},
                required = true,
                paramLabel = "FILE",
                description = "File to compare, or - for stdin")
        private String from;

        @Override
        protected int run(Session session) throws IOException {
            Map<String, Object> values = new LinkedHashMap<>();
            SecretsFile.read(session, from).forEach((key, bytes) -> values.put(key, value(bytes)));
            Doc response =
                    session.api().query(path(session) + "/preview", Map.of("values", values), "comparing secrets");
            print(session, response, List.of("added", "removed", "changed", "same", "restarts"));
            return 0;
        }
    }

    private static void print(Session session, Doc comparison, List<String> kinds) {
        if (session.globals().isJson()) {
            session.print("vt.secrets_preview/v1", "item", comparison);
            return;
        }
        for (String change : kinds) {
            List<String> names = new ArrayList<>();
            comparison.list(change).forEach(name -> names.add(name.text().orElse("")));
            session.out().println(change + ": " + (names.isEmpty() ? "-" : String.join(", ", names)));
        }
    }

    @Command(name = "diff", description = "Compare the secrets of two versions or environments; values are never shown")
    static final class Diff extends VtCommand {
        @Parameters(
                arity = "0..2",
                paramLabel = "VERSION",
                description = "Version numbers (default: the previous and the current version)")
        private List<Integer> versions = List.of();

        @Option(names = "--with", paramLabel = "ENV", description = "Compare with this environment of the same app")
        private @Nullable String with;

        @Option(names = "--exit-code", description = "Exit with code 10 if there are differences")
        private boolean exitCode;

        @Override
        protected int run(Session session) {
            String other = with == null
                    ? ""
                    : Target.lookUp(
                                    session.api(),
                                    "env",
                                    with,
                                    session.target().orgPath() + "/apps/"
                                            + session.target().app().str("id") + "/envs")
                            .str("id");
            Doc response = session.api()
                    .get(
                            ApiClient.path(
                                    path(session) + "/diff",
                                    "from",
                                    versions.isEmpty() ? "" : versions.get(0).toString(),
                                    "to",
                                    versions.size() < 2 ? "" : versions.get(1).toString(),
                                    "from_env_id",
                                    other),
                            "comparing secrets");
            print(session, response, List.of("added", "removed", "changed", "same"));
            boolean differ = !response.list("added").isEmpty()
                    || !response.list("removed").isEmpty()
                    || !response.list("changed").isEmpty();
            return exitCode && differ ? 10 : 0;
        }
    }

    @Command(name = "validate", description = "Validate a secrets file without a server; prints only names and sizes")
    @SuppressWarnings("NullAway.Init")
    static final class Validate extends VtCommand {
        @Option(
                names = {"--from", "-f"},
                required = true,
                paramLabel = "FILE",
                description = "File to validate, or - for stdin")
        private String from;

        @Override
        protected int run(Session session) throws IOException {
            Map<String, byte[]> entries = SecretsFile.read(session, from);
            if (session.globals().isJson()) {
                List<Object> items = new ArrayList<>();
                entries.forEach((key, bytes) -> items.add(Map.of("name", key, "size_bytes", bytes.length)));
                session.print("vt.secrets_file/v1", "items", items);
                return 0;
            }
            Table table = new Table("KEY", "BYTES");
            entries.forEach((key, bytes) -> table.row(key, Integer.toString(bytes.length)));
            table.print(session.out(), session.width());
            return 0;
        }
    }

    @Command(name = "render", description = "Print the secrets file that instances receive, with values masked")
    @SuppressWarnings("NullAway.Init")
    static final class Render extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc bundle = bundle(session);
            if (session.globals().isJson()) {
                session.print("vt.secrets_file/v1", "items", bundle.list("keys"));
                return 0;
            }
            session.out().println(SecretBundle.HEADER);
            bundle.list("keys").forEach(key -> session.out().println(key.str("name") + "=********"));
            return 0;
        }
    }
}
