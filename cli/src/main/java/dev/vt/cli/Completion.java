package dev.vt.cli;

import dev.vt.cli.app.AppCli;
import dev.vt.cli.config.Settings;
import dev.vt.cli.core.Globals;
import dev.vt.cli.core.Session;
import dev.vt.cli.env.EnvCli;
import dev.vt.cli.exec.ExecCli;
import dev.vt.cli.instance.InstanceCli;
import dev.vt.cli.json.Doc;
import dev.vt.cli.launch.Starters;
import dev.vt.cli.org.OrgCli;
import dev.vt.cli.process.ProcessCli;
import dev.vt.cli.project.ProjectCli;
import dev.vt.cli.release.ReleaseCli;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceTypes;
import dev.vt.cli.shell.Shell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Computes shell completions for the scripts that {@code vt completion} prints: commands, flags, flag values, and
 * resource names and IDs from the server or the cache. Ignores all errors, and waits at most {@link #SERVER_TIMEOUT}
 * for the server.
 */
final class Completion {
    /** The hidden command that requests completions: {@code vt __complete envs describe p}. */
    static final String WORD = "__complete";

    private static final Duration SERVER_TIMEOUT = Duration.ofMillis(200);
    private static final List<String> SETTINGS = List.of("server", "org", "project", "app", "env", "ca_file");

    private final Shell shell;
    private final List<String> before;
    private final String prefix;
    private final List<String> path = new ArrayList<>();
    private final List<String> positionals = new ArrayList<>();
    private CommandLine command;

    private Completion(Shell shell, List<String> words) {
        this.shell = shell;
        this.before = withCurrentNames(words.subList(0, Math.max(0, words.size() - 1)));
        this.prefix = words.isEmpty() ? "" : words.getLast();
        int start = commandIndex(before);
        this.command = CommandTree.forCommand(shell, start < before.size() ? before.get(start) : "");
    }

    private static List<String> withCurrentNames(List<String> words) {
        int start = commandIndex(words);
        List<String> current = new ArrayList<>(words.subList(0, start));
        current.addAll(CommandTree.withCurrentNames(words.subList(start, words.size())));
        return current;
    }

    /** Returns the index of the first word that is neither a flag nor the value of a global flag, or the number of words. */
    private static int commandIndex(List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            if (Arguments.takesValue(words.get(i))) {
                i++;
            } else if (!words.get(i).startsWith("-")) {
                return i;
            }
        }
        return words.size();
    }

    /** @param words the arguments after the program name; the last one is completed */
    static int run(Shell shell, List<String> words) {
        try {
            Completion completion = new Completion(shell, words);
            String flag = completion.walk();
            completion.candidates(flag).stream()
                    .filter(candidate -> candidate.startsWith(completion.prefix))
                    .forEach(shell.out()::println);
        } catch (RuntimeException unknown) {
            // An error message would corrupt the line that the user is typing.
        }
        shell.out().flush();
        return 0;
    }

    /** Descends the command tree. Returns the flag whose value is being completed, or an empty string. */
    private String walk() {
        for (int i = 0; i < before.size(); i++) {
            String word = before.get(i);
            if (word.startsWith("-")) {
                OptionSpec option = command.getCommandSpec().findOption(word);
                boolean value = option == null
                        ? Arguments.takesValue(word)
                        : option.arity().max() > 0;
                if (value) {
                    if (i == before.size() - 1) {
                        return word;
                    }
                    i++;
                }
            } else if (positionals.isEmpty() && command.getSubcommands().get(word) instanceof CommandLine next) {
                command = next;
                path.add(next.getCommandName());
            } else {
                positionals.add(word);
            }
        }
        return "";
    }

    private Collection<String> candidates(String flag) {
        if (!flag.isEmpty()) {
            return values(flag);
        }
        Set<String> all = new TreeSet<>();
        if (prefix.startsWith("-")) {
            command.getCommandSpec().options().stream()
                    .filter(option -> !option.hidden())
                    .forEach(option -> all.add(option.longestName()));
            return all;
        }
        if (positionals.isEmpty()) {
            all.addAll(CommandTree.visibleNames(command));
        }
        all.addAll(arguments());
        return all;
    }

    private Collection<String> values(String flag) {
        return switch (flag) {
            case "--org" -> names(OrgCli.ORG);
            case "--project" -> names(ProjectCli.PROJECT);
            case "--app" -> names(AppCli.APP);
            case "--env" -> names(EnvCli.ENV);
            case "--process" -> names(ProcessCli.PROCESS);
            case "--release", "--to" -> names(ReleaseCli.RELEASE);
            case "--instance" -> names(InstanceCli.INSTANCE);
            case "--context" -> contexts();
            case "--format" -> List.of("table", "json", "ids");
            case "--progress" -> List.of("auto", "plain", "json", "none");
            case "--proxy-protocol" -> List.of("off", "v2");
            case "--ipv4" -> List.of("off", "also", "required");
            case "--stream" -> List.of("stdout", "stderr", "system");
            case "--starter" ->
                Starters.ALL.stream().map(Starters.Starter::name).toList();
            case "--kind" ->
                path.contains("tokens")
                        ? List.of("node", "edge", "server")
                        : List.of("http", "tls_passthrough", "tcp_raw", "udp");
            default -> List.of();
        };
    }

    private Collection<String> arguments() {
        String verb = path.isEmpty() ? "" : path.getLast();
        String noun = String.join(" ", path.size() > 1 ? path.subList(0, path.size() - 1) : path);
        int position = positionals.size();
        return switch (noun) {
            case "describe", "wait" ->
                position == 0
                        ? ResourceTypes.names()
                        : position == 1
                                ? ResourceTypes.find(positionals.getFirst())
                                        .map(this::names)
                                        .orElse(List.of())
                                : List.of();
            case "exec", "ssh" ->
                verb.equals("revoke")
                        ? names(ExecCli.EXEC_SESSION)
                        : position == 0 ? names(InstanceCli.INSTANCE) : List.of();
            case "scale" ->
                names(ProcessCli.PROCESS).stream().map(name -> name + "=").toList();
            case "secrets" -> List.of("set", "unset", "rotate").contains(verb) ? secretKeys() : List.of();
            case "context" -> List.of("use", "delete").contains(verb) && position == 0 ? contexts() : List.of();
            case "context settings" -> List.of("get", "set").contains(verb) && position == 0 ? SETTINGS : List.of();
            case "completion" -> List.of("bash", "zsh", "fish");
            case "manifest starters" ->
                verb.equals("describe")
                        ? Starters.ALL.stream().map(Starters.Starter::name).toList()
                        : List.of();
            case "cluster" ->
                verb.equals("rebuild")
                        ? remote(
                                "views",
                                session -> session.api().once().get("/v1/cluster/views", "").list("items").stream()
                                        .map(view -> view.str("name"))
                                        .toList())
                        : List.of();
            default ->
                path.size() > 1
                                && command.getSubcommands().isEmpty()
                                && takesOne(verb)
                                && (position == 0 || verb.equals("diff"))
                        ? ResourceTypes.ofCommand("vt " + noun).map(this::names).orElse(List.of())
                        : List.of();
        };
    }

    private static boolean takesOne(String verb) {
        return !List.of("list", "create").contains(verb);
    }

    private Collection<String> contexts() {
        return Settings.load(shell.directory("config")).contexts().keySet();
    }

    private List<String> secretKeys() {
        return remote(
                "secrets",
                session -> session.api().get(session.target().envPath() + "/secrets", "").list("keys").stream()
                        .map(key -> key.str("name"))
                        .toList());
    }

    /** Returns the names of the resources of a type, or their IDs if they have no name. Omits stopped ones. */
    private List<String> names(ResourceType type) {
        return remote(type.plural(), session -> {
            List<String> names = new ArrayList<>();
            for (Doc item : session.api().list(type.collection().apply(session.target()), "")) {
                var namesOf = type.names();
                List<String> known = namesOf == null ? List.of(item.str("name")) : namesOf.apply(item);
                if (!"stopped".equals(item.str("status"))) {
                    names.addAll(known.isEmpty() ? List.of(item.str("id")) : known);
                }
            }
            return names;
        });
    }

    private interface Lookup {
        List<String> run(Session session);
    }

    /** Queries the server with a short timeout, and falls back to the cached result. */
    private List<String> remote(String what, Lookup lookup) {
        Session session = Session.withoutRetries(shell, globals(), SERVER_TIMEOUT);
        CompletionCache cache = new CompletionCache(shell, session, what);
        Optional<List<String>> fresh = cache.fresh();
        if (fresh.isPresent()) {
            return fresh.get();
        }
        AtomicReference<@Nullable List<String>> result = new AtomicReference<>();
        Thread thread = Thread.ofVirtual().name("complete").start(() -> {
            try {
                result.set(lookup.run(session));
            } catch (RuntimeException unknown) {
                // Completion ignores errors.
            }
        });
        try {
            thread.join(SERVER_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        List<String> names = result.get();
        if (names == null) {
            shell.interrupts().raise();
            return cache.stale();
        }
        cache.store(names);
        return names;
    }

    /** Returns the target flags typed so far. */
    private Globals globals() {
        Globals globals = new Globals();
        for (int i = 0; i < before.size(); i++) {
            String word = before.get(i);
            int equals = word.indexOf('=');
            String name = equals < 0 ? word : word.substring(0, equals);
            String value = equals >= 0 ? word.substring(equals + 1) : i + 1 < before.size() ? before.get(i + 1) : "";
            if (!value.isEmpty()) {
                switch (name) {
                    case "--org" -> globals.org = value;
                    case "--project" -> globals.project = value;
                    case "--app" -> globals.app = value;
                    case "--env" -> globals.env = value;
                    case "--context" -> globals.context = value;
                    case "--server" -> globals.server = value;
                    default -> {}
                }
            }
        }
        return globals;
    }
}
