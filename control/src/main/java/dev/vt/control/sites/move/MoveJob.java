package dev.vt.control.sites.move;

import static java.util.Objects.requireNonNull;

import dev.vt.control.sites.backup.BackupReason;
import dev.vt.control.sites.backup.SiteBackups;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.job.JobKind;
import dev.vt.control.sites.job.JobRun;
import dev.vt.control.sites.remote.EnvSpec;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.site.SiteState;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Moves all environments of a site to the job's host. */
final class MoveJob extends JobKind<MoveJob.Params, MoveJob.Result> {
    private static final int MAX_LISTED = 20;

    record Params(String fromHostId, boolean skipBackup) {}

    /**
     * @param pauseSeconds how long production refused writes; null if an earlier attempt paused it
     * @param hostnames the first of the names whose DNS records must change
     */
    record Result(
            String host,
            String address,
            String previousHost,
            @Nullable Long pauseSeconds,
            List<String> hostnames,
            List<String> warnings) {}

    private final Relocation relocation;
    private final SiteBackups backups;
    private final Clock clock;

    MoveJob(Relocation relocation, SiteBackups backups, Clock clock) {
        super("site_move", Params.class, Result.class);
        this.relocation = relocation;
        this.backups = backups;
        this.clock = clock;
    }

    /** Returns why these environments cannot move. */
    static Optional<Problem> obstacle(List<SiteEnv> envs) {
        return envs.stream()
                .filter(env -> !env.installed() && env.state() == SiteState.FAILED)
                .findFirst()
                .map(env -> Problem.of(
                                ErrorCode.INVALID_STATE,
                                "the creation of " + env.label()
                                        + " did not succeed; repeat it, or delete the environment")
                        .withHint("vt sites reset " + env.label() + " --wait"));
    }

    @Override
    protected Optional<SiteState> stateWhileRunning() {
        return Optional.of(SiteState.CLONING);
    }

    @Override
    protected boolean changesHost() {
        return true;
    }

    @Override
    protected boolean leavesEnvIntact(Failure failure) {
        return false;
    }

    @Override
    protected Result run(JobRun target, Params params) {
        JobRun source = target.on(params.fromHostId());
        SiteCopy copy = new SiteCopy(source, target, clock);
        if (!target.env().hostId().equals(target.host().id())) {
            copyOrUndo(source, target, copy, params);
            target.commit(draft -> relocation.record(draft, target.job()));
        }
        target.log("the site is now on host " + target.host().name());
        target.uncancellable().playbook(SiteCopy.RESUME, new NoFields());
        Long pauseSeconds = copy.pausedSince()
                .map(since -> Duration.between(since, clock.instant()).toSeconds())
                .orElse(null);
        relocation.complete(target);
        List<String> warnings = new ArrayList<>();
        discard(source).ifPresent(warnings::add);
        warnings.addAll(copy.warnings());
        return new Result(
                target.host().name(),
                target.host().endpoint().address(),
                source.host().name(),
                pauseSeconds,
                hostnames(target),
                warnings.stream().distinct().limit(MAX_LISTED).toList());
    }

    private void copyOrUndo(JobRun source, JobRun target, SiteCopy copy, Params params) {
        if (!target.env().hostId().equals(params.fromHostId())) {
            target.leftEnvIntact();
            throw new HostException(Failure.of(
                    "site_moved",
                    "the site is no longer on host " + source.host().name(),
                    "vt sites describe " + target.env().label()));
        }
        try {
            // An earlier attempt may have left the site paused.
            source.playbook(SiteCopy.RESUME, new NoFields());
            List<SiteEnv> all = relocation.envsOf(target.job());
            obstacle(all).ifPresent(problem -> {
                throw new ProblemException(problem);
            });
            // The others are waiting in the queue, and will be created on the new host.
            List<SiteEnv> installed = all.stream().filter(SiteEnv::installed).toList();
            target.playbook(SiteCopy.DISCARD, new NoFields());
            if (!params.skipBackup()) {
                installed.forEach(env -> backups.take(source, env, BackupReason.MANUAL));
            }
            copy.run(installed);
        } catch (RuntimeException e) {
            undo(source, target, copy);
            throw e;
        }
    }

    private static void undo(JobRun source, JobRun target, SiteCopy copy) {
        target.log("the site stays on host " + source.host().name());
        boolean mayBePaused = copy.pausedAny() || target.job().execution().interrupted();
        try {
            source.uncancellable().playbook(SiteCopy.RESUME, new NoFields());
            mayBePaused = false;
        } catch (HostException e) {
            target.log("cannot resume the site: " + e.failure().message());
        }
        if (!mayBePaused) {
            target.leftEnvIntact();
        }
        Optional<String> _ = discard(target);
    }

    /** Returns a warning if the host retains its copy, which is paused and does no harm. */
    private static Optional<String> discard(JobRun run) {
        try {
            run.uncancellable().playbook(SiteCopy.DISCARD, new NoFields());
            return Optional.empty();
        } catch (HostException e) {
            String warning = "the copy on host " + run.host().name() + " was not deleted: "
                    + e.failure().message();
            run.log("warning: " + warning);
            return Optional.of(warning);
        }
    }

    private List<String> hostnames(JobRun run) {
        return relocation.envsOf(run.job()).stream()
                .flatMap(env -> requireNonNull(run.request(env, new NoFields()).env()).hostnames().stream())
                .map(EnvSpec.ServerName::name)
                .limit(MAX_LISTED)
                .toList();
    }
}
