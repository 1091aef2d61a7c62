package dev.vt.control.iam.principal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Lets the CI jobs whose ID tokens have these claims sign in as a service principal. */
record TrustRule(
        @JsonUnwrapped AggregateRow row, @Schema.Id("sp") String principalId, Match match) implements Resource {
    static final ResourceType<TrustRule> TYPE = new ResourceType<>(
            "trust_rule",
            "trust",
            Scope.ORG,
            AggregateTable.of("trust_rules", "principal_id text COLLATE \"C\" NOT NULL", "match text NOT NULL")
                    .indexedBy("principal_id"),
            TrustRule::of,
            TrustRule.class);

    /** The tokens that a rule admits. Their audience must be the principal's client id. */
    @Ref("TrustMatch")
    record Match(
            CiProvider provider,

            @Doc("One of ci.issuers in the cluster configuration.") @Text(max = 255)
            String issuer,

            @Doc("Each must equal the token's claim of that name.") @Size(max = 16)
            Map<String, @Text(min = 1, max = 255) String> claims) {
        Match {
            claims = Collections.unmodifiableMap(new TreeMap<>(claims));
        }

        /** Returns the names of the claims in which a token differs. */
        List<String> differences(Map<String, String> token) {
            return claims.keySet().stream()
                    .filter(name -> !Objects.equals(claims.get(name), token.get(name)))
                    .toList();
        }
    }

    static TrustRule of(ResultSet row) throws SQLException {
        return new TrustRule(
                AggregateRow.of(row), row.getString("principal_id"), JsonColumns.read(row, "match", Match.class));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public String name() {
        return match.issuer();
    }
}
