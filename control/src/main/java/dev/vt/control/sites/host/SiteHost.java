package dev.vt.control.sites.host;

import static java.util.Objects.requireNonNull;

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
import dev.vt.kernel.ProblemException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A machine that runs sites. */
public record SiteHost(
        @JsonUnwrapped AggregateRow row,
        String name,
        @JsonUnwrapped HostEndpoint endpoint,

        @Doc("The vt VM from which the address was taken.") @Nullable
        String vmId,

        @Doc("The line to add to the authorized_keys file of the SSH user.")
        String publicKey,

        HostStatus status,
        @Doc("The problems that the latest check found.") List<Finding> findings,

        @Doc("Absent until a check has found PHP on the host.") @Nullable
        PhpVersions php,

        @Nullable Instant checkedAt,
        @Nullable Instant provisionedAt)
        implements Resource {
    private static final AggregateTable TABLE = AggregateTable.of(
                    "site_hosts",
                    "name text COLLATE \"C\" NOT NULL",
                    "endpoint text NOT NULL",
                    "vm_id text COLLATE \"C\"",
                    "public_key text NOT NULL",
                    "status text COLLATE \"C\" NOT NULL",
                    "latest_check text",
                    "checked_at timestamptz",
                    "provisioned_at timestamptz")
            .indexedBy("org_id, name");

    public static final ResourceType<SiteHost> TYPE =
            new ResourceType<>("site_host", "shost", Scope.ORG, TABLE, SiteHost::of, SiteHost.class);

    static SiteHost of(ResultSet row) throws SQLException {
        SiteHostEvent.Checked check = JsonColumns.readNullable(row, "latest_check", SiteHostEvent.Checked.class);
        return new SiteHost(
                AggregateRow.of(row),
                row.getString("name"),
                JsonColumns.read(row, "endpoint", HostEndpoint.class),
                row.getString("vm_id"),
                row.getString("public_key"),
                JsonColumns.constant(row, "status", HostStatus.class),
                check == null ? List.of() : check.findings(),
                check == null ? null : check.php(),
                AggregateRow.nullableInstant(row, "checked_at"),
                AggregateRow.nullableInstant(row, "provisioned_at"));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    public String orgId() {
        return requireNonNull(row.orgId());
    }

    /** Returns the version that a setting selects on this host; null if that is the default, and no check has found it yet. */
    public @Nullable String phpVersion(@Nullable String setting) {
        return setting != null || php == null ? setting : php.defaultVersion();
    }

    /** @throws ProblemException unless the latest check found that an environment can have this version */
    public void requirePhp(String version) {
        String check = "vt sites hosts check " + name;
        if (php == null) {
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_STATE, "the PHP versions of host " + name + " are not known yet")
                            .withHint(check));
        }
        if (!php.offered().contains(version)) {
            String message =
                    "host " + name + " offers PHP " + String.join(", ", php.offered()) + ", but not " + version;
            String fix = PhpVersions.rank(version) < PhpVersions.rank(PhpVersions.OLDEST)
                    ? "choose one of those; vt needs PHP " + PhpVersions.OLDEST + " or later"
                    : "choose one of those, or add an apt source with php" + version
                            + "-fpm on the host, run apt-get update there, and then: " + check;
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_ARGUMENT, message).withHint(fix));
        }
    }

    public boolean provisioned() {
        return provisionedAt != null;
    }
}
