package dev.vt.control.alerts;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.ToEdge;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.testing.FakeHosts;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestSites;
import dev.vt.control.testing.TestStream;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster with fake agents and site hosts, and twenty faults for it. Each method creates a healthy resource and returns its fault,
 * which affects no other resource.
 */
final class Faults implements AutoCloseable {
    /**
     * @param code of the problem that it causes
     * @param mentions a part of that problem's summary
     */
    record Fault(String code, String mentions, Runnable inject, Runnable repair) {}

    private static final String MANIFEST = Shop.MANIFEST.substring(0, Shop.MANIFEST.indexOf("[[routes]]"));
    private static final String IMAGE = "registry.test/db:17";
    private static final String NOTHING = "{}";

    private final TestServer server;
    private final Receiver receiver;
    private final String org;
    private final Shop shop;
    private final Map<String, TestNode> nodes = new ConcurrentHashMap<>();
    private final Set<String> stopped = new HashSet<>();
    private final String hostId;
    private TestMember edge;
    private @Nullable TestStream<FromEdge, ToEdge> edgeStream;

    Faults(TestServer server, Receiver receiver) {
        this.server = server;
        this.receiver = receiver;
        configure(1);
        this.org = "/v1/orgs/" + server.orgId();
        this.shop = Shop.on(server);
        this.hostId = TestSites.on(server).hostId();
        this.edge = TestMember.enrolled(server, "edge", "gate");
        this.edgeStream = edge.follow();
        server.images().put(IMAGE, "db");
        addNode("main");
    }

    /** The nodes with faults are added last and fail first, so that no workload depends on them. */
    List<Fault> all() {
        String site = sites().site("news");
        return List.of(
                        failedDeploy(),
                        appWithoutCapacity(),
                        failedScheduledTask(),
                        missingCertificate(),
                        volumeError(),
                        failedVolumeBackup(),
                        unreachableSiteHost(),
                        siteHostWithLowDisk(),
                        failedSiteCopy(site),
                        failedSiteJob(),
                        failingChannel(),
                        vmError(),
                        vmWithoutCapacity(),
                        failedVmSnapshot(),
                        failedClusterBackup(),
                        disconnectedEdge(),
                        offlineNode(),
                        reportedByNode(
                                "node_condition",
                                "broken",
                                "{\"conditions\":{\"driver_unavailable\":\"KVM is missing\"}}"),
                        reportedByNode(
                                "doctor_disks",
                                "full",
                                "{\"disk\":{\"path\":\"/var/lib/vt\",\"total_bytes\":9000000000,\"free_bytes\":0}}"),
                        reportedByNode("pool_low", "crowded", "{\"pools\":{\"default\":{\"free_bytes\":1024}}}"))
                .reversed();
    }

    /** Replaces the server by another on the same log. Agents and the edge connect to it, unless a fault has stopped them. */
    void changeLeader() {
        List<String> running =
                nodes.keySet().stream().filter(name -> !stopped.contains(name)).toList();
        running.forEach(name -> node(name).close());
        edge.close();
        server.restart();
        running.forEach(this::reconnect);
        edge = edge.reconnected(server);
        if (edgeStream != null) {
            edgeStream = edge.follow();
        }
    }

    /** Deploys a version whose instance is booting until the action has run on the deploy's id. */
    private void whileBooting(Shop app, String version, Consumer<String> action) {
        nodes.values().forEach(node -> node.startsInstancesAs("booting"));
        String deploy = app.deployed(version, MANIFEST);
        await(
                "a booting instance",
                () -> get(app.env() + "/instances").findValuesAsText("status").contains("booting"));
        action.accept(deploy);
        for (TestNode node : nodes.values()) {
            node.startsInstancesAs("ready");
            node.running().forEach(instance -> node.report(instance, "ready"));
        }
    }

    /** Deploys a new app and then a second version. The action runs during each deploy. */
    void deployTwiceSlowly(Runnable action) {
        Shop app = shop.another("healthy");
        for (String version : List.of("one", "two")) {
            whileBooting(app, version, _ -> action.run());
            await(
                    "the deploy succeeds",
                    () -> get(app.env() + "/deploys?order=desc")
                            .at("/items/0/status")
                            .asText()
                            .equals("succeeded"));
        }
    }

