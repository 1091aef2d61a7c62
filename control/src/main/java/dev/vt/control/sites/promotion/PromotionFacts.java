package dev.vt.control.sites.promotion;

import static java.util.Objects.requireNonNull;

import dev.vt.control.cluster.config.section.SitesSection;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.sites.backup.SiteBackup;
import dev.vt.control.sites.backup.SiteBackups;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobStatus;
import dev.vt.control.sites.job.Jobs;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads what the guards need. Thread-safe. */
record PromotionFacts(
        Supplier<SitesSection> config,
        SiteHosts hosts,
        SiteEnvs envs,
        Jobs jobs,
        SiteBackups backups,
        DriftCheckJob driftJob) {
    /** @throws ProblemException if the environment is not a copy of one that still exists */
    SiteEnv targetOf(SiteEnv source) {
        String id = source.sourceEnvId();
        if (id == null) {
            throw new ProblemException(Problem.of(
                            ErrorCode.INVALID_STATE,
                            source.label() + " is not a copy of another environment; name the copy, such as "
                                    + source.siteName() + "/staging")
                    .withHint("vt sites envs list " + source.siteName()));
        }
        SiteEnv target = envs.get(id);
        if (target.row().deletedAt() != null) {
            throw new ProblemException(Problem.of(
                    ErrorCode.INVALID_STATE,
                    target.label() + ", from which " + source.label() + " was copied, is deleted"));
        }
        return target;
    }

    /** Returns the named drift check of an environment, or else its latest. */
    Optional<SiteDriftCheck> check(SiteEnv source, SiteEnv target, @Nullable String id) {
        Optional<Job> found =
                id == null ? jobs.latestSucceeded(source, driftJob) : jobs.find(new OrgScope(source.orgId()), id);
        return found.filter(job -> job.type().equals(driftJob.type())
                        && job.status() == JobStatus.SUCCEEDED
                        && job.envId().equals(source.id()))
                .map(job -> {
                    Drift drift = RecordJson.read(requireNonNull(job.result()), Drift.class);
                    Instant at = requireNonNull(job.finishedAt());
                    return new SiteDriftCheck(
                            job.id(),
                            source.label(),
                            target.label(),
                            at,
                            at.plus(config.get().driftCheck()),
                            SiteDriftCheck.Verdict.of(drift),
                            drift);
                });
    }

    PromotionGuards.Facts of(Instant now, SiteEnv source, SiteEnv target, @Nullable String checkId, boolean admin) {
        return new PromotionGuards.Facts(
                now,
                environment(source),
                environment(target),
                check(source, target, checkId).orElse(null),
                backups.newestFull(target).map(SiteBackup::takenAt).orElse(null),
                config.get().freshBackup(),
                admin);
    }

    private PromotionGuards.Environment environment(SiteEnv env) {
        String phpVersion = hosts.get(env.hostId()).phpVersion(env.settings().phpVersion());
        return new PromotionGuards.Environment(env.label(), env.currentReleaseId(), phpVersion);
    }
}
