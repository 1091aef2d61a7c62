package dev.vt.control.sites.updaterun;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.sites.deploy.UpdateRequest;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An update of many sites, with the outcome for each. */
@Ref("SiteUpdateRun")
record RunReport(
        @JsonUnwrapped AggregateRow row,

        @Doc("failed: an update was reverted or skipped, or a site failed.")
        Status status,

        UpdateRequest selection,
        @Doc("Whether the org's schedule started it.") boolean scheduled,
        boolean cancelRequested,
        @Nullable Instant finishedAt,
        @Doc("When the report is deleted.") @Nullable Instant expiresAt,
        List<Entry> sites) {

    enum Status {
        RUNNING,
        SUCCEEDED,
        FAILED,
        CANCELLED
    }

    @Ref("SiteUpdateRunEntry")
    record Entry(String name, @JsonUnwrapped SiteOutcome outcome) {}

    static RunReport of(UpdateRun run, List<Entry> sites) {
        Instant finishedAt = run.finishedAt();
        return new RunReport(
                run.row(),
                finishedAt == null ? Status.RUNNING : statusOf(sites),
                run.plan().selection(),
                run.plan().scheduled(),
                run.cancelRequested(),
                finishedAt,
                finishedAt == null ? null : finishedAt.plus(UpdateRuns.RETENTION),
                sites);
    }

    private static Status statusOf(List<Entry> sites) {
        List<SiteOutcome> outcomes = sites.stream().map(Entry::outcome).toList();
        if (outcomes.stream()
                .anyMatch(site -> site.error() != null
                        || !site.reverted().isEmpty()
                        || !site.skipped().isEmpty())) {
            return Status.FAILED;
        }
        return outcomes.stream().anyMatch(site -> site.status() == SiteOutcome.Status.CANCELLED)
                ? Status.CANCELLED
                : Status.SUCCEEDED;
    }
}
