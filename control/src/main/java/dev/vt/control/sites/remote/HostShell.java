package dev.vt.control.sites.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHosts;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Runs {@code vt-site} on hosts over SSH, for operations that are not playbooks: short queries and streams. Every method blocks and throws
 * {@link HostException}. Thread-safe.
 */
public final class HostShell {
    private static final String PROGRAM = "/usr/local/sbin/vt-site";
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_ANSWER_BYTES = 8 << 20;
    private static final int COMMAND_NOT_FOUND = 127;

    private final HostRunner runner;
    private final SiteHosts hosts;
    private final HostRequests requests;

    public HostShell(HostRunner runner, SiteHosts hosts, HostRequests requests) {
        this.runner = runner;
        this.hosts = hosts;
        this.requests = requests;
    }

    /** Returns a condition that becomes true after the given time. */
    public static BooleanSupplier after(Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        return () -> System.nanoTime() - deadline >= 0;
    }

    public HostRunner.Target target(SiteHost host) {
        return new HostRunner.Target(host.name(), host.endpoint(), hosts.key(host));
    }

    /** Returns a request about an environment that belongs to no job. */
    public HostRequest request(SiteEnv env, Record params) {
        return requests.of(env.orgId(), null, env, null, params);
    }

    /** Runs {@code vt-site query NAME} for an environment, for at most a minute. */
    public <R extends Record> R query(SiteEnv env, String name, Record params, Class<R> result) {
        return query(hosts.get(env.hostId()), name, request(env, params), after(QUERY_TIMEOUT))
                .as(result);
    }

    public HostResult query(SiteHost host, String name, HostRequest request, BooleanSupplier stop) {
        Tail out = new Tail(MAX_ANSWER_BYTES);
        run(host, List.of("query", name), new ByteArrayInputStream(request.bytes()), out, stop);
        JsonNode answer = lastObject(out.text())
                .orElseThrow(() -> new HostException(Failure.of(
                        Failure.INTERNAL,
                        "the answer of host " + host.name() + " to the query " + name + " is not JSON",
                        null)));
        if (answer.hasNonNull("error")) {
            throw new HostException(Failure.parse(answer.get("error")));
        }
        return answer.get("result") instanceof ObjectNode fields ? new HostResult(fields) : HostResult.empty();
    }

    /** Runs {@code vt-site send NAME} for an environment and copies its output. */
    public void send(SiteEnv env, String name, Record params, OutputStream out, BooleanSupplier stop) {
        run(
                hosts.get(env.hostId()),
                List.of("send", name),
                new ByteArrayInputStream(request(env, params).bytes()),
                out,
                stop);
    }

    /** Runs {@code vt-site} and requires it to succeed. */
    public void run(SiteHost host, List<String> arguments, InputStream in, OutputStream out, BooleanSupplier stop) {
        Tail err = Tail.forErrors();
        int exit = exec(host, arguments, new HostRunner.Streams(in, out, err), stop);
        if (exit == 0) {
            return;
        }
        if (stop.getAsBoolean()) {
            throw new HostException(new Failure(
                    "host_timeout",
                    "host " + host.name() + " did not answer in time",
                    "vt sites hosts check " + host.name(),
                    true));
        }
        throw new HostException(lastObject(err.text())
                .or(() -> out instanceof Tail answer ? lastObject(answer.text()) : Optional.empty())
                .filter(answer -> answer.hasNonNull("error"))
                .map(answer -> Failure.parse(answer.get("error")))
                .orElseGet(() -> explain(host, exit, err.text())));
    }

    /** Runs {@code vt-site} as root and returns its exit code, which is {@link HostRunner#SSH_FAILED} if there was no connection. */
    public int exec(SiteHost host, List<String> arguments, HostRunner.Streams streams, BooleanSupplier stop) {
        List<String> argv = new ArrayList<>();
        if (!host.endpoint().sshUser().equals("root")) {
            argv.addAll(List.of("sudo", "-n"));
        }
        argv.add(PROGRAM);
        argv.addAll(arguments);
        return runner.command(target(host), argv, streams, stop);
    }

    private Failure explain(SiteHost host, int exit, String errors) {
        if (exit == HostRunner.SSH_FAILED) {
            return ConnectionFailures.ofSsh(target(host), errors);
        }
        if (errors.contains("sudo: a password is required") || errors.contains("sudo: command not found")) {
            return ConnectionFailures.noSudo(target(host));
        }
        if (exit == COMMAND_NOT_FOUND || errors.contains(PROGRAM + ": command not found")) {
            return Failure.of(
                    "host_not_provisioned",
                    "vt-site is not installed on host " + host.name(),
                    "vt sites hosts provision " + host.name() + " --wait");
        }
        return Failure.of(
                Failure.INTERNAL,
                "vt-site exited with code " + exit + " on host " + host.name() + ": "
                        + ConnectionFailures.lastLine(errors),
                null);
    }

    /** Login scripts may print lines before the answer. */
    private static Optional<JsonNode> lastObject(String output) {
        return JsonLines.parse(ConnectionFailures.lastLine(output)).map(JsonNode.class::cast);
    }
}
