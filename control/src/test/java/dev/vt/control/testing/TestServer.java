package dev.vt.control.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.registry.PullTokens;
import dev.vt.control.apps.registry.RegistrySettings;
import dev.vt.control.cluster.membership.LeaderTerm;
import dev.vt.control.cluster.time.GuardedClock;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.deploy.rollout.DeployStatus;
import dev.vt.control.deploy.rollout.Deploys;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.auth.PasswordHash;
import dev.vt.control.iam.auth.RateLimiter;
import dev.vt.control.server.Catalogue;
import dev.vt.control.server.ControlPlane;
import dev.vt.control.server.ServerOptions;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Ids;
import dev.vt.kernel.Json;
import dev.vt.telemetry.Telemetry;
import dev.vt.testkit.TestDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A control plane with real HTTP on a free port and a real PostgreSQL. Every response is checked against the OpenAPI
 * document.
 * Before the server stops, the log is replayed and the result is compared with the views.
 *
 * <p>In a static field one server is shared by the tests of the class, and each test gets its own org; in an instance
 * field each test has its own server, which takes about half a second.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final TestServer server = new TestServer();
 *
 * @Test
 * void namesAreUniqueInTheProject() {
 *     TestReply reply = server.operator().post("/v1/orgs/" + server.orgId() + "/projects", …);
 * }
 * }</pre>
 */
