package dev.vt.control.previews.policy;

import static java.util.Objects.requireNonNull;

import dev.vt.control.apps.app.App;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.RecordVault;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads preview policies, and stores their scrub scripts. Thread-safe. */
public final class PreviewPolicies extends ResourceQueries<PreviewPolicy> {
    /** It may set passwords, so it is encrypted. */
    private record Scrub(String sql) {}

    private final RecordVault vault;

    public PreviewPolicies(ServerContext context, KeyWrapper keys) {
        super(context.state(), PreviewPolicy.TYPE);
        this.vault = new RecordVault("preview_scrub", "vt-preview-scrub-v1", context.state(), keys, context.random());
    }

    public Optional<PreviewPolicy> of(String appId) {
        return select("app_id = ? AND deleted_at IS NULL", appId).stream().findFirst();
    }

    public PreviewPolicy require(App app) {
        return of(app.id())
                .orElseThrow(() -> new ProblemException(Problem.of(
                                ErrorCode.NOT_FOUND,
                                "previews are not enabled for " + app.name() + "; an admin of the org can enable them")
                        .withHint("vt preview enable")));
    }

    /** Also true after previews were disabled, which leaves the environment in place. */
    public boolean wasTemplate(String envId) {
        return !select("env_id = ?", envId).isEmpty();
    }

    /** Returns the policies whose template environment was deleted. */
    public List<PreviewPolicy> orphaned() {
        List<PreviewPolicy> all = select("deleted_at IS NULL");
        List<String> deleted = state.read(handle -> Envs.deletedAmong(
                handle, all.stream().map(PreviewPolicy::templateEnvId).toList()));
        return all.stream()
                .filter(policy -> deleted.contains(policy.templateEnvId()))
                .toList();
    }

    /** Lets the selected apps fork another database for their next previews. */
    public void moveSource(Draft draft, String fromId, String toId, Predicate<String> appIds) {
        for (PreviewPolicy policy : select("deleted_at IS NULL")) {
            PreviewPolicy.Settings old = policy.settings();
            PreviewPolicy.Fork fork = old.database();
            if (fork != null
                    && fork.sourceId().equals(fromId)
                    && appIds.test(requireNonNull(policy.row().appId()))) {
                PreviewPolicy.TYPE
                        .edit(draft, PreviewPolicyEvent.CODEC, policy)
                        .update(new PreviewPolicyEvent.Updated(new PreviewPolicy.Settings(
                                old.lifetimeSeconds(),
                                old.maxPreviews(),
                                old.maxMemoryBytes(),
                                old.maxVolumeBytes(),
                                old.sleepAfterSeconds(),
                                old.passwordSha256(),
                                new PreviewPolicy.Fork(toId, fork.variable(), fork.memoryBytes(), fork.scrubbed()))));
            }
        }
    }

    public void delete(Draft draft, PreviewPolicy policy) {
        PreviewPolicy.TYPE.edit(draft, PreviewPolicyEvent.CODEC, policy).delete(new PreviewPolicyEvent.Deleted());
        setScrub(draft, policy.id(), "");
    }

    /** Returns an empty string if the policy has no script. */
    public String scrub(PreviewPolicy policy) {
        return vault.open(policy.id(), Scrub.class).map(Scrub::sql).orElse("");
    }

    void setScrub(Draft draft, String policyId, String sql) {
        if (sql.isEmpty()) {
            vault.delete(draft, policyId);
        } else {
            vault.put(draft, policyId, new Scrub(sql));
        }
    }

    SealedRecords sealedRecords() {
        return vault.records();
    }
}
