package dev.vt.control.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.network.route.RouteDefinition.Target;
import dev.vt.control.sites.host.SshKeys;
import dev.vt.control.sites.remote.ConnectionFailures;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.HostRequest;
import dev.vt.control.sites.remote.HostRunner;
import dev.vt.control.sites.remote.PageResponse;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for Ansible and SSH. Every host is a healthy Debian machine on which every playbook, query and stream succeeds with a trivial result,
 * until a test says otherwise. Thread-safe.
 */
public final class FakeHosts implements HostRunner {
    /** A playbook, query or stream. It returns the result, or throws {@link HostException} to report a failure. */
    @FunctionalInterface
    public interface Behavior {
        ObjectNode run(JsonNode request);
    }

    /** @param name the name of a playbook, or the arguments of vt-site, such as {@code query logs} */
    public record Invocation(String host, String name, JsonNode request) {}

    public static final String HEALTHY =
            "os=debian\nversion=12\nsystemd=yes\nroot=yes\npython=yes\nprovisioned=yes\nfree_kib=9000000\n";

    public static final PageResponse HOME_PAGE = new PageResponse(200, null, "<html>");

    private final Map<String, Behavior> behaviors = new ConcurrentHashMap<>();
    private final Map<String, byte[]> streams = new ConcurrentHashMap<>();
    private final Map<String, byte[]> inbox = new ConcurrentHashMap<>();
    private final Map<String, String> factsByHost = new ConcurrentHashMap<>();
    private final Map<String, String> sshErrorsByHost = new ConcurrentHashMap<>();
    private final Set<String> held = ConcurrentHashMap.newKeySet();
    private final Set<String> cancelledJobs = ConcurrentHashMap.newKeySet();
    private final List<Invocation> invocations = new CopyOnWriteArrayList<>();
    private volatile String hostKey = newHostKey();
    private volatile PageResponse page = HOME_PAGE;
    private volatile String facts = HEALTHY;
    private volatile @Nullable String sshError;
    private final Clock clock;

    FakeHosts(Clock clock) {
        this.clock = clock;
    }

    /** Restores the defaults. */
    public void reset() {
        behaviors.clear();
        streams.clear();
        inbox.clear();
        held.clear();
        sshErrorsByHost.clear();
        factsByHost.clear();
        invocations.clear();
        facts = HEALTHY;
        page = HOME_PAGE;
        sshError = null;
    }

    public void onPlaybook(String name, Behavior behavior) {
        behaviors.put(name, behavior);
    }

    public void onQuery(String name, Behavior behavior) {
        behaviors.put("query " + name, behavior);
    }

    public void onSend(String name, byte[] content) {
        streams.put(name, content.clone());
    }

    public static Behavior failing(Failure failure) {
        return request -> {
            throw new HostException(failure);
        };
    }

    /** Makes a playbook wait in its step until it is released or cancelled. */
    public void hold(String playbook) {
        held.add(playbook);
    }

    public void release(String playbook) {
        held.remove(playbook);
    }

    /** Makes ssh fail with this message; null lets it connect. */
    public void failConnections(@Nullable String message) {
        sshError = message;
    }

    /** Like the other {@code failConnections}, for the host of this name. */
    public void failConnections(String host, @Nullable String message) {
        sshErrorsByHost.compute(host, (_, _) -> message);
    }

    /** Returns what has run so far, in order, such as {@code web1 site_create}. */
    public List<String> calls() {
        return invocations.stream().map(call -> call.host() + " " + call.name()).toList();
    }

    public void forgetCalls() {
        invocations.clear();
    }

    /** Sets the lines that the check of a host reads. */
    public void facts(String lines) {
        facts = lines;
    }

    /** Like {@link #facts(String)}, for one host. */
    public void facts(String host, String lines) {
        factsByHost.put(host, lines);
    }

    /** Sets the answer to every request for a page. They are recorded as {@code page}. */
    public void serve(PageResponse response) {
        page = response;
    }

    @Override
    public PageResponse page(String address, URI url, Duration timeout) {
        invocations.add(new Invocation(
                address, "page", Json.object().put("address", address).put("url", url.toString())));
        return page;
    }

    public void replaceHostKey() {
        hostKey = newHostKey();
    }