    private void deployAndWait(Shop app, String version) {
        awaitField(org + "/deploys/" + app.deployed(version, MANIFEST), "status", "succeeded");
    }

    private Shop deployed(String name) {
        Shop app = shop.another(name);
        deployAndWait(app, "one");
        return app;
    }

    private Fault failedDeploy() {
        Shop app = deployed("failing");
        return new Fault(
                "deploy_failed",
                "failing/prod",
                () -> whileBooting(app, "two", deploy -> server.fail(deploy, "progress_timeout")),
                () -> deployAndWait(app, "three"));
    }

    private Fault appWithoutCapacity() {
        Shop app = shop.another("large");
        awaitField(org + "/deploys/" + app.deployed("one", MANIFEST.replace("256Mi", "3700Mi")), "status", "succeeded");
        IntConsumer scale = replicas -> {
            ObjectNode body = Json.object();
            body.putArray("scales").addObject().put("process_type", "web").put("desired", replicas);
            accepted(server.operator().patch(app.env() + "/scale", body));
        };
        return new Fault("instances_blocked", "large/prod", () -> scale.accept(6), () -> scale.accept(1));
    }

    private Fault failedScheduledTask() {
        Shop app = deployed("reports");
        JsonNode env = get(app.env());
        Owner owner = new Owner(
                server.orgId(),
                env.path("project_id").asText(),
                env.path("app_id").asText(),
                app.envId());
        String created = """
                {"kind":"scheduled","process_type":"web","release_id":"rel_1","env_name":"prod","command":[],"timeout_seconds":60,
                 "scheduled_for":"2030-01-02T03:00:00Z"}""";
        return new Fault(
                "scheduled_task_failed",
                "reports/prod",
                () -> append(
                        owner,
                        "task",
                        "task_" + "1".repeat(26),
                        created,
                        "finished",
                        "{\"status\":\"failed\",\"exit_code\":3}"),
                () -> append(
                        owner,
                        "task",
                        "task_" + "2".repeat(26),
                        created,
                        "finished",
                        "{\"status\":\"succeeded\",\"exit_code\":0}"));
    }

    private Fault missingCertificate() {
        Shop app = deployed("secure");
        ObjectNode route = Json.object().put("kind", "http").put("hostname", "secure.shop.test");
        route.putObject("target").put("process_type", "web").put("port", "https");
        return new Fault(
                "certificate_failed",
                "secure.shop.test",
                () -> post(app.env() + "/routes", route),
                () -> delete(org + "/routes/"
                        + get(app.env() + "/routes").at("/items/0/id").asText()));
    }

    private Fault volumeError() {
        String id = volume("uploads");
        return new Fault(
                "volume_error",
                "uploads",
                () -> node("main").reportVolume(id, "error", "io_error"),
                () -> delete(org + "/volumes/" + id));
    }

    private Fault failedVolumeBackup() {
        String id = volume("ledger");
        return new Fault(
                "volume_backup_failed",
                "ledger",
                () -> backUp(id, "failed", "store_full"),
                () -> backUp(id, "succeeded", ""));
    }

    private Fault failedSiteJob() {
        String provision = siteHost("web4") + "/provision";
        return new Fault(
                "site_job_failed",
                "web4",
                () -> failPlaybook("host_provision", () -> post(provision, Json.object())),
                () -> sites().succeed(post(provision, Json.object())));
    }

    private Fault failedSiteCopy(String env) {
        List<String> copy = new ArrayList<>();
        return new Fault(
                "site_failed",
                "news/staging",
                () -> failPlaybook("env_create", () -> {
                    TestReply reply = sites().copy(
                                    env, Json.object().put("name", "staging").put("kind", "staging"));
                    copy.add(sites().envPath(reply));
                    return reply;
                }),
                () -> sites().succeed(delete(copy.getFirst() + "?skip_backup=true")));
    }

