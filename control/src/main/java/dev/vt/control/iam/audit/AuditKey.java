package dev.vt.control.iam.audit;

import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.RecordVault;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.kernel.audit.SigningKey;

/** Stores the cluster's key for signing exports under the master key. The key is created on first use. Thread-safe. */
final class AuditKey {
    private static final String KIND = "audit_key";
    private static final String NAME = "cluster";

    private final RecordVault vault;
    private final SystemMutations system;

    AuditKey(ServerContext context, KeyWrapper keys) {
        this.vault = new RecordVault(KIND, "vt-audit-key-v1", context.state(), keys, context.random());
        this.system = context.system();
    }

    SealedRecords records() {
        return vault.records();
    }

    /** @throws ProblemException if the key cannot be stored or decrypted */
    SigningKey get() {
        return vault.open(NAME, SigningKey.class).orElseGet(this::create);
    }

    private SigningKey create() {
        SigningKey created = SigningKey.generate();
        SystemMutations.Outcome outcome = system.onAnyServer("audit", draft -> {
            if (!vault.contains(NAME)) {
                vault.put(draft.require(new Precondition.Side(KIND, NAME, 0)), NAME, created);
            }
        });
        return switch (outcome) {
            case SystemMutations.Outcome.Applied _ -> created;
            case SystemMutations.Outcome.Unchanged _ ->
                vault.open(NAME, SigningKey.class).orElseThrow();
            case SystemMutations.Outcome.Refused(Problem problem) -> throw new ProblemException(problem);
        };
    }
}