    /** Returns the requests that a playbook or a command such as {@code query logs} has received. */
    public List<JsonNode> requests(String name) {
        return invocations.stream()
                .filter(call -> call.name().equals(name))
                .map(Invocation::request)
                .toList();
    }

    /** Returns the file of this name that a job last sent to its inbox. */
    public Optional<byte[]> received(String file) {
        return Optional.ofNullable(inbox.get(file));
    }

    @Override
    public int playbook(
            Target target, String name, HostRequest request, OutputStream out, OutputStream err, BooleanSupplier stop) {
        JsonNode json = Json.parse(request.bytes());
        String refused = connectionError(target);
        print(out, event("task_started", "begin"));
        if (refused != null) {
            print(
                    out,
                    event("task_finished", "begin")
                            .put("status", "unreachable")
                            .set("error", Json.object().put("message", refused)));
            return 4;
        }
        print(out, event("task_finished", "begin").put("status", "ok"));
        print(out, event("task_started", name));
        print(out, Json.object().put("event", "log").put("line", "running " + name));
        invocations.add(new Invocation(target.name(), name, json));
        ObjectNode finished = event("task_finished", name);
        try {
            while (held.contains(name)) {
                if (stop.getAsBoolean()) {
                    return 143;
                }
                if (cancelledJobs.contains(json.at("/job/id").asText())) {
                    throw new HostException(Failure.of(Failure.CANCELLED, "the job was cancelled", null));
                }
                LockSupport.parkNanos(10_000_000);
            }
            print(
                    out,
                    finished.put("status", "changed")
                            .set("result", behavior(name).run(json)));
            print(out, Json.object().put("event", "finished").put("changed", 1));
            return 0;
        } catch (HostException e) {
            finished.put("status", "failed").set("error", RecordJson.write(e.failure()));
            print(out, finished.set("result", e.result().json()));
            return 2;
        }
    }

    @Override
    public int command(Target target, List<String> argv, Streams io, BooleanSupplier stop) {
        String refused = connectionError(target);
        if (refused != null) {
            print(io.err(), refused);
            return SSH_FAILED;
        }
        if (argv.getFirst().equals("sh")) {
            print(
                    io.out(),
                    factsByHost.getOrDefault(target.name(), facts) + "time="
                            + clock.instant().getEpochSecond());
            return 0;
        }
        try {
            vtSite(target, argv.subList(argv.indexOf("/usr/local/sbin/vt-site") + 1, argv.size()), io);
            return 0;
        } catch (HostException e) {
            print(io.err(), Json.object().set("error", RecordJson.write(e.failure())));
            return 1;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void vtSite(Target target, List<String> arguments, Streams io) throws IOException {
        String name = String.join(" ", arguments);
        byte[] input = io.in().readAllBytes();
        boolean hasRequest = Set.of("query", "send").contains(arguments.getFirst());
        JsonNode request = hasRequest ? Json.parse(input) : Json.object();
        invocations.add(new Invocation(target.name(), name, request));
        switch (arguments.getFirst()) {
            case "query" ->
                print(io.out(), Json.object().set("result", behavior(name).run(request)));
            case "send" -> io.out().write(streams.getOrDefault(arguments.get(1), "an archive".getBytes(UTF_8)));
            case "receive" -> inbox.put(arguments.get(2), input);
            case "cancel" -> cancelledJobs.add(arguments.get(1));
            default -> {}
        }
    }

    @Override
    public String hostKey(Target target) {
        String error = sshErrorsByHost.getOrDefault(target.name(), sshError);
        if (error != null && !error.contains("Permission denied")) {
            throw new HostException(ConnectionFailures.ofSsh(target, error));
        }
        return hostKey;
    }

    private @Nullable String connectionError(Target target) {
        return hostKey.equals(target.endpoint().hostKey())
                ? sshErrorsByHost.getOrDefault(target.name(), sshError)
                : "Host key verification failed.";
    }

    private Behavior behavior(String name) {
        return behaviors.getOrDefault(name, request -> Json.object());
    }

    private static String newHostKey() {
        return SshKeys.generate(new SecureRandom(), "").publicKey().strip();
    }

    private static ObjectNode event(String kind, String task) {
        return Json.object().put("event", kind).put("task", task);
    }

    private static void print(OutputStream out, Object line) {
        try {
            out.write((line + "\n").getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