    private Fault unreachableSiteHost() {
        String check = siteHost("web2") + "/check";
        Consumer<@Nullable String> connections = error -> {
            server.siteHosts().failConnections("web2", error);
            post(check, Json.object());
        };
        return new Fault(
                "site_host_unreachable",
                "web2",
                () -> connections.accept("Connection refused"),
                () -> connections.accept(null));
    }

    private Fault siteHostWithLowDisk() {
        String check = siteHost("web3") + "/check";
        Consumer<String> freeKib = free -> {
            server.siteHosts().facts("web3", FakeHosts.HEALTHY.replace("9000000", free));
            post(check, Json.object());
        };
        return new Fault(
                "site_host_check_failed", "web3", () -> freeKib.accept("1000"), () -> freeKib.accept("9000000"));
    }

    private Fault failingChannel() {
        String test = org + "/alert-channels/"
                + post(org + "/alert-channels", receiver.channel("slack", "chat"))
                        .id() + "/test";
        IntConsumer answer = status -> {
            receiver.answer("/chat", status);
            IntStream.range(0, 3).forEach(_ -> post(test));
        };
        return new Fault("alert_channel_failing", "chat", () -> answer.accept(500), () -> answer.accept(200));
    }

    private Fault vmError() {
        String id = runningVm("crashing");
        return new Fault(
                "vm_error",
                "crashing",
                () -> node("main")
                        .reportVm(id, get("/v1/vms/" + id).path("run_epoch").asInt(1), "error", "boot_failed"),
                () -> post("/v1/vms/" + id + "/start"));
    }

    private Fault vmWithoutCapacity() {
        String vm = "/v1/vms/"
                + post("/v1/vms", vm("huge").set("resources", Json.object().put("memory_bytes", 64L << 30)))
                        .id();
        return new Fault("vm_not_scheduled", "huge", () -> post(vm + "/start"), () -> post(vm + "/stop"));
    }

    private Fault failedVmSnapshot() {
        String vm = "/v1/vms/" + runningVm("archive");
        return new Fault(
                "vm_operation_failed",
                "archive",
                () -> {
                    node("main").holdsOperations(true);
                    String operation = post(vm + "/snapshots", Json.object())
                            .json()
                            .at("/receipt/wait/id")
                            .asText();
                    node("main")
                            .reportJob(JobStatus.newBuilder()
                                    .setJobId(operation)
                                    .setStatus("failed")
                                    .setReasonCode("disk_full"));
                },
                () -> post(vm + "/snapshots", Json.object()));
    }

    private Fault failedClusterBackup() {
        String succeeded = """
                {"status":"succeeded","server_id":"srv_1","size_bytes":4096,"sha256":"%1$s","last_event_id":1,"chain_hash":"%1$s",
                 "events":1,"side_records":0}""".formatted("a".repeat(64));
        String failed = "{\"status\":\"failed\",\"server_id\":\"srv_1\",\"reason\":\"IOException\"}";
        return new Fault(
                "cluster_backup_failed",
                "control plane",
                () -> append(Owner.NONE, "cluster_backup", "cbk_" + "0".repeat(26), NOTHING, "status_changed", failed),
                () -> append(
                        Owner.NONE, "cluster_backup", "cbk_" + "1".repeat(26), NOTHING, "status_changed", succeeded));
    }

    private Fault disconnectedEdge() {
        return new Fault(
                "edge_disconnected",
                "gate",
                () -> {
                    Objects.requireNonNull(edgeStream).finish();
                    edgeStream = null;
                },
                () -> edgeStream = edge.follow());
    }

    private Fault offlineNode() {
        addNode("lost");
        return new Fault(
                "doctor_nodes",
                "lost",
                () -> {
                    // Otherwise the heartbeats that it has sent would bring it back.
                    configure(100);
                    stopped.add("lost");
                    node("lost").close();
                    server.nodeIsOffline(node("lost").id());
                },
                () -> {
                    configure(1);
                    stopped.remove("lost");
                    reconnect("lost");
                });
    }

