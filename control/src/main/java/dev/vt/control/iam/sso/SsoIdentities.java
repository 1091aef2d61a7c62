package dev.vt.control.iam.sso;

import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.RecordVault;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.audit.AuditEntry;
import dev.vt.control.iam.groupmapping.GroupMappings;
import dev.vt.control.iam.ssoprovider.Assertion;
import dev.vt.control.iam.ssoprovider.OidcSecret;
import dev.vt.control.iam.ssoprovider.SsoProvider;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and changes identities, together with their refresh tokens and the grants of their groups. Thread-safe. */
public final class SsoIdentities extends ResourceQueries<SsoIdentity> {
    /**
     * The last confirmation of an identity.
     *
     * @param mappingRevision of the group mappings that were applied then
     * @param error why the attempts since then have failed
     */
    record Check(
            Instant confirmedAt,
            long mappingRevision,
            @Nullable String error) {}

    private static final String CHECK = "sso_check";

    private final RecordVault vault;
    private final GroupMappings mappings;

    public SsoIdentities(ServerContext context, KeyWrapper keys, GroupMappings mappings) {
        super(context.state(), SsoIdentity.TYPE);
        this.vault = new RecordVault("sso_refresh_token", "vt-sso-refresh-v1", state, keys, context.random());
        this.mappings = mappings;
    }

    public Optional<SsoIdentity> ofUser(String userId) {
        return select("deleted_at IS NULL AND user_id = ?", userId).stream().findFirst();
    }

    public List<SsoIdentity> ofProvider(String providerId) {
        return select("deleted_at IS NULL AND provider_id = ?", providerId);
    }

    Optional<SsoIdentity> ofSubject(SsoProvider provider, String subject) {
        return select("deleted_at IS NULL AND provider_id = ? AND subject = ?", provider.id(), subject).stream()
                .findFirst();
    }

    SealedRecords sealedRecords() {
        return vault.records();
    }

    OidcSecret refreshToken(SsoIdentity identity) {
        return vault.open(identity.id(), OidcSecret.class).orElseThrow(Refusals::deleted);
    }

    /** Empty once the identity is refused or deleted. */
    Optional<Check> lastCheck(SsoIdentity identity) {
        return state.side(CHECK, identity.id())
                .map(record -> RecordJson.read(Json.parse(record.content()), Check.class));
    }

    /** Repeats the draft's attempt if the identity is confirmed concurrently. */
    void expectSameCheck(Draft draft, SsoIdentity identity) {
        draft.race(new Precondition.Side(
                CHECK,
                identity.id(),
                state.side(CHECK, identity.id()).map(SideRecord::version).orElse(0)));
    }

    void link(Draft draft, SsoProvider provider, String userId, String email, Assertion assertion) {
        Edit<SsoIdentityEvent> edit = SsoIdentity.TYPE
                .add(draft, SsoIdentityEvent.CODEC, Owner.NONE, email)
                .requireAlive(provider.key());
        draft.require(
                        new Precondition.Claim("sso_user", userId, edit.key()),
                        ErrorCode.SSO_FAILED,
                        email + " is already linked to an identity")
                .require(
                        new Precondition.Claim("sso_subject:" + provider.id(), assertion.subject(), edit.key()),
                        ErrorCode.SSO_FAILED,
                        "this identity is already linked to another user");
        edit.create(new SsoIdentityEvent.Created(
                provider.id(), provider.name(), assertion.subject(), userId, email, assertion.secondFactor()));
        store(draft, edit.key().id(), provider.id(), assertion);
        mappings.apply(draft, provider.id(), userId, email, assertion.groups());
    }

    void confirm(Draft draft, SsoIdentity identity, Assertion assertion, boolean secondFactor) {
        Edit<SsoIdentityEvent> edit = edit(draft, identity);
        if (identity.status() != SsoIdentity.Status.ACTIVE || identity.secondFactor() != secondFactor) {
            edit.update(new SsoIdentityEvent.Confirmed(secondFactor));
        }
        store(draft, identity.id(), identity.providerId(), assertion);
        mappings.apply(draft, identity.providerId(), identity.userId(), identity.email(), assertion.groups());
    }

    /** Reads the revision before the mappings are applied, so that a concurrent change causes another recheck. */
    private void store(Draft draft, String id, String providerId, Assertion assertion) {
        vault.put(draft, id, assertion.refreshToken());
        putCheck(draft, id, new Check(draft.now(), mappings.revision(providerId), null));
    }

    void putCheck(Draft draft, String id, Check check) {
        draft.side(new SideOperation.Put(CHECK, id, Json.bytes(RecordJson.write(check)), null));
    }

    void suspend(Draft draft, SsoIdentity identity, SsoIdentity.Status status, String reason) {
        String brief = reason.substring(0, Math.min(reason.length(), SsoIdentityEvent.MAX_REASON));
        edit(draft, identity).update(new SsoIdentityEvent.Suspended(status, brief, draft.now()));
        Audit.allowed(
                draft, Owner.NONE, AuditEntry.allowed("auth.sso_suspend", identity.userId(), Set.of(), "unknown", ""));
    }

    /** Deletes the refresh token and revokes the grants of the groups. */
    void forget(Draft draft, SsoIdentity identity) {
        vault.delete(draft, identity.id());
        draft.side(new SideOperation.Delete(CHECK, identity.id()));
        mappings.apply(draft, identity.providerId(), identity.userId(), identity.email(), List.of());
    }

    private static Edit<SsoIdentityEvent> edit(Draft draft, SsoIdentity identity) {
        return SsoIdentity.TYPE.edit(draft, SsoIdentityEvent.CODEC, identity);
    }
}
