package dev.vt.cli.work;

import dev.vt.cli.core.AccessLoss;
import dev.vt.cli.core.CliError;
import dev.vt.cli.core.CliException;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code vt port-forward}: ports of an instance as ports of this machine, until Ctrl-C. Without a named instance it goes on with another when
 * the one that it used is gone, for example after a deploy.
 */
@Command(
        description = "reach ports of an instance from this machine, until Ctrl-C",
        footer = {
            "",
            "  vt port-forward 5432                   port 5432 of a ready instance, as 127.0.0.1:5432",
            "  vt port-forward --process db 15432:5432 9090",
            "  vt port-forward inst_... 0:8080        any free port here; it is printed"
        })
@SuppressWarnings("NullAway.Init")
public final class PortForwardCommand extends VtCommand {
    private static final int MAX_PORTS = 16;

    @Parameters(
            paramLabel = "[INSTANCE] [LOCAL:]REMOTE",
            arity = "1..*",
            description = "instance id, then ports; without an id one that is ready")
    private List<String> words;

    @Option(names = "--process", paramLabel = "TYPE", description = "a ready instance of this process type")
    private @Nullable String process;

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description = "of this machine, to listen at; the default is its loopback, which others cannot reach")
    private @Nullable String address;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "why; needed in protected environments, kept in the audit")
    private @Nullable String reason;

    /** @param local 0 for any that is free */
    record Pair(int local, int remote) {}

    @Override
    protected int run(Session session) throws Exception {
        boolean named = words.getFirst().startsWith("inst_");
        if (named && process != null) {
            throw usage("give an instance or --process, not both");
        }
        List<Pair> pairs = new ArrayList<>();
        for (String word : words.subList(named ? 1 : 0, words.size())) {
            pairs.add(pair(word));
        }
        if (pairs.isEmpty() || pairs.size() > MAX_PORTS) {
            throw usage("give 1 to " + MAX_PORTS + " ports, for example 5432 or 15432:5432");
        }
        String instance = named ? words.getFirst() : ready(session);
        try (PortForward forward = PortForward.listen(session, address, pairs)) {
            Doc grant = grant(session, instance, pairs);
            forward.announce();
            while (true) {
                session.err().println("forwarding to " + instance + "; Ctrl-C ends it");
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
                            named ? "vt port-forward --process TYPE goes on after a deploy" : "run the command again"));
                }
                session.err().println(instance + " is gone, looking for another");
                instance = another(session);
                grant = grant(session, instance, pairs);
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
        throw usage("'" + word + "' is no port; write REMOTE or LOCAL:REMOTE, for example 15432:5432");
    }

    private Doc grant(Session session, String instance, List<Pair> pairs) {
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

    /** The newest ready instance: after a rollout the one that stays. */
    private String ready(Session session) {
        List<Doc> ready = session.api().list(session.target().envPath() + "/instances", "listing instances").stream()
                .filter(item -> "ready".equals(item.str("status")))
                .filter(item -> process == null || process.equals(item.str("process_type")))
                .toList();
        TreeSet<String> types = new TreeSet<>();
        ready.forEach(item -> types.add(item.str("process_type")));
        if (types.size() == 1) {
            return ready.stream()
                    .map(item -> item.str("id"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
        throw new CliException(CliError.usage(
                "target_missing",
                types.isEmpty() ? "no instance is ready" : "which process? Ready: " + String.join(", ", types),
                types.isEmpty()
                        ? "vt status --env " + session.target().env().str("name")
                        : "vt port-forward --process " + types.first() + " PORT"));
    }

    private String another(Session session) {
        while (true) {
            try {
                return ready(session);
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
