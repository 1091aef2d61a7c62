package dev.vt.simulation.team.lab;

import dev.vt.control.apps.registry.PullTokens;
import dev.vt.control.apps.registry.RegistrySettings;
import dev.vt.control.apps.release.RegistryImageLookup;
import dev.vt.control.cluster.membership.LeaderTerm;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.iam.auth.PasswordHash;
import dev.vt.control.iam.auth.RateLimiter;
import dev.vt.control.server.Catalogue;
import dev.vt.control.server.ControlPlane;
import dev.vt.control.server.ServerOptions;
import dev.vt.control.sites.ansible.AnsibleRunner;
import dev.vt.eventlog.StoredEvent;
import dev.vt.identity.ServerAddress;
import dev.vt.images.DurableFiles;
import dev.vt.images.Platform;
import dev.vt.images.client.RegistryClient;
import dev.vt.images.client.RegistryOptions;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Ids;
import dev.vt.telemetry.Telemetry;
import dev.vt.testkit.TestDatabase;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import jdk.management.VirtualThreadSchedulerMXBean;

/** One server with its PostgreSQL, and its nodes. Used by the test's thread. */
public final class Installation implements AutoCloseable {
    /** The longest lifetime of a certificate, which limits how much time can pass. */
    public static final int CERTIFICATE_DAYS = 90;

    private static final Catalogue CATALOGUE = Catalogue.of(Path.of("nowhere"));
    public static final List<Endpoint> ENDPOINTS = CATALOGUE.features().stream()
            .flatMap(feature -> feature.endpoints().stream())
            .toList();

    private static final Duration MAX_BUSY = Duration.ofSeconds(30);
    private static final int MAX_PASSES = 3;
    private static final Duration POLL = Duration.ofMillis(5);
    /** A plan is sent 50 ms after the event that changed it. */
    private static final Duration PLAN_DELAY = Duration.ofMillis(60);

    private static final VirtualThreadSchedulerMXBean THREADS =
            ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);

    private final SimClock clock = new SimClock(Duration.ofDays(CERTIFICATE_DAYS - 1));
    private final IdSource ids = Ids.uuidV7(clock, new SecureRandom());
    private final String serverId = ids.next("srv");
    private final Path directory = Files.createTempDirectory("vt-team-");
    private final Path serverDirectory = Files.createDirectory(directory.resolve("server"));
    private final TestDatabase database = TestDatabase.create(CATALOGUE.projections());
    private final RegistryClient registries = new RegistryClient(RegistryOptions.forApiCalls(Set.of()));
    private final MemoryBackups backups = new MemoryBackups();
    private final List<Machine> machines = new ArrayList<>();
    private int httpPort;
    private int grpcPort;
    private long seenEventId;
    private ControlPlane server;
    private Reconcilers reconcilers;

    /** Serves plain HTTP until the first restart, because a certificate with the default lifetime has already expired. */
    public Installation() throws IOException {
        start(true);
    }

    private void start(boolean plainHttp) {
        MasterKeyFile keys =
                MasterKeyFile.createIfAbsent(serverDirectory.resolve("master.key"), ids, new SecureRandom());
        server = ControlPlane.start(new ServerOptions(
                serverDirectory,
                new LeaderTerm.Self(serverId, "server", List.of("127.0.0.1:" + grpcPort), "0"),
                database.address(),
                keys,
                Telemetry.OFF,
                new InetSocketAddress("127.0.0.1", httpPort),
                plainHttp,
                new InetSocketAddress("127.0.0.1", grpcPort),
                new RegistryImageLookup(registries, List.of(Platform.LINUX_AMD64)),
                _ -> List.of(),
                new AnsibleRunner(serverDirectory),
                null,
                new PullTokens(keys, clock),
                RegistrySettings.NONE,
                null,
                clock,
                RateLimiter.Limits.DEVELOPMENT,
                new PasswordHash.Cost(64, 1, 1),
                false));
        httpPort = server.httpPort();
        grpcPort = server.grpcPort();
        server.liveness().tick();
        reconcilers = new Reconcilers(server, clock);
    }

    public void restartServer() {
        reconcilers.close();
        server.close();
        start(false);
    }

    public void addMachine(String token) throws IOException {
        machines.add(new Machine(
                directory.resolve("node-" + machines.size()),
                new ServerAddress("127.0.0.1", grpcPort),
                ca(),
                token,
                clock,
                backups));
    }

    public List<Machine> machines() {
        return machines;
    }

    /** Returns the host and port of the API and the registry. */
    public String address() {
        return "127.0.0.1:" + httpPort;
    }

    public Path ca() {
        return serverDirectory.resolve("ca.pem");
    }

    public String bootstrapCode() throws IOException {
        return Files.readString(serverDirectory.resolve("bootstrap-code")).strip();
    }

    public Path backupStore() throws IOException {
        return Files.createDirectories(directory.resolve("store"));
    }

    public long lastEventId() {
        return server.store().head();
    }

    public List<StoredEvent> eventsAfter(long eventId) {
        return server.store().events(eventId, 1000);
    }

    /** Replays the log, and returns how the result differs from the views. */
    public List<?> replayDifferences() {
        return server.store().store().verify().differences();
    }

    public Instant now() {
        return clock.instant();
    }

    public Duration remainingTime() {
        return clock.remaining();
    }

    /** Advances the clock between two idle moments, so that a slow machine does not cause simulated timeouts. */
    public void advance(Duration step) {
        awaitIdle();
        clock.advance(step);
        server.liveness().tick();
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            long before = lastEventId();
            reconcilers.runDue();
            awaitIdle();
            if (lastEventId() == before) {
                return;
            }
        }
    }

    private void awaitIdle() {
        long now = System.nanoTime();
        long deadline = now + MAX_BUSY.toNanos();
        long plansSent = now;
        for (int idlePolls = 0; (idlePolls < 2 || now < plansSent) && now < deadline; now = System.nanoTime()) {
            LockSupport.parkNanos(POLL.toNanos());
            if (seenEventId != lastEventId()) {
                seenEventId = lastEventId();
                plansSent = now + PLAN_DELAY.toNanos();
            }
            boolean idle = backups.isIdle()
                    && THREADS.getMountedVirtualThreadCount() == 0
                    && THREADS.getQueuedVirtualThreadCount() == 0;
            idlePolls = idle ? idlePolls + 1 : 0;
        }
    }

    @Override
    public void close() {
        reconcilers.close();
        machines.forEach(Machine::close);
        server.close();
        registries.close();
        database.close();
        DurableFiles.deleteTree(directory);
    }
}