public final class TestServer implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private @Nullable TestDatabase database;
    /** A minimal hashing cost, so that signing in is fast. */
    static final PasswordHash.Cost CHEAP_PASSWORDS = new PasswordHash.Cost(64, 1, 1);

    private @Nullable ControlPlane server;
    private @Nullable Path dataDir;
    private @Nullable Contract contract;
    private @Nullable Bootstrapped bootstrapped;
    private @Nullable String orgId;
    private boolean shared;
    private int orgs;
    private boolean verified = true;
    private boolean failed;
    private boolean hasReplayTables;
    private final boolean reconciles;
    private final TestImages images = new TestImages();
    private final Map<String, List<String>> dns = new ConcurrentHashMap<>();
    private final ShiftedClock clock = new ShiftedClock();
    private boolean guarded;
    private final FakeHosts siteHosts = new FakeHosts(clock);
    private RateLimiter.Limits limits = RateLimiter.Limits.DEVELOPMENT;

    /** Computed when the first server starts. */
    private static final class Views {
        static final ProjectionSet ALL = Catalogue.of(Path.of("nowhere")).projections();
    }

    /** Returns a server with these rate limits. */
    public static TestServer limitedTo(RateLimiter.Limits limits) {
        TestServer server = new TestServer();
        server.limits = limits;
        return server;
    }

    /** Restarts with a clock that differs by this much and is guarded as in production: it ignores {@link #advance}. */
    public void restartAfter(Duration time) {
        stop();
        guarded = true;
        clock.advance(time);
        start();
    }

    /** Advances the server's clock. */
    public void advance(Duration by) {
        clock.advance(by);
    }

    /** Adds a TXT record to the server's fake DNS. */
    public void publish(String name, String text) {
        dns.put(name, List.of(text));
    }

    /** The server's time. */
    public Instant now() {
        return clock.instant();
    }

    /** Creates a server that runs its reconcilers: scheduling, deploys and node monitoring. */
    public TestServer() {
        this(true);
    }

    private TestServer(boolean reconciles) {
        this.reconciles = reconciles;
    }

    /** Returns a server without reconcilers, so that a test can inspect the state that one command produced. */
    public static TestServer still() {
        return new TestServer(false);
    }

    /** The response to the bootstrap of the test cluster. */
    public record Bootstrapped(String orgId, String userId, String token) {
        @Override
        public String toString() {
            return "Bootstrapped[" + orgId + "]";
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        shared = true;
        open();
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        if (!shared) {
            open();
            return;
        }
        TestReply made = operator().post("/v1/orgs", Json.object().put("name", "org-" + ++orgs));
        orgId = made.id();
    }

    @Override
    public void afterEach(ExtensionContext context) throws InterruptedException {
        failed |= context.getExecutionException().isPresent();
        if (!shared) {
            end();
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws InterruptedException {
        end();
    }

    private void end() throws InterruptedException {
        try {
            if (verified && !failed) {
                verify();
            }
        } finally {
            close();
        }
    }

    private void open() throws IOException {
        database = TestDatabase.createWithReplayTables(Views.ALL);
        hasReplayTables = true;
        dataDir = Files.createTempDirectory("vt-control-test-");
        bootstrapped = null;
        orgId = null;
        verified = true;
        failed = false;
        start();
    }

    private void close() {
        stop();
        if (database != null) {
            database.close();
            database = null;
        }
        Path directory = dataDir;
        if (directory != null) {
            dataDir = null;
            deleteRecursively(directory);
        }
    }

    private static void deleteRecursively(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> {
                try {
                    Files.delete(file);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void start() {
        IdSource ids = Ids.uuidV7(Clock.systemUTC(), new SecureRandom());
        String serverId = ids.next("srv");
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        MasterKeyFile keys = MasterKeyFile.createIfAbsent(dataDir().resolve("master.key"), ids, new SecureRandom());
        server = ControlPlane.start(new ServerOptions(
                dataDir(),
                new LeaderTerm.Self(serverId, "test", List.of("[::1]:0"), "0"),
                database().address(),
                keys,
                Telemetry.OFF,
                anyPort,
                true,
                anyPort,
                images,
                name -> dns.getOrDefault(name, List.of()),
                siteHosts,
                fenceHook(),
                new PullTokens(keys, clock),
                RegistrySettings.NONE,
                null,
                guarded ? new GuardedClock(clock, System::nanoTime) : clock,
                limits,
                CHEAP_PASSWORDS,
                reconciles));
        contract = new Contract(server::openApi, server.endpoints());
    }

    private void stop() {
        if (server != null) {
            server.close();
            server = null;
        }
    }

    /** Starts a new server on the same database, as after a crash. */
    public void restart() {
        stop();
        start();
    }

    /** Destroys the server with its database and data directory, and starts one on what {@code restore} puts into new, empty ones. */
    public void replace(BiConsumer<Path, PostgresAddress> restore) throws IOException {
        close();
        database = TestDatabase.createEmpty();
        hasReplayTables = false;
        dataDir = Files.createTempDirectory("vt-control-test-");
        restore.accept(dataDir, database.address());
        start();
    }

    /** For a test that breaks the log on purpose. */
    public void skipVerification() {
        verified = false;
    }

    /** Checks that replaying the log reproduces the views. */
    public void verify() throws InterruptedException {
        var store = control().store().store();
        assertThat(store.halted()).isEmpty();
        assertThat(store.awaitDerived(store.events().head(), Duration.ofSeconds(20)))
                .isTrue();
        var verification = hasReplayTables ? store.verifyIn(TestDatabase.REPLAY_SCHEMA) : store.verify();
        assertThat(verification.differences()).isEmpty();
    }

    /** Every row of every table as text, and the raw bytes of binary columns. */
    public String everyColumn() {
        StringBuilder out = new StringBuilder();
        control().store().<Integer>read(handle -> {
            handle.createQuery("""
                            SELECT table_schema || '.' || table_name FROM information_schema.tables
                            WHERE table_schema IN ('live', 'log')""")
                    .mapTo(String.class)
                    .list()
                    .forEach(table -> handle.createQuery("SELECT t::text FROM " + table + " t")
                            .mapTo(String.class)
                            .list()
                            .forEach(out::append));
            handle.createQuery("SELECT content FROM log.side_records")
                    .mapTo(byte[].class)
                    .list()
                    .forEach(bytes -> out.append(new String(bytes, StandardCharsets.ISO_8859_1)));
            return 0;
        });
        return out.toString();
    }

    /** Returns the fake behind every site host. */
    public FakeHosts siteHosts() {
        return siteHosts;
    }

    /** Returns the fake image registry. */
    public TestImages images() {
        return images;
    }

    /** Marks a deploy as succeeded, as the deploy controller does when all groups are in the desired state. */
    public void succeed(String deployId) {
        end(deployId, DeployStatus.SUCCEEDED, null);
    }

    /** Marks a deploy as failed, as the deploy controller does. */
    public void fail(String deployId, String reason) {
        end(deployId, DeployStatus.FAILED, reason);
    }

    private void end(String deployId, DeployStatus status, @Nullable String reason) {
        Deploys deploys = new Deploys(control().store());
        SystemMutations.Outcome outcome = control()
                .system()
                .asSystem(
                        "deploy-controller",
                        draft -> deploys.changeStatus(
                                draft, deploys.require(new OrgScope(orgId()), deployId), status, reason, null));
        assertThat(outcome).isInstanceOf(SystemMutations.Outcome.Applied.class);
    }

    public ControlPlane control() {
        return required(server);
    }

    public Contract contract() {
        return required(contract);
    }

    /** Returns the path of the fence hook, which does not exist unless a test writes it. */
    public Path fenceHook() {
        return dataDir().resolve("fence-hook");
    }

    public Path dataDir() {
        return required(dataDir);
    }

    public TestDatabase database() {
        return required(database);
    }

    /** Returns the origin of this server's web pages. */
    public String origin() {
        return "http://127.0.0.1:" + control().httpPort();
    }

    /** Returns a client without a token. */
    public TestClient anonymous() {
        return new TestClient(http, control().httpPort(), contract(), null);
    }

    public TestClient with(String token) {
        return new TestClient(http, control().httpPort(), contract(), token);
    }

    /** Marks a node as offline for the rest of the test. Also raises the heartbeats that any node needs to return. */
    public void nodeIsLost(String nodeId) {
        String path = "/v1/cluster/config";
        JsonNode current = operator().get(path).json();
        ObjectNode changed = Json.object().set("document", current.path("document"));
        changed.withObject("/document/detection").put("heartbeats_to_return", 100);
        TestReply reply =
                operator().ifMatch(current.path("resource_version").asLong()).put(path, changed);
        assertThat(reply.status()).as(reply.toString()).isEqualTo(200);
        nodeIsOffline(nodeId);
    }

    /** Marks a node as offline, as the leader does when heartbeats stop. Recent heartbeats can bring it back. */
    public void nodeIsOffline(String nodeId) {
        ObjectNode offline = Json.object().put("state", "active").put("health", "offline");
        offline.putObject("signals");
        NewEvent event = new NewEvent(new AggregateKey("node", nodeId), "node.state_changed", Owner.NONE, offline);
        assertThat(control().system().asSystem("test", draft -> draft.append(event)))
                .isInstanceOf(SystemMutations.Outcome.Applied.class);
    }

    /** Returns a client for the first operator, who owns the first org. The first call bootstraps the cluster. */
    public TestClient operator() {
        return with(bootstrapped().token());
    }

    /** Returns an org that only this test uses, owned by the operator. */
    public String orgId() {
        String own = orgId;
        return own != null ? own : bootstrapped().orgId();
    }

    public Bootstrapped bootstrapped() {
        Bootstrapped done = bootstrapped;
        if (done == null) {
            TestReply reply = anonymous()
                    .post(
                            "/v1/bootstrap",
                            Json.object()
                                    .put("code", bootstrapCode())
                                    .put("email", "owner@example.com")
                                    .put("org_name", "acme"));
            assertThat(reply.status()).as(reply.toString()).isEqualTo(201);
            done = new Bootstrapped(
                    reply.json().at("/receipt/ids/org").asText(),
                    reply.json().at("/receipt/ids/user").asText(),
                    reply.json().path("secret").asText());
            bootstrapped = done;
        }
        return done;
    }

    public String bootstrapCode() {
        try {
            return Files.readString(dataDir().resolve("bootstrap-code")).trim();
        } catch (IOException e) {
            throw new AssertionError("no bootstrap code", e);
        }
    }

    private static <T> T required(@Nullable T value) {
        if (value == null) {
            throw new IllegalStateException("the server is available only during a test");
        }
        return value;
    }
}
