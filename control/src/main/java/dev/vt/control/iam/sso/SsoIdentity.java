package dev.vt.control.iam.sso;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The link between a user and a subject of an identity provider. A user has at most one. */
public record SsoIdentity(
        @JsonUnwrapped AggregateRow row,
        String providerId,
        String provider,
        String subject,
        String userId,

        @Doc("The user's address when the identity was linked.")
        String email,

        Status status,
        @Doc("Why the identity is not active.") @Nullable String reason,
        @Nullable Instant suspendedAt,

        @Doc("Whether the last sign-in used a second factor.")
        boolean secondFactor)
        implements Resource {
    /** Only an active identity gives access. */
    public enum Status {
        ACTIVE,
        REFUSED,
        UNCONFIRMED
    }

    static final ResourceType<SsoIdentity> TYPE = new ResourceType<>(
            "sso_identity",
            "ssoid",
            Scope.CLUSTER,
            AggregateTable.of(
                            "sso_identities",
                            "provider_id text COLLATE \"C\" NOT NULL",
                            "provider text NOT NULL",
                            "subject text COLLATE \"C\" NOT NULL",
                            "user_id text COLLATE \"C\" NOT NULL",
                            "email text NOT NULL",
                            "status text NOT NULL",
                            "reason text",
                            "suspended_at timestamptz",
                            "second_factor boolean NOT NULL")
                    .indexedBy("user_id"),
            SsoIdentity::of,
            SsoIdentity.class);

    static SsoIdentity of(ResultSet row) throws SQLException {
        Status status = JsonColumns.constant(row, "status", Status.class);
        return new SsoIdentity(
                AggregateRow.of(row),
                row.getString("provider_id"),
                row.getString("provider"),
                row.getString("subject"),
                row.getString("user_id"),
                row.getString("email"),
                status,
                row.getString("reason"),
                status == Status.ACTIVE ? null : AggregateRow.instant(row, "suspended_at"),
                row.getBoolean("second_factor"));
    }

    @Override
    public String name() {
        return email;
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    /** Returns why a token of the user is suspended. An operator's later sign-in by password or recovery is not. */
    public Optional<Problem> suspension(boolean operator, Instant tokenCreatedAt) {
        if (suspendedAt == null || (operator && tokenCreatedAt.isAfter(suspendedAt))) {
            return Optional.empty();
        }
        return Optional.of(Problem.of(
                        ErrorCode.USER_DISABLED,
                        "the identity provider " + provider
                                + (status == Status.REFUSED
                                        ? " no longer accepts your sign-in"
                                        : " has not confirmed your account for an hour"))
                .withHint("vt auth login"));
    }
}
