package dev.vt.control.iam.review;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;

/** The sign-off of an access report. */
record AccessReview(
        @JsonUnwrapped AggregateRow row,
        @Doc("An email address.") String reviewer,
        String digest,
        int entryCount,
        String note)
        implements Resource {
    private static final AggregateTable TABLE = AggregateTable.of(
                    "access_reviews",
                    "reviewer text NOT NULL",
                    "digest text NOT NULL",
                    "entry_count integer NOT NULL",
                    "note text NOT NULL")
            .indexedBy("org_id");

    static final ResourceType<AccessReview> TYPE =
            new ResourceType<>("access_review", "arev", Scope.ORG, TABLE, AccessReview::of, AccessReview.class);

    static AccessReview of(ResultSet row) throws SQLException {
        return new AccessReview(
                AggregateRow.of(row),
                row.getString("reviewer"),
                row.getString("digest"),
                row.getInt("entry_count"),
                row.getString("note"));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public String name() {
        return reviewer;
    }
}
