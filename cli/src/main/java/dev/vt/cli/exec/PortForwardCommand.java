package dev.vt.cli.exec;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.AccessLoss;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code vt port-forward}: forwards local ports to an instance until Ctrl-C. Unless an instance was specified, it
 * switches to another one when the current one stops, for example after a deploy.
 */
@Command(description = "Forward local ports to an instance")
@SuppressWarnings("NullAway.Init")
public final class PortForwardCommand extends VtCommand {
    private static final int MAX_PORTS = 16;

    @Parameters(
            paramLabel = "[INSTANCE] [LOCAL:]REMOTE",
            arity = "1..*",
            description = "Optional instance ID (default: a ready instance), then the ports to forward")
    private List<String> words;

    @Option(names = "--process", paramLabel = "TYPE", description = "Use a ready instance of this process type")
    private @Nullable String process;

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description = "Local address to listen on (default: loopback, which other machines cannot reach)")
    private @Nullable String address;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Reason to record in the audit log; required in protected environments")
    private @Nullable String reason;

    /**
     * A local port and the remote port it forwards to.
     *
     * @param local 0 for any free port
     */
    record Pair(int local, int remote) {}

    @Override
    protected int run(Session session) throws Exception {
        boolean named = words.getFirst().startsWith("inst_");
        if (named && process != null) {
            throw usage("specify an instance or --process, not both");
        }
        List<Pair> pairs = new ArrayList<>();
        for (String word : words.subList(named ? 1 : 0, words.size())) {
            pairs.add(pair(word));
        }
        if (pairs.isEmpty() || pairs.size() > MAX_PORTS) {
            throw usage("specify 1 to " + MAX_PORTS + " ports, for example 5432 or 15432:5432");
        }
        return forward(
                session,
                address,
                pairs,
                reason,
                named,
                named ? words::getFirst : () -> ReadyInstance.choose(session, process));
    }

    /**
     * Forwards one port of the loopback address until Ctrl-C.
     *
     * @param instances returns the instance to use, or fails with {@code target_missing} while there is none
     */
    public static int forward(Session session, int local, int remote, String reason, Supplier<String> instances)
            throws InterruptedException {
        return forward(session, null, List.of(new Pair(local, remote)), reason, false, instances);
    }

    /** @param named whether the forwarding ends with its first instance */
    private static int forward(
            Session session,
            @Nullable String address,
            List<Pair> pairs,
            @Nullable String reason,
            boolean named,
            Supplier<String> instances)
            throws InterruptedException {
        String instance = instances.get();
        try (PortForward forward = PortForward.listen(session, address, pairs)) {
            Doc grant = grant(session, instance, pairs, reason);
            forward.announce();
            while (true) {
                session.err().println("forwarding to " + instance + "; press Ctrl-C to stop");
                Doc exit = forward.serve(grant);
                String ended = exit.str("reason");
                Optional<AccessLoss> loss = AccessLoss.of(exit.str("cause"));
                if (loss.isPresent()) {
                    throw new CliException(CliError.of(
                            "conflict",
                            5,
                            ended,
                            "the forwarding ended because " + loss.get().cause(),
                            loss.get().fix()));
                }
                if (named || !ended.equals("instance_stopped") && !ended.equals("node_lost")) {
                    throw new CliException(CliError.of(
                            "conflict",
                            5,
                            ended,
                            "the forwarding ended: "
                                    + exit.get("cause").text().orElse(ended).replace('_', ' '),
                            named
                                    ? "omit the instance ID, so that the forwarding continues after a deploy"
                                    : "run the command again"));
                }
                session.err().println(instance + " is no longer available; looking for another instance");
                instance = another(session, instances);
                grant = grant(session, instance, pairs, reason);
            }
        } catch (ExecutionException e) {
            CliException why = ExecSocket.lost(e.getCause() == null ? e : e.getCause());
            if (why.error().code().equals("interrupted")) {
                return 0;
            }
            throw why;
        } catch (IOException e) {
            throw new CliException(CliError.network(String.valueOf(e.getMessage())));
        }
    }

    private Pair pair(String word) {
        int colon = word.indexOf(':');
        int remote = port(word.substring(colon + 1), word);
        return new Pair(colon < 0 ? remote : colon == 0 ? 0 : port(word.substring(0, colon), word), remote);
    }

    private int port(String text, String word) {
        if (text.matches("\\d{1,5}") && Integer.parseInt(text) <= 65535) {
            return Integer.parseInt(text);
        }
        throw usage("'" + word + "' is not a port; use REMOTE or LOCAL:REMOTE, for example 15432:5432");
    }

    private static Doc grant(Session session, String instance, List<Pair> pairs, @Nullable String reason) {
        Map<String, Object> body = new HashMap<>();
        body.put("ports", pairs.stream().map(Pair::remote).distinct().toList());
        if (reason != null) {
            body.put("reason", reason);
        }
        return session.api()
                .raw(
                        "POST",
                        session.target().orgPath() + "/instances/" + instance + "/port-forwards",
                        body,
                        session.shell().keys().get(),
                        "forwarding ports of " + instance);
    }

    private static String another(Session session, Supplier<String> instances) {
        while (true) {
            try {
                return instances.get();
            } catch (CliException e) {
                boolean later =
                        e.error().code().equals("target_missing") || e.error().retryable();
                if (!later) {
                    throw e;
                }
                if (!session.pause(Duration.ofSeconds(1))) {
                    throw new CliException(CliError.interrupted());
                }
            }
        }
    }
}
