package dev.vt.simulation.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.simulation.host.HostException;
import dev.vt.simulation.host.ServerProcess;
import dev.vt.simulation.load.Api;
import dev.vt.simulation.load.Fixture;
import dev.vt.simulation.load.LoadException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The servers of the cluster under test, with an operator's client. Not thread-safe. */
final class Cluster implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration AGREE_TIMEOUT = Duration.ofMinutes(10);

    private final List<ServerProcess> servers;
    private final SSLContext trust;
    private final Api operator;
    private final String token;
    private final String org;

    private Cluster(List<ServerProcess> servers, SSLContext trust, String token, String org) {
        this.servers = servers;
        this.trust = trust;
        this.token = token;
        this.org = org;
        this.operator = new Api(uris(servers), trust, token);
    }

    /** Creates the cluster on the first server and joins the others. Returns when all are voters. */
    static Cluster found(List<ServerProcess> servers) throws IOException, InterruptedException {
        ServerProcess first = servers.getFirst();
        first.start();
        Await.until("server 1 has a CA", START_TIMEOUT, () -> Files.exists(first.file("ca.pem")));
        SSLContext trust = Api.trusting(first.file("ca.pem"));
        Cluster cluster;
        try (Api anonymous = new Api(uris(servers), trust, "")) {
            Await.until("server 1 is ready", START_TIMEOUT, () -> ok(anonymous.send(1, "GET", "/readyz", null)));
            ObjectNode bootstrap = Json.object()
                    .put("code", Files.readString(first.file("bootstrap-code")).trim())
                    .put("email", "owner@example.com")
                    .put("org_name", "acme");
            JsonNode made = need(anonymous.send(1, "POST", "/v1/bootstrap", bootstrap));
            cluster = new Cluster(
                    servers,
                    trust,
                    made.required("secret").textValue(),
                    made.required("resource").required("id").textValue());
        }
        cluster.liftLimits();
        cluster.joinConcurrently(servers.subList(1, servers.size()));
        Await.until("all servers vote", START_TIMEOUT, () -> cluster.voters() == servers.size());
        cluster.agree();
        return cluster;
    }

    /** Joins the servers concurrently. The group adds them one at a time, but their own set-up takes longer. */
    private void joinConcurrently(List<ServerProcess> others) throws InterruptedException {
        ServerProcess first = servers.getFirst();
        List<Callable<Void>> joins = new ArrayList<>();
        for (ServerProcess server : others) {
            String secret = post("/v1/enrollment-tokens", Json.object().put("kind", "server"))
                    .required("secret")
                    .textValue();
            joins.add(() -> {
                server.join(first, secret);
                server.start();
                return null;
            });
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Void> join : threads.invokeAll(joins)) {
                join.get();
            }
        } catch (ExecutionException e) {
            throw new HostException("a server could not join", e);
        }
    }

    private static List<URI> uris(List<ServerProcess> servers) {
        return servers.stream().map(ServerProcess::api).toList();
    }

    /** Raises the rate limits, and promotes servers as soon as they have caught up. */
    private void liftLimits() throws InterruptedException {
        ObjectNode body = Json.object();
        ObjectNode document = body.putObject("document");
        document.putObject("raft").put("promote_after_up_seconds", 0).put("desired_voters", servers.size());
        document.putObject("limits")
                .put("reads_per_minute", 1_000_000)
                .put("writes_per_minute", 1_000_000)
                .put("tokens_per_minute", 10_000);
        need(operator.send(1, "PUT", "/v1/cluster/config", body, "If-Match", "\"0\""));
    }

    private static boolean ok(Api.Answer answer) {
        return answer instanceof Api.Answer.Response response && response.ok();
    }

    private static JsonNode need(Api.Answer answer) {
        if (answer instanceof Api.Answer.Response response && response.ok()) {
            return response.body();
        }
        throw new LoadException("a healthy cluster answered " + answer);
    }

    private JsonNode post(String path, JsonNode body) throws InterruptedException {
        return need(operator.send(1, "POST", path, body, "Idempotency-Key", "harness-" + System.nanoTime()));
    }

    /** Creates fresh registers. */
    Fixture fixture(int registers) throws InterruptedException {
        String project = post("/v1/orgs/" + org + "/projects", Json.object().put("name", "registers"))
                .at("/resource/id")
                .textValue();
        List<String> ids = new ArrayList<>();
        long event = 0;
        for (int i = 1; i <= registers; i++) {
            ObjectNode app = Json.object().put("project_id", project).put("name", "register-" + i);
            JsonNode made = post("/v1/orgs/" + org + "/apps", app);
            ids.add(made.at("/resource/id").textValue());
            event = made.at("/receipt/event_id").longValue();
        }
        return new Fixture(org, ids, event);
    }

    List<ServerProcess> servers() {
        return servers;
    }

    Api operator() {
        return operator;
    }

    /** Returns a client with its own connections. */
    Api connect() {
        return new Api(uris(servers), trust, token);
    }

    private long voters() throws InterruptedException {
        Api.Answer answer = operator.send(1, "GET", "/v1/servers", null);
        long voters = 0;
        if (answer instanceof Api.Answer.Response response && response.ok()) {
            for (JsonNode server : response.body().required("items")) {
                voters += server.path("member").asText().equals("voter") ? 1 : 0;
            }
        }
        return voters;
    }

    /** One server's view of the cluster, if it has one. */
    Optional<JsonNode> view(int server) throws InterruptedException {
        Api.Answer answer = operator.send(server, "GET", "/v1/cluster", null);
        return answer instanceof Api.Answer.Response response && response.ok()
                ? Optional.of(response.body())
                : Optional.empty();
    }

    /**
     * Waits until every server gives linearizable reads, so that all follow one leader.
     *
     * @throws HostException if a server has exited
     */
    void agree() throws InterruptedException {
        awaitAgreementOrExit();
        for (ServerProcess server : servers) {
            if (!server.alive()) {
                throw new HostException("server " + server.number() + " has exited; see " + server.log());
            }
        }
    }

    void awaitAgreementOrExit() throws InterruptedException {
        Await.until(
                "all servers follow one leader",
                AGREE_TIMEOUT,
                () -> !servers.stream().allMatch(ServerProcess::alive) || allFollowOneLeader());
    }

    private boolean allFollowOneLeader() throws InterruptedException {
        Set<String> leaders = new HashSet<>();
        for (ServerProcess server : servers) {
            Api.Answer answer =
                    operator.send(server.number(), "GET", "/v1/cluster", null, "Vt-Consistency", "linearizable");
            if (!(answer instanceof Api.Answer.Response response && response.ok())) {
                return false;
            }
            leaders.add(response.body().required("leader_id").textValue());
        }
        return leaders.size() == 1;
    }

    /** Returns the server that reports itself as the leader. */
    @Nullable
    ServerProcess leader() throws InterruptedException {
        for (ServerProcess server : servers) {
            Optional<JsonNode> view = view(server.number());
            if (view.isPresent()
                    && view.get().required("server_id").equals(view.get().required("leader_id"))) {
                return server;
            }
        }
        return null;
    }

    @Override
    public void close() {
        operator.close();
    }
}
