package dev.vt.control.previews.policy;

import static java.util.Objects.requireNonNullElse;

import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.postgres.api.TemporaryForks;
import org.jspecify.annotations.Nullable;

/** The request that enables previews or changes their policy. */
@Doc("An absent field is unchanged, or has its default in a new policy.")
record PolicyChange(
        @Doc("How long a preview exists after its last update. The default is 3 days.")
        @Range(min = 60, max = 30 * 86_400)
        @Nullable
        Integer lifetimeSeconds,

        @Doc("The default is 10.") @Range(min = 1, max = 500) @Nullable
        Integer maxPreviews,

        @Doc("For all processes of one preview. The default is 1 GiB.")
        @Range(min = 64L << 20, max = MAX_SIZE)
        @Nullable
        Long maxMemoryBytes,

        @Doc("For all volumes of one preview. The default is 10 GiB.") @Range(min = 0, max = MAX_SIZE) @Nullable
        Long maxVolumeBytes,

        @Doc("The default is 300; 0 turns sleep off.") @Range(min = 0, max = 86_400) @Nullable
        Integer sleepAfterSeconds,

        @Doc("The SHA-256 of a password with 128 random bits, for basic authentication; empty removes it.")
        @Text(pattern = "^([0-9a-f]{64})?$")
        @Nullable
        String passwordSha256,

        @Doc("The managed database to fork; empty removes it.") @Text(max = 64) @Nullable
        String databaseId,

        @Doc("The secret that receives the fork's URL. The default is DATABASE_URL.")
        @Text(pattern = "^[A-Za-z_][A-Za-z0-9_]{0,127}$")
        @Nullable
        String databaseVariable,

        @Doc("The memory of each fork. The default is 256 MiB.") @Range(min = MIN_FORK_MEMORY, max = MAX_SIZE) @Nullable
        Long databaseMemoryBytes,

        @Doc(
                "SQL that each fork runs before the preview can connect; at most 64 KiB. A change of the database discards it.")
        @Nullable
        String scrubSql)
        implements RequestReader.Rules {
    private static final long MAX_SIZE = 1L << 46;
    private static final long MIN_FORK_MEMORY = 256L << 20;

    @Override
    public void check(Checks checks) {
        TemporaryForks.checkScrub(checks, scrubSql);
    }

    PreviewPolicy.Settings applyTo(PreviewPolicy.Settings old) {
        return new PreviewPolicy.Settings(
                requireNonNullElse(lifetimeSeconds, old.lifetimeSeconds()),
                requireNonNullElse(maxPreviews, old.maxPreviews()),
                requireNonNullElse(maxMemoryBytes, old.maxMemoryBytes()),
                requireNonNullElse(maxVolumeBytes, old.maxVolumeBytes()),
                requireNonNullElse(sleepAfterSeconds, old.sleepAfterSeconds()),
                requireNonNullElse(passwordSha256, old.passwordSha256()),
                fork(requireNonNullElse(
                        old.database(), new PreviewPolicy.Fork("", "DATABASE_URL", MIN_FORK_MEMORY, false))));
    }

    private PreviewPolicy.@Nullable Fork fork(PreviewPolicy.Fork old) {
        String source = requireNonNullElse(databaseId, old.sourceId());
        if (source.isEmpty()) {
            new Checks()
                    .that(
                            databaseVariable == null && databaseMemoryBytes == null && scrubSql == null,
                            "/database_id",
                            "is required with the other settings of the fork")
                    .done();
            return null;
        }
        return new PreviewPolicy.Fork(
                source,
                requireNonNullElse(databaseVariable, old.variable()),
                requireNonNullElse(databaseMemoryBytes, old.memoryBytes()),
                scrubSql != null || (old.scrubbed() && source.equals(old.sourceId())));
    }

    @Override
    public String toString() {
        return "PolicyChange[redacted]";
    }
}
