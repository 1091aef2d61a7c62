package dev.vt.control.previews.preview;

import static java.util.Objects.requireNonNull;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.release.Release;
import dev.vt.control.cluster.time.RetentionTime;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.network.egress.Egresses;
import dev.vt.control.network.route.RouteAction;
import dev.vt.control.postgres.api.TemporaryForks;
import dev.vt.control.previews.policy.PreviewPolicy;
import dev.vt.control.previews.preview.PreviewPlanner.Step;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prepares, deploys, expires and deletes previews. Runs on its reconciler thread only. */
final class PreviewReconciler implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(PreviewReconciler.class);
    private static final Duration BUSY_PERIOD = Duration.ofSeconds(1);
    private static final Duration IDLE_PERIOD = Duration.ofSeconds(15);

    private final PreviewServices services;
    private boolean busy;
    private int changes;

    PreviewReconciler(PreviewServices services) {
        this.services = services;
    }

    @Override
    public String name() {
        return "previews";
    }

    @Override
    public Duration period() {
        return busy ? BUSY_PERIOD : IDLE_PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("preview") || eventType.equals("env.deleted");
    }

    @Override
    public ReconcileReport reconcile() {
        changes = 0;
        for (PreviewPolicy orphan : services.policies().orphaned()) {
            services.context()
                    .system()
                    .asSystem(name(), draft -> services.policies().delete(draft, orphan));
        }
        List<Preview> all = services.previews().live();
        busy = all.stream()
                .anyMatch(preview ->
                        preview.phase() == Preview.Phase.PREPARING || preview.phase() == Preview.Phase.DELETING);
        List<String> problems = new ArrayList<>();
        for (Preview preview : all) {
            try {
                advance(preview);
            } catch (ProblemException e) {
                problems.add(preview.id() + ": " + e.problem().detail());
            } catch (RuntimeException e) {
                // The other previews must still expire.
                log.error("cannot reconcile a preview preview={}", preview.id(), e);
            }
        }
        return new ReconcileReport(all.size(), changes, problems);
    }

    private void advance(Preview preview) {
        PreviewPlanner.Facts facts = new PreviewPlanner.Facts(
                RetentionTime.now(services.context()),
                services.policies().of(preview.appId()).orElse(null),
                services.env(preview).row().deleted(),
                services.fork(preview));
        try {
            perform(preview, PreviewPlanner.next(preview, facts));
        } catch (ProblemException e) {
            ErrorCode code = e.problem().code();
            if (preview.phase() != Preview.Phase.PREPARING || code.retryable() || code == ErrorCode.CONCURRENT_UPDATE) {
                throw e;
            }
            commit(draft -> preview.edit(draft)
                    .append(new PreviewEvent.Failed(e.problem().detail())));
        }
    }

    /** An event of the preview requires the version that was planned from, so a concurrent update wins over an expiry or an older deploy. */
    private void perform(Preview preview, Step step) {
        switch (step) {
            case Step.Wait() -> {}
            case Step.Fork(var policy, var source) ->
                commit(draft -> {
                    String id = services.forks()
                            .fork(
                                    draft,
                                    source.sourceId(),
                                    preview.name(),
                                    source.memoryBytes(),
                                    services.policies().scrub(policy));
                    draft.expect(policy.key(), policy.row().resourceVersion());
                    preview.edit(draft).append(new PreviewEvent.DatabaseForked(id));
                });
            case Step.Attach(var variable) ->
                commit(draft -> services.forks()
                        .attach(draft, requireNonNull(preview.databaseId()), services.env(preview), variable));
            case Step.DiscardFork(var reason) ->
                commit(draft -> {
                    services.forks().delete(draft, requireNonNull(preview.databaseId()));
                    preview.edit(draft).append(new PreviewEvent.Failed(reason));
                });
            case Step.Deploy(var policy) -> deploy(preview, policy);
            case Step.Close(var reason) ->
                commit(draft -> preview.edit(draft).append(new PreviewEvent.DeletionRequested(reason)));
            case Step.Remove() -> remove(preview);
        }
    }

    /** The deploy comes last, so that no instance starts without its secrets, its egress rules and the password of its routes. */
    private void deploy(Preview preview, PreviewPolicy policy) {
        Release release = services.apps()
                .releases
                .require(preview.org(), preview.revision().releaseId());
        Set<String> own =
                preview.databaseId() == null ? Set.of() : services.forks().variables(preview.databaseId());
        commit(draft -> {
            Env env = services.env(preview);
            services.secrets().copy(draft, policy.templateEnvId(), env, own);
            Egresses.copy(draft, services.context().state(), policy.templateEnvId(), env);
            services.routes()
                    .applyUnlisted(
                            draft,
                            env,
                            requireNonNull(
                                    release.manifest().effective(env.name()).routes()),
                            policy.settings().passwordSha256(),
                            preview.id());
        });
        commit(draft -> {
            services.deploys().replace(draft, services.env(preview), release);
            preview.edit(draft).append(new PreviewEvent.DeployStarted());
        });
    }

    /** Each run removes what it can. The preview is deleted last, so a new leader finds the rest. */
    private void remove(Preview preview) {
        if (preview.databaseId() instanceof String id) {
            commit(draft -> services.forks().delete(draft, id));
        }
        commit(draft -> services.routes()
                .apply(
                        draft,
                        services.env(preview),
                        services.routes().of(preview.envId()).stream()
                                .<RouteAction>map(RouteAction.Delete::new)
                                .toList(),
                        preview.id()));
        if (!services.volumes().ownedOrAttached(preview.envId()).isEmpty()) {
            commit(draft -> {
                if (services.sharedVolume(preview).isEmpty()) {
                    services.volumes().release(draft, services.env(preview), true);
                }
            });
            return;
        }
        commit(draft -> Envs.delete(draft, services.env(preview)));
        if (services.fork(preview).state() == TemporaryForks.State.ABSENT) {
            commit(draft -> preview.edit(draft).delete(new PreviewEvent.Deleted()));
        }
    }

    private void commit(Consumer<Draft> attempt) {
        switch (services.context().system().asSystem(name(), attempt)) {
            case SystemMutations.Outcome.Applied _ -> changes++;
            case SystemMutations.Outcome.Unchanged _ -> {}
            case SystemMutations.Outcome.Refused(Problem problem) -> throw new ProblemException(problem);
        }
    }
}
