package dev.vt.cli.core;

import dev.vt.cli.config.KnownServers;
import dev.vt.cli.config.Settings;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.http.Servers;
import dev.vt.cli.json.Doc;
import dev.vt.cli.shell.Interrupts;
import dev.vt.cli.shell.Shell;
import java.io.PrintStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The context of one command invocation: its shell, global flags, settings, API client and target. Each is created on
 * first use.
 */
public final class Session {
    public static final String DEFAULT_SERVER = "http://127.0.0.1:8440";

    private final Shell shell;
    private final Globals globals;
    private final CiSignIn ci = new CiSignIn(this);
    private @Nullable Settings settings;
    private @Nullable ApiClient api;
    private @Nullable Servers servers;
    private @Nullable Target target;
    private @Nullable Labels labels;
    private @Nullable String idempotencyKey;
    private boolean announced;
    private @Nullable Duration limit;

    public Session(Shell shell, Globals globals) {
        this.shell = shell;
        this.globals = globals;
        this.idempotencyKey = globals.idempotencyKey;
    }

    /** Creates a session whose requests are not retried and time out after {@code limit}, for shell completion and clean-ups. */
    public static Session withoutRetries(Shell shell, Globals globals, Duration limit) {
        Session session = new Session(shell, globals);
        session.limit = limit;
        return session;
    }

    public Shell shell() {
        return shell;
    }

    public Globals globals() {
        return globals;
    }

    public PrintStream out() {
        return shell.out();
    }

    public PrintStream err() {
        return shell.err();
    }

    /** Returns the invocation's idempotency key, which stays the same across retries. */
    public synchronized String idempotencyKey() {
        if (idempotencyKey == null) {
            idempotencyKey = shell.keys().get();
        }
        return idempotencyKey;
    }

    /** Returns a derived key, for an invocation that makes several changes. */
    public String idempotencyKey(String part) {
        return idempotencyKey() + "." + part;
    }

    public Settings settings() {
        if (settings == null) {
            settings = Settings.load(shell.directory("config"));
        }
        return settings;
    }

    /** Returns the name of the active context, whether or not it exists. */
    public Optional<String> contextName() {
        return firstSet(
                globals.context, shell.env().get("VT_CONTEXT"), settings().current());
    }

    /** Returns the fields of the active context; empty if there is none. */
    public Map<String, String> context() {
        String name = firstSet(globals.context, shell.env().get("VT_CONTEXT")).orElse(null);
        Optional<Map<String, String>> context = settings().context(name);
        if (context.isEmpty() && name != null) {
            throw new CliException(
                    CliError.usage("target_missing", "there is no context '" + name + "'", "vt context list"));
        }
        return context.orElse(Map.of());
    }

    /** Returns the URL that identifies the control plane: the first one if several are configured. */
    public String server() {
        return servers().first();
    }

    /** Turns off the failover to discovered servers, for a command that acts on the server that responds. Call it first. */
    public void useOnlyConfiguredServers() {
        servers = configuredServers();
    }

    private Optional<String> explicitServer() {
        return firstSet(globals.server, shell.env().get("VT_SERVER"));
    }

    private Servers configuredServers() {
        return Servers.of(
                firstSet(explicitServer().orElse(null), context().get("server")).orElse(DEFAULT_SERVER));
    }

    private Servers servers() {
        if (servers == null) {
            Servers configured = configuredServers();
            KnownServers known = new KnownServers(shell.directory("cache"), configured.first());
            servers = configured.discovering(explicitServer().isPresent() ? "" : known.urls(), known::update);
        }
        return servers;
    }

    public Duration timeout() {
        if (limit != null) {
            return limit;
        }
        String text = globals.timeout;
        return text == null ? Duration.ofSeconds(30) : Durations.parse("--timeout", text);
    }

    /** Returns the token for the server, refreshed if necessary; empty if the user is not signed in. */
    public Optional<String> token() {
        return ci.applies() ? Optional.of(ci.token()) : new SignIn(this, server()).token();
    }

    /** Returns the authenticated API client. */
    public ApiClient api() {
        if (api == null) {
            String server = server();
            String token = token().orElseThrow(() -> new CliException(CliError.of(
                    "auth", 3, "not_logged_in", "not signed in to " + server, "vt auth login --server " + server)));
            ApiClient client = connect(ci.applies() ? ci::token : () -> token).beforeEachChange(this::announce);
            api = limit == null ? client : client.once();
        }
        return api;
    }

