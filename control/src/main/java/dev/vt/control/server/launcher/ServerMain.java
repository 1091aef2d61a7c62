package dev.vt.control.server.launcher;

import dev.vt.control.apps.registry.PullTokens;
import dev.vt.control.apps.release.RegistryImageLookup;
import dev.vt.control.cluster.health.ServiceFeature;
import dev.vt.control.cluster.membership.DepartedException;
import dev.vt.control.cluster.membership.DivergedException;
import dev.vt.control.cluster.membership.LeaderTerm;
import dev.vt.control.cluster.store.DataDir;
import dev.vt.control.cluster.store.DataDirBusyException;
import dev.vt.control.cluster.store.RaftFile;
import dev.vt.control.cluster.time.GuardedClock;
import dev.vt.control.crypto.ca.RaftTls;
import dev.vt.control.crypto.ca.ServerIdentity;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.crypto.masterkey.MasterKeyUnavailableException;
import dev.vt.control.iam.auth.PasswordHash;
import dev.vt.control.iam.auth.RateLimiter;
import dev.vt.control.network.hostname.DnsTxtRecords;
import dev.vt.control.server.ControlPlane;
import dev.vt.control.server.ServerOptions;
import dev.vt.control.sites.ansible.AnsibleRunner;
import dev.vt.eventlog.postgres.EmbeddedPostgres;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.postgres.PostgresException;
import dev.vt.eventlog.raft.RaftOptions;
import dev.vt.images.Platform;
import dev.vt.images.client.RegistryClient;
import dev.vt.images.client.RegistryOptions;
import dev.vt.images.client.Retries;
import dev.vt.kernel.DiskUsage;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Ids;
import dev.vt.kernel.IoErrors;
import dev.vt.kernel.MachineName;
import dev.vt.telemetry.Telemetry;
import dev.vt.telemetry.TelemetrySettingsException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@code vt server init}, {@code run} and {@code join}: one control plane process on one data directory. */
public final class ServerMain {
    private static final Logger log = LoggerFactory.getLogger(ServerMain.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    /** How long the shutdown hook waits for the main thread to exit the process after the server has stopped. */
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final int INVALID_USAGE = 2;
    private static final int CONFLICT = 5;
    private static final int INTERNAL = 7;

    private ServerMain() {}

    /**
     * Runs until SIGTERM ({@code run}) or until the data directory is set up ({@code init}, {@code join}).
     *
     * @param flags the flags that were given, as for {@link ServerConfig#of}
     * @return the exit code
     */
    public static int run(ServerConfig.Command command, Map<String, String> flags) {
        ServerConfig config;
        try {
            config = ServerConfig.of(command, flags);
            if (command == ServerConfig.Command.RUN) {
                // In Raft mode, omitted address flags keep their stored values.
                Map<String, String> all = new TreeMap<>(flags);
                RaftFile.load(config.dataDir()).ifPresent(stored -> {
                    stored.flags().forEach(all::putIfAbsent);
                    all.putIfAbsent("--region", stored.region());
                });
                config = ServerConfig.of(command, all);
            }
        } catch (ServerConfig.InvalidException e) {
            e.errors().forEach(error -> System.err.println("error: " + error));
            return INVALID_USAGE;
        }
        CountDownLatch stop = new CountDownLatch(1);
        CountDownLatch stopped = new CountDownLatch(1);
        Thread hook = new Thread(() -> awaitStop(stop, stopped), "stop");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return serve(config, stop);
        } catch (TelemetrySettingsException e) {
            System.err.println("error: " + e.getMessage());
            return INVALID_USAGE;
        } catch (DataDirBusyException
                | DepartedException
                | DivergedException
                | HalfRecoveredException
                | MasterKeyUnavailableException
                | JoinException e) {
            log.error("cannot start: {}", e.getMessage());
            System.err.println("error: " + e.getMessage());
            return CONFLICT;
        } catch (PostgresException e) {
            log.error("cannot start the database", e.getCause());
            System.err.println("error: " + e.getMessage() + fullDisk(config).orElse(""));
            return INTERNAL;
        } catch (RuntimeException e) {
            if (IoErrors.correctable(e).isEmpty()) {
                log.error("server failed", e);
            }
            System.err.println("error: the server failed: " + IoErrors.describe(e)
                    + fullDisk(config).orElse(""));
            return INTERNAL;
        } finally {
            stopped.countDown();
        }
    }

