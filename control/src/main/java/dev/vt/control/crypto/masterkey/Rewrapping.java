package dev.vt.control.crypto.masterkey;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewraps stored keys with the primary master key after a rotation. It works in batches and verifies each record by
 * unwrapping it. Each record names the key that wraps it, so the next run resumes an interrupted one. Workloads are not
 * affected.
 *
 * <p>The check value is rewrapped last: once the primary key wraps it, nothing needs an older key.
 */
public final class Rewrapping implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(Rewrapping.class);
    private static final int BATCH = 50;

    private record Row(
            String key,
            int version,
            byte[] content,
            @Nullable Instant expiresAt) {}

    private final StateReader state;
    private final SystemMutations system;
    private final KeyWrapper keys;
    private final List<SealedRecords> kinds;
    private final IntConsumer remaining;

    /**
     * @param kinds the kinds of records to rewrap, excluding the check value
     * @param remaining receives the number of records that an older key still wraps
     */
    public Rewrapping(
            StateReader state,
            SystemMutations system,
            KeyWrapper keys,
            List<SealedRecords> kinds,
            IntConsumer remaining) {
        this.state = state;
        this.system = system;
        this.keys = keys;
        this.kinds = List.copyOf(kinds);
        this.remaining = remaining;
    }

    @Override
    public String name() {
        return "rewrapping";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(1);
    }

    @Override
    public ReconcileReport reconcile() {
        if (MasterKeyCheck.keyId(state).filter(keys.primaryKeyId()::equals).isPresent()) {
            remaining.accept(0);
            return ReconcileReport.NOTHING;
        }
        List<String> problems = new ArrayList<>();
        int examined = 0;
        int changed = 0;
        for (SealedRecords records : kinds) {
            String after = "";
            while (true) {
                List<Row> page = page(records, after);
                if (page.isEmpty()) {
                    break;
                }
                examined += page.size();
                changed += rewrap(records, page, problems);
                after = page.getLast().key();
            }
        }
        remaining.accept(problems.size());
        if (problems.isEmpty()) {
            changed += rewrap(MasterKeyCheck.RECORDS, page(MasterKeyCheck.RECORDS, ""), problems);
            log.info(
                    "all records are wrapped by the primary master key key={} records={}",
                    keys.primaryKeyId(),
                    changed);
        }
        return new ReconcileReport(examined, changed, problems);
    }

    private List<Row> page(SealedRecords records, String after) {
        return state.read(handle -> handle.createQuery("""
                        SELECT key, version, content, expires_at FROM log.side_records
                        WHERE kind = :kind AND key > :after AND starts_with(key, :prefix)
                          AND (expires_at IS NULL OR expires_at > (SELECT log_time FROM log.log_head))
                        ORDER BY key LIMIT :limit""")
                .bind("kind", records.kind())
                .bind("after", after)
                .bind("prefix", records.prefix())
                .bind("limit", BATCH)
                .map((row, context) -> {
                    OffsetDateTime expires = row.getObject("expires_at", OffsetDateTime.class);
                    return new Row(
                            row.getString("key"),
                            row.getInt("version"),
                            row.getBytes("content"),
                            expires == null ? null : expires.toInstant());
                })
                .list());
    }

    /**
     * Returns the number of records rewrapped. A record that fails is added to {@code problems}, and still needs its
     * old key.
     */
    private int rewrap(SealedRecords records, List<Row> page, List<String> problems) {
        List<SideOperation.Put> puts = new ArrayList<>();
        List<Precondition> unchanged = new ArrayList<>();
        for (Row row : page) {
            try {
                rewrapped(records, row).ifPresent(content -> {
                    puts.add(new SideOperation.Put(records.kind(), row.key(), content, row.expiresAt()));
                    unchanged.add(new Precondition.Side(records.kind(), row.key(), row.version()));
                });
            } catch (MasterKeyUnavailableException | SealBrokenException e) {
                problems.add(records.kind() + " " + row.key() + ": " + e.getMessage());
            }
        }
        if (puts.isEmpty()) {
            return 0;
        }
        SystemMutations.Outcome outcome = system.asSystem("rewrapping", draft -> {
            unchanged.forEach(draft::require);
            puts.forEach(draft::side);
        });
        if (outcome instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            // One record was written concurrently, with the primary key. The next run rewraps the others.
            problems.add(records.kind() + ": " + problem.code().code());
            return 0;
        }
        return puts.size();
    }

    /** Returns empty if the primary key already wraps the record, or if the record is orphaned. */
    private Optional<byte[]> rewrapped(SealedRecords records, Row row) {
        JsonNode parsed = Json.parse(row.content());
        String wrappedBy = parsed.path("master_key_id").asText();
        String primary = keys.primaryKeyId();
        if (!(parsed instanceof ObjectNode sealed) || wrappedBy.isEmpty() || wrappedBy.equals(primary)) {
            return Optional.empty();
        }
        Optional<byte[]> context = records.context().apply(row.key(), sealed);
        if (context.isEmpty()) {
            return Optional.empty();
        }
        byte[] key = keys.unwrap(
                wrappedBy,
                Base64.getDecoder().decode(sealed.path(records.member()).asText()),
                context.get());
        byte[] proof = new byte[0];
        try {
            byte[] wrapped = keys.wrap(key, context.get());
            proof = keys.unwrap(primary, wrapped, context.get());
            if (!Arrays.equals(key, proof)) {
                throw new IllegalStateException("the rewrapped key does not unwrap to the original: " + row.key());
            }
            sealed.put("master_key_id", primary)
                    .put(records.member(), Base64.getEncoder().encodeToString(wrapped));
            return Optional.of(Json.bytes(sealed));
        } finally {
            Arrays.fill(key, (byte) 0);
            Arrays.fill(proof, (byte) 0);
        }
    }
}
