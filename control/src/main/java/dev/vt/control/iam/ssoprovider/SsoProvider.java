package dev.vt.control.iam.ssoprovider;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;

/** An identity provider. Its issuer cannot change, because a subject is unique only within an issuer. */
public record SsoProvider(
        @JsonUnwrapped AggregateRow row,
        String name,
        String issuer,
        ProviderSettings settings,

        @Doc("The redirect URI to register at the provider.")
        String redirectUri)
        implements Resource {
    static final ResourceType<SsoProvider> TYPE = new ResourceType<>(
            "sso_provider",
            "idp",
            Scope.CLUSTER,
            AggregateTable.of(
                    "sso_providers",
                    "name text COLLATE \"C\" NOT NULL",
                    "issuer text NOT NULL",
                    "settings text NOT NULL"),
            SsoProvider::of,
            SsoProvider.class);

    static SsoProvider of(ResultSet row) throws SQLException {
        String name = row.getString("name");
        ProviderSettings settings = JsonColumns.read(row, "settings", ProviderSettings.class);
        // Each provider has its own URI, so that one provider's code is never sent to another (RFC 9700, 4.4).
        String redirectUri = settings.consoleUrl().replaceFirst("/$", "") + "/sso/" + name;
        return new SsoProvider(AggregateRow.of(row), name, row.getString("issuer"), settings, redirectUri);
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }
}
