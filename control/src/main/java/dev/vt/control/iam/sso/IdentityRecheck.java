package dev.vt.control.iam.sso;

import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.groupmapping.GroupMappings;
import dev.vt.control.iam.ssoprovider.Assertion;
import dev.vt.control.iam.ssoprovider.OidcClient;
import dev.vt.control.iam.ssoprovider.SsoProvider;
import dev.vt.control.iam.ssoprovider.SsoProviders;
import dev.vt.control.iam.token.Tokens;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Asks the providers whether their users may still sign in. Runs on the leader, several identities at a time. */
public record IdentityRecheck(
        ServerContext context, SsoProviders providers, SsoIdentities identities, GroupMappings mappings, Tokens tokens)
        implements Reconciler {
    /** How long after its last confirmation an identity stays active while the provider fails. */
    static final Duration GRACE = Duration.ofHours(1);

    private static final int MAX_CONCURRENT = 8;

    /** The rest waits for the next run, so that one slow provider cannot delay the others for long. */
    private static final Duration MAX_RUN = Duration.ofSeconds(20);

    private record Due(SsoIdentity identity, SsoIdentities.Check check) {}

    @Override
    public String name() {
        return "sso-recheck";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(10);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("group_mapping.") || eventType.startsWith("sso_provider.");
    }

    @Override
    public ReconcileReport reconcile() {
        List<SystemMutations.Outcome> outcomes = providers.all().stream()
                .gather(Gatherers.mapConcurrent(MAX_CONCURRENT, this::recheckAll))
                .flatMap(List::stream)
                .toList();
        return ReconcileReport.of(outcomes.size(), outcomes);
    }

    List<ActiveProblem> problems() {
        return providers.all().stream()
                .flatMap(provider -> checks(provider)
                        .flatMap(each -> Stream.ofNullable(each.check().error()))
                        .limit(1)
                        .map(error -> ActiveProblem.warning(
                                "sso_provider_failing",
                                Subject.CLUSTER,
                                "the identity provider " + provider.name()
                                        + " does not confirm its users; they lose access after an hour",
                                error,
                                "vt users sso-providers describe " + provider.name())))
                .toList();
    }

    private Stream<Due> checks(SsoProvider provider) {
        return identities.ofProvider(provider.id()).stream()
                .flatMap(identity -> identities.lastCheck(identity).map(check -> new Due(identity, check)).stream());
    }

    private List<SystemMutations.Outcome> recheckAll(SsoProvider provider) {
        Instant start = context.clock().instant();
        Instant dueBefore = start.minusSeconds(provider.settings().recheckSeconds());
        long revision = mappings.revision(provider.id());
        // Active identities come first, so that those that are already suspended cannot use up the run.
        List<Due> due = checks(provider)
                .filter(each -> !each.check().confirmedAt().isAfter(dueBefore)
                        || each.check().mappingRevision() != revision)
                .sorted(Comparator.comparing((Due each) -> each.identity().status())
                        .thenComparing(each -> each.check().confirmedAt()))
                .toList();
        if (due.isEmpty()) {
            return List.of();
        }
        OidcClient client;
        try {
            client = providers.connect(provider);
        } catch (ProblemException e) {
            return due.stream()
                    .map(each -> commit(each, draft -> onFailure(draft, each, e.problem())))
                    .toList();
        }
        return due.stream()
                .takeWhile(_ -> context.clock().instant().isBefore(start.plus(MAX_RUN)))
                .gather(Gatherers.mapConcurrent(MAX_CONCURRENT, each -> commit(each, ask(client, each))))
                .toList();
    }

    /** Asks the provider, and returns the change that follows from its answer. */
    private Consumer<Draft> ask(OidcClient client, Due due) {
        SsoIdentity identity = due.identity();
        try {
            Assertion assertion = client.refresh(identity.subject(), identities.refreshToken(identity));
            return draft -> identities.confirm(draft, identity, assertion, identity.secondFactor());
        } catch (ProblemException e) {
            return draft -> onFailure(draft, due, e.problem());
        }
    }

    private void onFailure(Draft draft, Due due, Problem problem) {
        SsoIdentity identity = due.identity();
        SsoIdentities.Check last = due.check();
        if (problem.code() == ErrorCode.SSO_FAILED) {
            identities.suspend(draft, identity, SsoIdentity.Status.REFUSED, problem.detail());
            identities.forget(draft, identity);
            tokens.endSessions(draft, identity.userId(), "", "refused by the identity provider");
            return;
        }
        if (!problem.detail().equals(last.error())) {
            identities.putCheck(
                    draft,
                    identity.id(),
                    new SsoIdentities.Check(last.confirmedAt(), last.mappingRevision(), problem.detail()));
        }
        if (identity.status() == SsoIdentity.Status.ACTIVE
                && draft.now().isAfter(last.confirmedAt().plus(GRACE))) {
            identities.suspend(draft, identity, SsoIdentity.Status.UNCONFIRMED, problem.detail());
        }
    }

    /** Drops the change if the user has signed in since the check was read. */
    private SystemMutations.Outcome commit(Due due, Consumer<Draft> change) {
        return context.system().asSystem("sso", draft -> {
            identities.expectSameCheck(draft, due.identity());
            if (identities.lastCheck(due.identity()).equals(Optional.of(due.check()))) {
                change.accept(draft);
            }
        });
    }
}
