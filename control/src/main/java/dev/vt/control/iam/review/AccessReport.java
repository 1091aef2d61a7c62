package dev.vt.control.iam.review;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.iam.auth.TokenSecrets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Everyone who has access to an org. */
@Ref("AccessReport")
record AccessReport(
        @Doc("Identifies the access that the entries describe.")
        String digest,

        List<Entry> entries,

        @Doc("The latest sign-off. If its digest differs, access has changed since.") @Nullable
        AccessReview lastReview) {
    /** What gives the access. */
    enum Kind {
        MEMBER,
        GRANT,
        SERVICE_PRINCIPAL
    }

    /** The state of the holder's account. */
    enum Status {
        ACTIVE,
        DISABLED,
        NO_ACCOUNT
    }

    @Ref("AccessReportEntry")
    record Entry(
            Kind kind,
            @Schema.Id String id,

            @Doc("An email address, or the name of a service principal.")
            String holder,

            Status status,

            @Doc("Absent for a service principal.") @Nullable
            String role,

            List<String> scopes,
            @Schema.Id String resource,
            String resourcePath,

            @Doc("manual, or the id of an identity provider.")
            String source,

            Instant createdAt,

            @Doc("Up to an hour early. Absent if no use was recorded in the last 400 days.") @Nullable
            Instant lastUsedAt) {
        Entry {
            scopes = scopes.stream().sorted().toList();
        }
    }

    static AccessReport of(List<Entry> entries, @Nullable AccessReview lastReview) {
        String access = entries.stream()
                .map(entry -> String.join(
                        " ", entry.id(), entry.status().name(), entry.resource(), String.join(",", entry.scopes())))
                .sorted()
                .collect(Collectors.joining("\n"));
        return new AccessReport(
                TokenSecrets.hash(access),
                entries.stream()
                        .sorted(Comparator.comparing(Entry::holder).thenComparing(Entry::id))
                        .toList(),
                lastReview);
    }
}
