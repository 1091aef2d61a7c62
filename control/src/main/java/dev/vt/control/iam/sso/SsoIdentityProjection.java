package dev.vt.control.iam.sso;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;
import java.time.ZoneOffset;

/** Maintains the core view {@code sso_identities}. */
final class SsoIdentityProjection extends ResourceProjection<SsoIdentityEvent> {
    SsoIdentityProjection() {
        super(SsoIdentity.TYPE, SsoIdentityEvent.CODEC, 1);
    }

    @Override
    protected void project(SsoIdentityEvent event, Row row) {
        switch (event) {
            case SsoIdentityEvent.Created created ->
                active(row, created.secondFactor())
                        .set("provider_id", created.providerId())
                        .set("provider", created.provider())
                        .set("subject", created.subject())
                        .set("user_id", created.userId())
                        .set("email", created.email())
                        .insert();
            case SsoIdentityEvent.Confirmed(boolean secondFactor) ->
                active(row, secondFactor).update();
            case SsoIdentityEvent.Suspended(var status, var reason, var at) ->
                row.set("status", JsonColumns.text(status))
                        .set("reason", reason)
                        .set("suspended_at", at.atOffset(ZoneOffset.UTC))
                        .update();
            case SsoIdentityEvent.Deleted() -> row.delete();
        }
    }

    private static Row active(Row row, boolean secondFactor) {
        return row.set("status", JsonColumns.text(SsoIdentity.Status.ACTIVE))
                .set("reason", null)
                .set("second_factor", secondFactor);
    }
}
