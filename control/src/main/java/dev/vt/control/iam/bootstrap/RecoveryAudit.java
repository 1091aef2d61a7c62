package dev.vt.control.iam.bootstrap;

import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.audit.AuditEntry;
import dev.vt.control.iam.auth.Credentials;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Records the creation of each {@link RecoveryCode} in the audit log, once. The command that creates the code cannot
 * append to the log, so the server does: within seconds as a reconciler, and always before it accepts a code. A code
 * that cannot be audited is refused. Thread-safe.
 */
public final class RecoveryAudit implements Reconciler {
    static final String ACTION = "bootstrap.recovery_code";

    /** How long an audited code is remembered; longer than its file exists. */
    private static final Duration REMEMBERED = Duration.ofDays(30);

    private static final String MADE_BY = "vt server recover-operator";

    private final StateReader state;
    private final SystemMutations mutations;
    private final RecoveryCode code;
    private final String serverId;

    /** @param serverId the server that owns the data directory */
    public RecoveryAudit(StateReader state, SystemMutations mutations, Path dataDir, Clock clock, String serverId) {
        this.state = state;
        this.mutations = mutations;
        this.code = new RecoveryCode(dataDir, clock);
        this.serverId = serverId;
    }

    RecoveryCode code() {
        return code;
    }

    /**
     * Audits the code in the file, if there is one.
     *
     * @throws ProblemException if the record cannot be appended
     */
    void record() {
        code.fingerprint().ifPresent(this::require);
    }

    /**
     * Audits the given code.
     *
     * @param made a code that was read from the file
     * @throws ProblemException if the record cannot be appended
     */
    void record(String made) {
        require(TokenSecrets.hash(made));
    }

    private void require(String fingerprint) {
        if (append(fingerprint) instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            throw new ProblemException(problem);
        }
    }

    private SystemMutations.Outcome append(String fingerprint) {
        String key = "recovery_made:" + fingerprint;
        return mutations.onAnyServer("recovery", draft -> {
            if (state.side(Credentials.KIND, key).isPresent()) {
                return;
            }
            draft.require(new Precondition.Side(Credentials.KIND, key, 0))
                    .side(new SideOperation.Put(
                            Credentials.KIND,
                            key,
                            Json.bytes(Json.object().put("kind", "recovery_made")),
                            draft.now().plus(REMEMBERED)));
            Audit.allowed(draft, Owner.NONE, AuditEntry.allowed(ACTION, serverId, Set.of(), "local", MADE_BY));
        });
    }

    @Override
    public String name() {
        return "recovery-audit";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(10);
    }

    @Override
    public ReconcileReport reconcile() {
        Optional<String> made = code.fingerprint();
        if (made.isEmpty()) {
            return ReconcileReport.NOTHING;
        }
        return switch (append(made.get())) {
            case SystemMutations.Outcome.Refused(Problem problem) ->
                new ReconcileReport(1, 0, List.of(problem.code().code()));
            case SystemMutations.Outcome.Applied applied -> ReconcileReport.of(1, 1);
            case SystemMutations.Outcome.Unchanged unchanged -> {
                code.deleteIfExpired();
                yield ReconcileReport.of(1, 0);
            }
        };
    }
}