    private static int serve(ServerConfig config, CountDownLatch stop) {
        Clock clock = new GuardedClock(Clock.systemUTC(), System::nanoTime);
        SecureRandom random = new SecureRandom();
        IdSource ids = Ids.uuidV7(clock, random);
        try (DataDir dataDir = DataDir.open(config.dataDir())) {
            if (dataDir.isHalfRecovered()) {
                throw new HalfRecoveredException(dataDir.root());
            }
            if (config.join() != null) {
                ServerJoin.join(
                        dataDir, config.join(), config.addresses(), config.addressFlags(), ServiceFeature.VERSION);
                System.out.println(
                        "joined as " + dataDir.serverId(ids) + "; next: vt server run --data-dir " + dataDir.root());
                return 0;
            }
            ServerJoin.requireCompleted(dataDir);
            if (config.command() == ServerConfig.Command.INIT && dataDir.isInitialised()) {
                System.err.println("error: already_bootstrapped: " + dataDir.root()
                        + " is already initialized; next: vt server run --data-dir " + dataDir.root());
                return CONFLICT;
            }
            if (config.raft() && RaftFile.load(dataDir.root()).isEmpty()) {
                new RaftFile(Optional.empty(), Set.of(), config.addressFlags()).save(dataDir.root());
            }
            Optional<RaftFile> raft = RaftFile.load(dataDir.root());
            if (raft.isPresent()
                    && !raft.get().flags().isEmpty()
                    && !raft.get().flags().equals(config.addressFlags())) {
                System.err.println(
                        "error: this server is registered in the cluster with the addresses "
                                + raft.get().flags()
                                + ", which cannot be changed; omit the address flags, or join again with an empty data directory");
                return INVALID_USAGE;
            }
            if (dataDir.isInitialised() && !Files.exists(dataDir.masterKey())) {
                // Do not create a new key: it could decrypt nothing, and would take the place of the right one.
                throw new MasterKeyUnavailableException(dataDir.masterKey()
                        + " is missing, and the data cannot be decrypted without it; restore a copy, or rebuild it from its shares: vt admin keys"
                        + " combine --data-dir " + dataDir.root() + " --from SHARE --from SHARE");
            }
            KeyWrapper keys = MasterKeyFile.createIfAbsent(dataDir.masterKey(), ids, random);
            PullTokens pullTokens = new PullTokens(keys, clock);
            try (Telemetry telemetry = telemetry(config, dataDir.serverId(ids));
                    Postgres postgres = Postgres.open(config.postgresUrl(), dataDir);
                    RegistryClient registries = new RegistryClient(
                            RegistryOptions.forApiCalls(config.plainRegistries()), Retries.brief(Thread::sleep));
                    ControlPlane server = ControlPlane.start(
                            new ServerOptions(
                                    dataDir.root(),
                                    self(config, dataDir.serverId(ids), raft.isPresent()),
                                    postgres.address(),
                                    keys,
                                    telemetry,
                                    config.listen(),
                                    config.dev(),
                                    config.grpcListen(),
                                    new RegistryImageLookup(
                                            registries, List.of(Platform.LINUX_AMD64, Platform.LINUX_ARM64)),
                                    DnsTxtRecords.ofSystem(),
                                    new AnsibleRunner(dataDir.root()),
                                    config.fenceHook(),
                                    pullTokens,
                                    config.registrySettings(),
                                    raft.map(file -> raft(config, dataDir, dataDir.serverId(ids), file))
                                            .orElse(null),
                                    clock,
                                    config.dev() ? RateLimiter.Limits.DEVELOPMENT : null,
                                    PasswordHash.Cost.RECOMMENDED,
                                    true),
                            config.domain().source())) {
                if (config.command() == ServerConfig.Command.INIT) {
                    System.out.println("initialised " + dataDir.root() + "; next: vt server run --data-dir "
                            + dataDir.root() + ", and sign in with the code in "
                            + dataDir.root().resolve("bootstrap-code"));
                    return 0;
                }
                server.startGossip(raft.isPresent() ? config.addresses().grpc().getHost() : advertisedHost(config));
                LocalApi.publish(dataDir.root(), LocalApi.Urls.of(config, server.httpPort()));
                log.info("server ready http_port={}", server.httpPort());
                while (!stop.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS) && !server.hasLeft()) {
                    Optional<String> failure = server.failure();
                    // A restart would fail on a full disk, so the only server stays up to tell its clients the cause.
                    if (failure.isPresent()
                            && (server.hasPeers() || fullDisk(config).isEmpty())) {
                        return fail(failure.get(), config);
                    }
                }
                log.info("server stopping");
                return 0;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return 0;
            }
        }
    }

    /** Returns the cause and the fix to append to an error message if the disk is full. */
    private static Optional<String> fullDisk(ServerConfig config) {
        return Optional.of(DiskUsage.measure(config.dataDir()))
                .filter(disk -> disk.level() == DiskUsage.Level.FULL)
                .map(disk -> "\nerror: " + disk.problem() + "\nhint: " + disk.fix());
    }

    /** Returns an exit code on which the service manager restarts the server, and exits with it even if closing hangs. */
    private static int fail(String reason, ServerConfig config) {
        log.error("server failed and must be restarted reason={}", reason);
        System.err.println("error: the server failed: " + reason + "; start it again"
                + fullDisk(config).orElse(""));
        CompletableFuture.delayedExecutor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> Runtime.getRuntime().halt(INTERNAL));
        return INTERNAL;
    }

    private static Telemetry telemetry(ServerConfig config, String serverId) {
        return config.command() == ServerConfig.Command.RUN
                ? Telemetry.start(new Telemetry.Service("vt-server", ServiceFeature.VERSION, serverId), System.getenv())
                : Telemetry.OFF;
    }

    /** All clusters use the same Raft group id; a peer's certificate proves that it belongs to this cluster. */
    private static ServerOptions.Raft raft(ServerConfig config, DataDir dataDir, String serverId, RaftFile file) {
        String address = config.addresses().raftAddress();
        RaftTls tls = new RaftTls();
        ServerIdentity.load(dataDir.root()).ifPresent(tls::install);
        tls.refuse(file.refused()::contains);
        return new ServerOptions.Raft(
                new RaftOptions(
                        UUID.nameUUIDFromBytes("vt".getBytes(StandardCharsets.US_ASCII)),
                        serverId,
                        address,
                        file.seed().isPresent() ? List.of() : List.of(new RaftOptions.Peer(serverId, address)),
                        dataDir.raft(),
                        new RaftOptions.Tls(tls.keys(), tls.trust()),
                        RaftOptions.Timing.DEFAULT),
                file.seed(),
                tls);
    }

    static LeaderTerm.Self self(ServerConfig config, String serverId, boolean raft) {
        String hostName = ServerConfig.hostName();
        String name = hostName.isEmpty() ? serverId : MachineName.of(hostName);
        boolean shared = config.postgresUrl() != null
                && config.listen().getPort() > 0
                && config.grpcListen().getPort() > 0;
        if (raft || shared) {
            return new LeaderTerm.Self(
                    serverId,
                    name,
                    config.addresses().wire(),
                    ServiceFeature.VERSION,
                    config.overlayPrefix(),
                    config.region());
        }
        String address = advertisedHost(config) + ":" + config.grpcListen().getPort();
        return new LeaderTerm.Self(
                serverId, name, List.of(address), ServiceFeature.VERSION, config.overlayPrefix(), config.region());
    }

    private static String advertisedHost(ServerConfig config) {
        return config.advertise().isEmpty() ? config.grpcListen().getAddress().getHostAddress() : config.advertise();
    }

    /** The shutdown hook: asks the main thread to stop and waits for it, so that the process exits cleanly. */
    private static void awaitStop(CountDownLatch stop, CountDownLatch stopped) {
        stop.countDown();
        try {
            if (!stopped.await(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                log.warn("server did not stop in time seconds={}", STOP_TIMEOUT.toSeconds());
                return;
            }
            // The main thread exits with its own code. If this hook returned first, the code would be the signal's.
            Thread.sleep(EXIT_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The database: embedded, or an external one given by URL. */
    private record Postgres(
            PostgresAddress address, @Nullable EmbeddedPostgres embedded) implements AutoCloseable {
        static Postgres open(@Nullable URI url, DataDir dataDir) {
            if (url == null) {
                EmbeddedPostgres embedded = EmbeddedPostgres.start(EmbeddedPostgres.Config.durable(dataDir.postgres()));
                return new Postgres(embedded.database("vt"), embedded);
            }
            return new Postgres(PostgresAddress.of(url), null);
        }

        @Override
        public void close() {
            if (embedded != null) {
                embedded.close();
            }
        }
    }
}