    private Fault reportedByNode(String code, String name, String report) {
        addNode(name);
        return new Fault(
                code, name, () -> node(name).observes(report), () -> node(name).observes(NOTHING));
    }

    /** Advancing the clock must not look like lost heartbeats or wrong clocks. */
    private void configure(int heartbeatsToReturn) {
        String path = "/v1/cluster/config";
        JsonNode config = Json.parse("""
            {"document":{"backup":{"stores":["main=dir:/srv/vt-backups"]},"alerts":{"private_hosts":["%s"]},
             "detection":{"suspect_after_seconds":3000,"offline_after_seconds":6000,"heartbeats_to_return":%d,
              "clock_offset_advice_ms":600000,"clock_skew_max_ms":600000}}}""".formatted(receiver.authority(), heartbeatsToReturn));
        accepted(server.operator()
                .ifMatch(get(path).path("resource_version").asLong())
                .put(path, config));
    }

    private void addNode(String name) {
        nodes.put(name, TestNode.on(server, name));
        awaitField("/v1/nodes/" + node(name).id(), "state", "active");
    }

    private void reconnect(String name) {
        nodes.put(name, node(name).reconnected(server));
    }

    private TestNode node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private TestSites sites() {
        return new TestSites(server.operator(), org, server.siteHosts(), hostId);
    }

    private String siteHost(String name) {
        String host = org + "/site-hosts/"
                + post(org + "/site-hosts", Json.object().put("name", name).put("address", name + ".test"))
                        .id();
        sites().succeed(post(host + "/provision", Json.object()));
        return host;
    }

    private void failPlaybook(String playbook, Supplier<TestReply> request) {
        server.siteHosts()
                .onPlaybook(playbook, FakeHosts.failing(new Failure("disk_full", "the disk is full", null, false)));
        sites().finish(request.get());
        server.siteHosts().reset();
    }

    private String volume(String name) {
        String id = post(
                        org + "/volumes",
                        Json.object()
                                .put("name", name)
                                .put("size_bytes", 1L << 30)
                                .put("backup_enabled", false))
                .id();
        awaitField(org + "/volumes/" + id, "status", "available");
        return id;
    }

    private void backUp(String volumeId, String status, String reason) {
        post(org + "/volumes/" + volumeId + "/backups", Json.object());
        node("main").finishBackup(status, reason);
    }

    private static ObjectNode vm(String name) {
        return Json.object().put("name", name).put("image", IMAGE);
    }

    private String runningVm(String name) {
        String id = post("/v1/vms", vm(name)).id();
        post("/v1/vms/" + id + "/start");
        awaitField("/v1/vms/" + id, "status", "running");
        return id;
    }

    /** Records a finished piece of work, as its reconciler would. */
    private void append(Owner owner, String type, String id, String created, String verb, String result) {
        AggregateKey key = new AggregateKey(type, id);
        assertThat(server.control()
                        .system()
                        .asSystem(
                                "test",
                                draft -> draft.append(new NewEvent(
                                                key, type + ".created", owner, (ObjectNode) Json.parse(created)))
                                        .append(new NewEvent(
                                                key, type + "." + verb, owner, (ObjectNode) Json.parse(result)))))
                .isInstanceOf(SystemMutations.Outcome.Applied.class);
    }

    private void awaitField(String path, String field, String value) {
        await(path + " is " + value, () -> get(path).path(field).asText().equals(value));
    }

    private JsonNode get(String path) {
        return accepted(server.operator().get(path)).json();
    }

    private TestReply post(String path, ObjectNode body) {
        return accepted(server.operator().post(path, body));
    }

    private TestReply post(String path) {
        return accepted(server.operator().send("POST", path, null));
    }

    private TestReply delete(String path) {
        return accepted(server.operator().delete(path));
    }

    private static TestReply accepted(TestReply reply) {
        assertThat(reply.status()).as("%s", reply).isBetween(200, 202);
        return reply;
    }

    @Override
    public void close() {
        nodes.values().forEach(TestNode::close);
        edge.close();
    }
}
