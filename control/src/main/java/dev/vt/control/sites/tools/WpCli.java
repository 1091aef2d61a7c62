package dev.vt.control.sites.tools;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.StreamSink;
import dev.vt.control.framework.http.StreamSlots;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.control.sites.remote.JsonLines;
import dev.vt.kernel.Json;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs a WP-CLI command on the host and relays its output. Thread-safe. */
final class WpCli {
    record Command(
            @Doc("The arguments after wp. No shell interprets them.") @Size(max = 200)
            List<String> args,

            @Doc("Standard input as Base64, at most 4 MiB before encoding.") @Nullable
            String stdin)
            implements RequestReader.Rules {
        @Override
        public void check(Checks checks) {
            checks.that(stdin == null || isInput(stdin), "/stdin", "must be padded Base64 of at most 4 MiB");
        }

        private static boolean isInput(String base64) {
            try {
                return base64.length() % 4 == 0 && Base64.getDecoder().decode(base64).length <= MAX_INPUT_BYTES;
            } catch (IllegalArgumentException e) {
                return false;
            }
        }

        @Override
        public String toString() {
            return summary(args);
        }
    }

    @Ref("WpCliFrame")
    record Frame(
            @Doc("Base64.") @Nullable String stdout,
            @Doc("Base64.") @Nullable String stderr,

            @Doc("Set in the last frame, unless an object of type error ends the stream.") @Nullable
            Integer exitCode) {}

    static final int MAX_BODY_BYTES = 6 << 20;

    private static final int MAX_INPUT_BYTES = 4 << 20;
    private static final int MAX_COMMANDS_PER_ORG = 16;

    private final StreamSlots slots = new StreamSlots("running WP-CLI commands", () -> MAX_COMMANDS_PER_ORG);
    private final AuditedAccess access;
    private final SiteHosts hosts;
    private final HostShell shell;

    WpCli(AuditedAccess access, SiteHosts hosts, HostShell shell) {
        this.hosts = hosts;
        this.access = access;
        this.shell = shell;
    }

    Reply run(Call call) {
        Command command = RequestReader.read(call.bodyObject(), Command.class);
        SiteEnv env = access.open(call, " " + summary(command.args()));
        StreamSlots.Slot slot = slots.take(env.orgId());
        return new Reply.Stream(sink -> relay(env, command, sink), slot::close);
    }

    /** Returns the command and subcommand. Further arguments can be passwords. */
    static String summary(List<String> args) {
        return ("wp "
                        + args.stream()
                                .dropWhile(arg -> arg.startsWith("-"))
                                .takeWhile(arg -> arg.matches("[a-z][a-z-]{0,30}"))
                                .limit(2)
                                .collect(Collectors.joining(" ")))
                .strip();
    }

    private void relay(SiteEnv env, Command command, StreamSink sink) {
        Relay relay = new Relay(sink);
        try (JsonLines lines = new JsonLines(line -> JsonLines.parse(line)
                .ifPresent(frame -> relay.send("frame", frame.retain("stdout", "stderr", "exit_code"))))) {
            shell.send(env, command.stdin() == null ? "wp" : "wp_with_input", command, lines, relay::ended);
        } catch (HostException e) {
            relay.send("error", Json.object().set("error", RecordJson.write(withFix(e.failure(), env))));
        }
    }

    /** A host does not know its name in vt. */
    private Failure withFix(Failure failure, SiteEnv env) {
        String provision = "vt sites hosts provision " + hosts.get(env.hostId()).name() + " --wait";
        return failure.code().equals("wp_cli_missing")
                ? Failure.of(failure.code(), failure.message(), provision)
                : failure;
    }

    /** The threads that copy and supervise ssh share the sink through this. */
    private static final class Relay {
        private final StreamSink sink;
        private boolean disconnected;

        Relay(StreamSink sink) {
            this.sink = sink;
        }

        synchronized void send(String type, ObjectNode data) {
            try {
                if (!ended()) {
                    sink.send(type, null, data);
                }
            } catch (UncheckedIOException e) {
                disconnected = true;
            }
        }

        synchronized boolean ended() {
            return disconnected || sink.ended();
        }
    }
}
