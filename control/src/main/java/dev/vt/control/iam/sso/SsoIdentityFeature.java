package dev.vt.control.iam.sso;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.token.Tokens;
import dev.vt.control.iam.user.User;
import dev.vt.control.iam.user.Users;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;

/** Registers identities, their recheck, and the endpoints with which operators list and unlink them. */
public final class SsoIdentityFeature extends ResourceFeature<SsoIdentity, SsoIdentityEvent> {
    private static final String PATH = "/v1/sso-identities";
    private static final String ITEM = PATH + "/{sso_identity_id}";
    private static final Access READ = Access.operator("cluster:read");

    private final SsoIdentities identities;
    private final IdentityRecheck recheck;
    private final Users users;
    private final Tokens tokens;

    public SsoIdentityFeature(
            ServerContext context, SsoIdentities identities, IdentityRecheck recheck, Users users, Tokens tokens) {
        super(context, SsoIdentity.TYPE, SsoIdentityEvent.CODEC, new SsoIdentityProjection());
        this.identities = identities;
        this.recheck = recheck;
        this.users = users;
        this.tokens = tokens;
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(identities.sealedRecords());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(recheck);
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(OverviewSource.problems("identity providers", READ, recheck::problems));
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list("List the users that are linked to identity providers", PATH, READ, _ -> all(), "user_id"),
                get("Get an identity", ITEM, READ),
                delete(
                                "Unlink a user from their identity provider",
                                ITEM,
                                Access.operator("cluster:admin"),
                                this::onDelete)
                        .audited()
                        .withStepUp());
    }

    private void onDelete(Call call, Draft draft, SsoIdentity identity) {
        if (!edit(draft, identity).delete(new SsoIdentityEvent.Deleted())) {
            return;
        }
        User user = users.find(identity.userId()).orElseThrow();
        if (identity.status() != SsoIdentity.Status.ACTIVE
                && !user.disabled()
                && !user.id().equals(call.caller().actor().id())) {
            draft.refuse(Problem.of(
                            ErrorCode.INVALID_STATE,
                            "unlinking would restore the suspended tokens of " + user.email()
                                    + "; disable the user first")
                    .withHint("vt users disable " + user.id()));
        }
        identities.forget(draft, identity);
        tokens.endSessions(draft, user.id(), call.caller().tokenId(), "identity unlinked");
        Audit.allowed(draft, call, "sso_identities.delete", identity.id());
    }
}
