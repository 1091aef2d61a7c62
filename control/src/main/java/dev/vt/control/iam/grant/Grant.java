package dev.vt.control.iam.grant;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.control.iam.role.Roles;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A row of the {@code grants} view. {@code roleId} is null for a built-in role. */
public record Grant(
        AggregateRow row,
        String userId,
        String email,
        String role,
        @Nullable String roleId,
        String resource,
        String source)
        implements Resource {
    public static final String MANUAL = "manual";

    private static final AggregateTable TABLE = AggregateTable.of(
                    "grants",
                    "user_id text COLLATE \"C\" NOT NULL",
                    "email text COLLATE \"C\" NOT NULL",
                    "role text COLLATE \"C\" NOT NULL",
                    "role_id text COLLATE \"C\"",
                    "resource text COLLATE \"C\" NOT NULL",
                    "source text COLLATE \"C\" NOT NULL")
            .indexedBy("user_id")
            .indexedBy("org_id");

    static final ResourceType<Grant> TYPE =
            new ResourceType<>("grant", "grt", Scope.ORG, TABLE, Grant::of, Grant.class);

    static Grant of(ResultSet row) throws SQLException {
        return new Grant(
                AggregateRow.of(row),
                row.getString("user_id"),
                row.getString("email"),
                row.getString("role"),
                row.getString("role_id"),
                row.getString("resource"),
                row.getString("source"));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public String name() {
        return email + " as " + role;
    }

    String orgId() {
        return requireNonNull(row.orgId());
    }

    Assignment assignment() {
        return new Assignment(role, resource);
    }

    /** Returns the scopes of the role. Empty if that was deleted while the grant was created, even if a new role has its name. */
    public Optional<Set<String>> scopes(Map<String, Roles.Definition> roles) {
        return Optional.ofNullable(roles.get(role))
                .filter(found -> Objects.equals(found.customId(), roleId))
                .map(Roles.Definition::scopes);
    }
}
