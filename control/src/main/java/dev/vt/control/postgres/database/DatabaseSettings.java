package dev.vt.control.postgres.database;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of a database (ADR 242).
 *
 * @param revision increases with each request. The server's configuration file names the revision that it has received
 * @param complete whether the parameters include those that {@code ALTER SYSTEM} had set. Until then, none is removed from the file
 * @param pending whether the last request has yet to be applied
 * @param restarts how many restarts the requests have needed
 */
public record DatabaseSettings(
        Map<String, String> parameters,
        boolean allowCreateDatabase,
        int revision,
        boolean complete,
        boolean pending,
        int restarts) {
    public static final DatabaseSettings NONE = new DatabaseSettings(Map.of(), false, 0, false, false, 0);
    public static final int MAX_PARAMETERS = 100;
    public static final int MAX_VALUE_LENGTH = 200;

    /** The parameters that hold no secret, run no command, and leave backups and failover intact. Also a POSIX regular expression. */
    public static final String NAMES = """
            (autovacuum|bgwriter|checkpoint|enable|geqo|vacuum|max_parallel|min_parallel|max_pred_locks|tcp)[a-z_]*
            [a-z_]*(_cost|_collapse_limit|_io_concurrency|work_mem) (auto_explain|hnsw|ivfflat|pg_trgm)[.][a-z_]+
            (deadlock|idle_in_transaction_session|idle_session|lock|statement)_timeout
            default_(statistics_target|text_search_config|toast_compression) (shared|temp|wal)_buffers (max|min)_wal_size
            log_(autovacuum_min_duration|checkpoints|connections|disconnections|duration|error_verbosity|line_prefix|lock_waits)
            log_(min_duration_sample|min_duration_statement|min_error_statement|statement|statement_sample_rate|temp_files|timezone)
            max_(connections|locks_per_transaction|worker_processes) pg_stat_statements[.](max|track|track_planning)
            track_(activity_query_size|functions|io_timing) datestyle effective_cache_size hash_mem_multiplier intervalstyle jit
            plan_cache_mode shared_preload_libraries temp_file_limit timezone wal_compression""".replaceAll("\\s+", "|");

    public DatabaseSettings {
        parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
    }

    public static boolean isManaged(String name) {
        return name.length() < 64 && name.matches(NAMES);
    }

    /**
     * Returns the settings after a request.
     *
     * @param changes an empty value restores the default
     * @throws ProblemException if a parameter cannot be set this way
     */
    public DatabaseSettings requested(Map<String, String> changes, boolean createDatabase) {
        Map<String, String> next = new TreeMap<>(parameters);
        changes.forEach((name, value) -> {
            if (!isManaged(name)) {
                throw invalid("vt does not manage a setting named " + name
                        + "; check the spelling, or use ALTER SYSTEM as the superuser");
            }
            if (name.equals("shared_preload_libraries") && !value.matches("[\\w, -]*")) {
                throw invalid("shared_preload_libraries must list libraries of the image by name");
            }
            next.compute(name, (_, _) -> value.isEmpty() ? null : value);
        });
        if (next.size() > MAX_PARAMETERS) {
            throw invalid("a database can have " + MAX_PARAMETERS + " settings");
        }
        return new DatabaseSettings(next, createDatabase, revision + 1, complete, true, restarts);
    }

    /** Returns the settings once the server has accepted these parameters. */
    public DatabaseSettings applied(Map<String, String> accepted, boolean createDatabase, boolean restart) {
        return new DatabaseSettings(accepted, createDatabase, revision, true, false, restarts + (restart ? 1 : 0));
    }

    public boolean hasSameValues(DatabaseSettings other) {
        return parameters.equals(other.parameters) && allowCreateDatabase == other.allowCreateDatabase;
    }

    private static ProblemException invalid(String detail) {
        return new ProblemException(Problem.of(ErrorCode.INVALID_ARGUMENT, detail));
    }
}
