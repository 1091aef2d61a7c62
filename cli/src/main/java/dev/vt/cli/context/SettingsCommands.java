package dev.vt.cli.context;

import dev.vt.cli.config.Settings;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.output.Table;
import dev.vt.kernel.NearestName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vt context settings}: reads and changes individual fields of the active context. */
final class SettingsCommands {
    private static final List<String> KEYS = List.of("server", "org", "project", "app", "env", "ca_file");
    private static final String DEFAULT_CONTEXT = "default";

    private SettingsCommands() {}

    private static String requireKnown(String key) {
        if (!KEYS.contains(key)) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "unknown setting '" + key + "'"
                            + NearestName.of(key, KEYS)
                                    .map(near -> "; did you mean '" + near + "'?")
                                    .orElse(""),
                    "use one of " + String.join(", ", KEYS)));
        }
        return key;
    }

    @Command(name = "list", description = "List the settings of the active context")
    static final class ListAll extends VtCommand {
        @Override
        protected int run(Session session) {
            Map<String, String> fields = new TreeMap<>(session.context());
            if (session.globals().isJson()) {
                session.print("vt.settings/v1", "item", fields);
                return 0;
            }
            Table table = new Table("KEY", "VALUE");
            fields.forEach((key, value) -> table.row(key, value));
            table.print(session.out(), session.width());
            return 0;
        }
    }

    @Command(name = "get", description = "Print one setting")
    @SuppressWarnings("NullAway.Init")
    static final class Get extends VtCommand {
        @Parameters(paramLabel = "KEY", description = "Setting name: server, org, project, app, env or ca_file")
        private String key;

        @Override
        protected int run(Session session) {
            String value = session.context().get(requireKnown(key));
            if (value == null) {
                throw new CliException(CliError.of(
                        "not_found", 4, "not_found", key + " is not set", "vt context settings set " + key + " VALUE"));
            }
            if (session.globals().isJson()) {
                session.print("vt.settings/v1", "item", Map.of(key, value));
            } else {
                session.out().println(value);
            }
            return 0;
        }
    }

    @Command(name = "set", description = "Change a setting of the active context; an empty value removes it")
    @SuppressWarnings("NullAway.Init")
    static final class Put extends VtCommand {
        @Parameters(
                index = "0",
                paramLabel = "KEY",
                description = "Setting name: server, org, project, app, env or ca_file")
        private String key;

        @Parameters(index = "1", paramLabel = "VALUE", description = "New value")
        private String value;

        @Override
        protected int run(Session session) {
            requireKnown(key);
            if (value.matches(".*[\"\\\\\\p{Cntrl}].*")) {
                throw usage("a setting must not contain quotes, backslashes or control characters");
            }
            Settings settings = session.settings();
            String name = session.contextName().orElse(DEFAULT_CONTEXT);
            Map<String, String> fields = settings.contexts().computeIfAbsent(name, added -> new TreeMap<>());
            boolean same = value.isEmpty() ? !fields.containsKey(key) : value.equals(fields.get(key));
            if (value.isEmpty()) {
                fields.remove(key);
            } else {
                fields.put(key, value);
            }
            if (settings.current().isEmpty()) {
                settings.use(name);
            }
            settings.save();
            session.out()
                    .println((same ? "SAME  " : "OK    ") + (value.isEmpty() ? "removed " + key : "set " + key)
                            + " of context " + name);
            return 0;
        }
    }

    @Command(name = "path", description = "Print the path of the settings file")
    static final class ShowPath extends VtCommand {
        @Override
        protected int run(Session session) {
            session.out().println(session.settings().file());
            return 0;
        }
    }
}