    /** Returns a client for requests that need no token. */
    public ApiClient publicApi() {
        return client(null);
    }

    /** Returns a client that sends the given token, if any. */
    public ApiClient client(@Nullable String token) {
        return connect(() -> token);
    }

    private ApiClient connect(ApiClient.TokenSource token) {
        return new ApiClient(new ApiClient.Connection(
                servers(),
                token,
                timeout(),
                trust(),
                globals.debug ? shell.err() : null,
                shell.err()::println,
                shell.interrupts()));
    }

    /** Tells the user about a choice that vt made. Silent for JSON output and during shell completion. */
    public void note(String text) {
        if (limit == null && !globals.isJson()) {
            err().println(text.replaceAll("\\p{Cc}", "?"));
        }
    }

    /** Returns the hint with the flags that its commands need to act on this invocation's target. */
    public String hint(String hint) {
        Map<String, String> flags = new LinkedHashMap<>(target().flags());
        if (globals.context != null) {
            flags.put("context", globals.context);
        }
        if (globals.server != null) {
            flags.put("server", globals.server);
        }
        return Hints.complete(hint, flags);
    }

    /** Prints the target to stderr before the first change. */
    private void announce() {
        if (!announced && !globals.isJson()) {
            String label = target().label();
            if (!label.isEmpty()) {
                err().println("target " + label);
            }
        }
        announced = true;
    }

    /**
     * Sends a mutation with this invocation's idempotency key.
     *
     * @param body a Map or Doc, or null for none
     */
    public Doc change(String method, String path, @Nullable Object body, String activity) {
        return api().mutate(method, path, body, idempotencyKey(), activity);
    }

    /** @return false if the user pressed Ctrl-C before or during the pause */
    public boolean pause(Duration length) {
        return shell.interrupts().pause(length);
    }

    /** Returns the maximum table width; 0 (unlimited) if stdout is not a terminal. */
    public int width() {
        return shell.terminals().out() ? shell.terminals().width() : 0;
    }

    /** The PEM file with the CAs of the servers; empty if the system's CAs are used. */
    public Optional<String> caFile() {
        return firstSet(shell.env().get("VT_CA_FILE"), context().get("ca_file"));
    }

    /** The URLs of all servers of the context. */
    public List<String> serverUrls() {
        return servers().all();
    }

    private @Nullable SSLContext trust() {
        return caFile().map(Trust::ofFile).orElse(null);
    }

    /** Returns a client for the requests that clean up after Ctrl-C. */
    public ApiClient apiIgnoringInterrupts() {
        return new Session(
                        new Shell(
                                shell.out(),
                                shell.err(),
                                shell.in(),
                                shell.env(),
                                shell.workingDirectory(),
                                shell.clock(),
                                shell.keys(),
                                shell.terminals(),
                                new Interrupts(),
                                shell.roles()),
                        globals)
                .api()
                .beforeEachChange(() -> {});
    }

    public Target target() {
        if (target == null) {
            target = new Target(this);
        }
        return target;
    }

    public Labels labels() {
        if (labels == null) {
            labels = new Labels(this);
        }
        return labels;
    }

    public boolean interactive() {
        return shell.terminals().in() && shell.terminals().err() && !globals.noInput;
    }

    public void print(String schema, String member, Object value) {
        out().print(dev.vt.cli.json.JsonWriter.document(Map.of("schema", schema, member, value)));
    }

    /** Prints a list in the requested format: as JSON, as IDs, or by running {@code table}. */
    public void printList(String kind, List<Doc> items, Runnable table) {
        if (globals.isJson()) {
            print("vt." + kind + "/v1", "items", items);
        } else if (globals.isIds()) {
            items.forEach(item -> out().println(item.str("id")));
        } else {
            table.run();
        }
    }

    /** Like {@link #printList(String, List, Runnable)}, with records for the table. JSON output has all members. */
    public <R extends Record> void printList(String kind, List<Doc> items, Class<R> type, Consumer<List<R>> table) {
        printList(
                kind,
                items,
                () -> table.accept(items.stream().map(item -> item.as(type)).toList()));
    }

    @SafeVarargs
    private static <T> Optional<T> firstSet(@Nullable T... candidates) {
        for (T candidate : candidates) {
            if (candidate != null && !candidate.toString().isEmpty()) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }
}
