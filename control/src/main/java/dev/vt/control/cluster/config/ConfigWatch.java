package dev.vt.control.cluster.config;

import dev.vt.control.framework.resource.LogWatch;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.EventFilter;
import dev.vt.eventlog.EventReader;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds this server's active configuration. A {@link LogWatch} replaces the immutable record, so reads never block.
 * Before {@link #start}, it holds the defaults. Thread-safe.
 */
public final class ConfigWatch implements Supplier<ClusterConfig>, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ConfigWatch.class);

    /**
     * The active configuration.
     *
     * @param revision 0 if the configuration was never set
     */
    record Active(long revision, ClusterConfig config) {}

    private record Parsed(String document, ClusterConfig config) {}

    /** Every node plan and every scheduler pass calls {@link #asOf}, and parsing costs more than the query. */
    private static volatile @Nullable Parsed lastParsed;

    private final ConfigRevisions revisions;
    private final LogWatch watch;
    private volatile Active active = new Active(0, ClusterConfig.DEFAULT);
    /** The configuration at start-up, which still applies for keys that require a restart. */
    private volatile @Nullable ClusterConfig atStart;

    public ConfigWatch(StateReader state, EventReader events) {
        this.revisions = new ConfigRevisions(state);
        this.watch = new LogWatch("config-watch", events, EventFilter.type(ConfigEvent.PREFIX), this::refresh);
    }

    /** Loads the current configuration and starts following changes. Call it once, after the store is open. */
    public void start() {
        refresh();
        if (atStart == null) {
            atStart = active.config();
        }
        watch.start();
    }

    /**
     * Reads the configuration while the store is still opening, for the keys that require a restart. A database without
     * views, such as that of a joining server, has the defaults.
     */
    public ClusterConfig readAtStart(Handle views) {
        ClusterConfig stored = ConfigRevisions.viewExists(views) ? asOf(views) : ClusterConfig.DEFAULT;
        atStart = stored;
        return stored;
    }

    @Override
    public ClusterConfig get() {
        return active.config();
    }

    /**
     * Returns the configuration as of this transaction. Core projections use it, so that every server applies an event
     * with the same configuration.
     */
    public static ClusterConfig asOf(Handle tx) {
        return ConfigRevisions.newestDocument(tx).map(ConfigWatch::parse).orElse(ClusterConfig.DEFAULT);
    }

    private static ClusterConfig parse(String document) {
        Parsed parsed = lastParsed;
        if (parsed == null || !parsed.document().equals(document)) {
            parsed = new Parsed(document, ConfigSchema.lenient(Json.parse(document)));
            lastParsed = parsed;
        }
        return parsed.config();
    }

    Active active() {
        return active;
    }

    /** Returns the changed keys that take effect only when this server restarts. */
    List<String> awaitingRestart() {
        ClusterConfig now = active.config();
        ClusterConfig then = Objects.requireNonNullElse(atStart, now);
        return ConfigSchema.keys().stream()
                .filter(key -> key.rules().restart())
                .filter(key -> !key.read(now).equals(key.read(then)))
                .map(ConfigKey::path)
                .sorted()
                .toList();
    }

    /** Loads the newest revision immediately, for a caller that has just committed one. */
    public synchronized void refresh() {
        Optional<ConfigRevision> newest = revisions.newest();
        if (newest.isPresent() && newest.get().revision() > active.revision()) {
            active = new Active(
                    newest.get().revision(), ConfigSchema.lenient(newest.get().document()));
            log.info("configuration applied revision={}", newest.get().revision());
        }
    }

    @Override
    public void close() {
        watch.close();
    }
}
