package dev.vt.control.cluster;

import dev.vt.control.cluster.backup.BackupFeature;
import dev.vt.control.cluster.blob.StoredImages;
import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.config.ConfigFeature;
import dev.vt.control.cluster.config.ConfigWatch;
import dev.vt.control.cluster.config.section.LimitsSection;
import dev.vt.control.cluster.event.EventFeature;
import dev.vt.control.cluster.health.ServiceFeature;
import dev.vt.control.cluster.membership.ClusterCondition;
import dev.vt.control.cluster.membership.ClusterFeature;
import dev.vt.control.cluster.membership.LeaderTerm;
import dev.vt.control.cluster.membership.Maintenance;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.cluster.membership.StateComparison;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.cluster.metric.MetricFeature;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.cluster.metric.StoreGauges;
import dev.vt.control.cluster.retention.RetentionFeature;
import dev.vt.control.cluster.store.ControlStore;
import dev.vt.control.cluster.time.ClockMonitor;
import dev.vt.control.cluster.time.IdClock;
import dev.vt.control.crypto.ca.CurrentAuthorities;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.http.ClusterRole;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.History;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.audit.ReadAudits;
import dev.vt.control.iam.auth.RateLimiter;
import dev.vt.control.iam.auth.ResourceDirectory;
import dev.vt.eventlog.Verification;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.raft.RaftEventLog;
import dev.vt.kernel.DiskUsage;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Ids;
import dev.vt.telemetry.Telemetry;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Wires the cluster domain. It creates the event store, and with it the {@link ServerContext} of all domains, but opens nothing. */
public final class ClusterDomain {
    /** The other servers of the cluster. */
    public interface Peers {
        boolean isRaft();

        /** @throws IllegalStateException in direct mode, and before the store is open */
        RaftEventLog raftLog();

        StateComparison comparison();

        ClusterRole role();
    }

    public final String serverId;
    public final KeyWrapper keys;
    public final ControlStore store = new ControlStore();
    public final Clusters clusters = new Clusters(store);
    public final Servers servers = new Servers(store);
    public final ConfigWatch config = new ConfigWatch(store, store);
    public final ServerMetrics metrics = new ServerMetrics();
    public final Telemetry telemetry;
    public final CurrentAuthorities authorities;
    public final LeaderTerm term;
    public final ServerContext context;
    public final ClockMonitor time;
    /** Measures the file system of this server's data directory. */
    public final Supplier<DiskUsage> disk;

    private final ReadAudits readAudits;

    public ClusterDomain(
            LeaderTerm.Self self, KeyWrapper keys, Telemetry telemetry, Supplier<DiskUsage> disk, Clock clock) {
        this.disk = disk;
        SecureRandom random = new SecureRandom();
        IdClock idClock = new IdClock(clock);
        IdSource ids = Ids.uuidV7(idClock.withZone(ZoneOffset.UTC), random);
        this.serverId = self.serverId();
        this.keys = keys;
        this.telemetry = telemetry;
        this.authorities = new CurrentAuthorities(
                store, store, keys, () -> config.get().certificates().life(), clock);
        this.term = new LeaderTerm(
                self, store, clusters, servers, () -> store.store().leads(), clock, ids, random);
        this.context = new ServerContext(
                store,
                new Mutations(store, store, term, () -> config.get().retention().idempotency(), clock, ids),
                new SystemMutations(store, term, clock, ids),
                term,
                clock,
                random,
                ids);
        this.time = new ClockMonitor(store, context, idClock, serverId);
        this.readAudits = new ReadAudits(context.system());
    }

    /** Reads the configuration from the view. Unlike {@link #config}, which follows the log, it never lags behind a commit. */
    public ClusterConfig committedConfig() {
        return store.read(ConfigWatch::asOf);
    }

    /** The API rate limits of the configuration. */
    public RateLimiter.Limits rateLimits() {
        LimitsSection limits = config.get().limits();
        return new RateLimiter.Limits(
                limits.readsPerMinute(), limits.writesPerMinute(), limits.signInsPerMinute(), limits.tokensPerMinute());
    }

    /** Returns when the record of a credential with this expiry is removed. */
    public Instant retainCredentialUntil(Instant expiry) {
        return expiry.plus(config.get().retention().credentials());
    }

    /**
     * @param gauges updates the gauges of the other domains; runs on each scrape
     * @param conditions the current problems of the other domains
     */
    public List<Feature> features(
            Peers peers,
            ResourceDirectory directory,
            Maintenance maintenance,
            Runnable gauges,
            Supplier<List<ClusterCondition>> conditions) {
        EventFeature events =
                new EventFeature(store, directory, () -> config.get().limits());
        StoreGauges storeGauges =
                new StoreGauges(metrics, store, events::openStreams, events::slowestCursor, ServiceFeature.VERSION);
        metrics.beforeScrape(storeGauges);
        metrics.beforeScrape(gauges);
        return List.of(
                new ClusterFeature(
                        context.mutations(),
                        context.system(),
                        store,
                        clusters,
                        maintenance,
                        readAudits,
                        peers.isRaft() ? () -> peers.raftLog().membership() : null,
                        () -> config.get().raft(),
                        serverId,
                        context.clock(),
                        peers.comparison()::isDiverged,
                        id -> peers.comparison()
                                .disk(id)
                                .filter(usage -> usage.level() == DiskUsage.Level.FULL)
                                .isPresent(),
                        peers.comparison()::featureLevelOf,
                        conditions),
                new ConfigFeature(context, clusters, config, serverId, servers::names, peers::isRaft),
                events,
                new MetricFeature(metrics));
    }

    /** @param histories those of all other features */
    public Feature retention(List<History> histories) {
        return new RetentionFeature(context, clusters, () -> committedConfig().retention(), histories);
    }

    /** @param replay rebuilds and verifies the views of a restored database */
    public Feature backups(
            Path dataDir,
            PostgresAddress postgres,
            StoredImages images,
            Function<PostgresAddress, Verification> replay) {
        return new BackupFeature(
                context.mutations(),
                context.system(),
                store,
                readAudits,
                dataDir,
                postgres,
                images,
                keys,
                replay,
                () -> config.get().backup().controlPlaneKeepLast(),
                serverId,
                context.clock());
    }
}
