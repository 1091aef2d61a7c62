package dev.vt.cli.context;

import dev.vt.cli.config.Settings;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt context}: manages contexts, which are named sets of server, org, project, app and environment. */
final class ContextCommands {
    private ContextCommands() {}

    private static Map<String, String> requireKnown(Settings settings, String name) {
        return settings.context(name)
                .orElseThrow(() -> new CliException(CliError.of(
                        "not_found", 4, "not_found", "there is no context '" + name + "'", "vt context list")));
    }

    @Command(name = "list", description = "List the contexts")
    static final class ListAll extends VtCommand {
        @Override
        protected int run(Session session) {
            Settings settings = session.settings();
            List<Doc> items = new ArrayList<>();
            settings.contexts().forEach((name, fields) -> {
                Map<String, Object> item = new TreeMap<>(fields);
                item.put("name", name);
                item.put("current", name.equals(settings.current()));
                items.add(new Doc(item));
            });
            session.printList("context", items, () -> {
                Table table = new Table("NAME", "CURRENT", "SERVER", "ORG", "PROJECT", "APP", "ENV");
                items.forEach(item -> table.row(
                        item.str("name"),
                        item.flag("current") ? "yes" : "",
                        item.str("server"),
                        item.str("org"),
                        item.str("project"),
                        item.str("app"),
                        item.str("env")));
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }

    @Command(name = "show", description = "Show the active context")
    static final class Show extends VtCommand {
        @Override
        protected int run(Session session) {
            Map<String, String> fields = session.context();
            if (session.globals().isJson()) {
                session.print("vt.context/v1", "item", fields);
            } else {
                fields.forEach((key, value) -> session.out().println(key + ": " + value));
            }
            return 0;
        }
    }

    @Command(name = "create", description = "Create a context from --server, --org, --project, --app and --env")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Context name")
        private String name;

        @Option(names = "--ca-file", paramLabel = "FILE", description = "PEM file of the CA to trust for this server")
        private @Nullable String caFile;

        @Override
        protected int run(Session session) {
            if (!name.matches("[a-z0-9-]{1,32}")) {
                throw usage("a context name must be 1 to 32 lower-case letters, digits or dashes");
            }
            Map<String, String> fields = new TreeMap<>();
            put(fields, "server", session.globals().server);
            put(fields, "org", session.target().flag("org"));
            put(fields, "project", session.target().flag("project"));
            put(fields, "app", session.target().flag("app"));
            put(fields, "env", session.target().flag("env"));
            put(fields, "ca_file", caFile);
            Settings settings = session.settings();
            settings.contexts().put(name, fields);
            if (settings.current().isEmpty()) {
                settings.use(name);
            }
            settings.save();
            session.out().println("OK    created context " + name);
            return 0;
        }

        private static void put(Map<String, String> fields, String key, @Nullable String value) {
            if (value != null) {
                fields.put(key, value);
            }
        }
    }

    @Command(name = "use", description = "Switch to a context")
    @SuppressWarnings("NullAway.Init")
    static final class Use extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Context name")
        private String name;

        @Override
        protected int run(Session session) {
            Settings settings = session.settings();
            requireKnown(settings, name);
            settings.use(name);
            settings.save();
            session.out().println("OK    using context " + name);
            return 0;
        }
    }

    @Command(name = "delete", description = "Delete a context")
    @SuppressWarnings("NullAway.Init")
    static final class Delete extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Context name")
        private String name;

        @Override
        protected int run(Session session) {
            Settings settings = session.settings();
            requireKnown(settings, name);
            settings.contexts().remove(name);
            if (settings.current().equals(name)) {
                settings.use("");
            }
            settings.save();
            session.out().println("OK    deleted context " + name);
            return 0;
        }
    }
}
