package dev.vt.control.cluster.config;

import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.AggregateKey;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Queries the {@code config_revisions} view. Thread-safe. */
final class ConfigRevisions {
    private final StateReader state;

    ConfigRevisions(StateReader state) {
        this.state = state;
    }

    /** Returns the configuration's aggregate key, which uses the cluster's id. */
    static AggregateKey key(String clusterId) {
        return new AggregateKey("config", clusterId);
    }

    /** Returns empty if the configuration was never set. */
    Optional<ConfigRevision> newest() {
        return state.read(ConfigRevisions::newest);
    }

    /** Returns the content of the newest revision, or the defaults. */
    ConfigState current() {
        return newest().map(this::content).orElseGet(ConfigState::initial);
    }

    ConfigState content(ConfigRevision revision) {
        List<String> setKeys = revision.setKeys();
        return setKeys == null
                ? SetKeys.inferred(page(0, false, Math.toIntExact(revision.revision())))
                : new ConfigState(revision.revision(), revision.document(), setKeys);
    }

    /** Reads only the document, because at start-up the view may still have the columns of an earlier release. */
    static Optional<String> newestDocument(Handle handle) {
        return handle.createQuery("SELECT document FROM config_revisions ORDER BY revision DESC LIMIT 1")
                .mapTo(String.class)
                .findOne();
    }

    private static Optional<ConfigRevision> newest(Handle handle) {
        return handle.createQuery("SELECT * FROM config_revisions ORDER BY revision DESC LIMIT 1")
                .map((row, context) -> ConfigRevision.of(row))
                .findOne();
    }

    static boolean viewExists(Handle handle) {
        return handle.createQuery("SELECT to_regclass('config_revisions') IS NOT NULL")
                .mapTo(Boolean.class)
                .one();
    }

    Optional<ConfigRevision> find(long revision) {
        return state.read(handle -> handle.createQuery("SELECT * FROM config_revisions WHERE revision = :revision")
                .bind("revision", revision)
                .map((row, context) -> ConfigRevision.of(row))
                .findOne());
    }

    /** Returns at most {@code limit} revisions after the given one, newest first if {@code descending}. */
    List<ConfigRevision> page(long after, boolean descending, int limit) {
        String sql = "SELECT * FROM config_revisions WHERE revision " + (descending ? "<" : ">")
                + " :after ORDER BY revision " + (descending ? "DESC" : "ASC") + " LIMIT :limit";
        return state.read(handle -> handle.createQuery(sql)
                .bind("after", after)
                .bind("limit", limit)
                .map((row, context) -> ConfigRevision.of(row))
                .list());
    }
}
