package dev.vt.control.apps.secret;

import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A row of the {@code secret_bundles} view: the secret bundle of one environment.
 *
 * @param currentVersionId the version that new instances receive
 */
record SecretBundleRow(AggregateRow row, String currentVersionId) {
    static SecretBundleRow of(ResultSet row) throws SQLException {
        return new SecretBundleRow(AggregateRow.of(row), row.getString("current_version_id"));
    }

    static AggregateKey key(String id) {
        return new AggregateKey("secret_bundle", id);
    }
}
