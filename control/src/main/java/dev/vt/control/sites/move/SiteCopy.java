package dev.vt.control.sites.move;

import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.sites.env.EnvKind;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.job.JobRun;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.upload.ProducedStream;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Copies the environments of a site between two hosts, through this server, and leaves both sides paused. Runs on the job's thread. */
final class SiteCopy {
    static final String RESUME = "move_resume";
    static final String DISCARD = "move_discard";

    private record DataSize(long sizeBytes) {}

    private record Prepare(long sizeBytes, String hostAddress) {}

    private record Prepared(
            @OmitEmpty List<String> addresses, @OmitEmpty List<String> warnings) {}

    private record Depart(List<String> targetAddresses, String hostAddress) {}

    private record Departed(
            @OmitEmpty boolean healthy,
            @OmitEmpty List<String> forwarderAddresses,
            @OmitEmpty List<String> warnings) {}

    private record Arrive(boolean healthy, List<String> forwarderAddresses) {}

    private record Arrived(@OmitEmpty List<String> warnings) {}

    private record Pass(boolean last) {}

    private record Seal(List<String> envIds) {}

    private final JobRun source;
    private final JobRun target;
    private final Clock clock;
    private final List<String> warnings = new ArrayList<>();
    private @Nullable Instant pausedSince;
    private boolean pausedAny;

    SiteCopy(JobRun source, JobRun target, Clock clock) {
        this.source = source;
        this.target = target;
        this.clock = clock;
    }

    /** @param envs production first */
    void run(List<SiteEnv> envs) {
        for (SiteEnv env : envs.reversed()) {
            Arrive arrive = prepare(env);
            // Only production is copied twice, to keep its pause short. It comes last for the same reason.
            boolean production = env.kind() == EnvKind.PRODUCTION;
            if (production) {
                transfer(env, new Pass(false));
                target.playbook(env, "move_unpack", new NoFields());
            }
            pausedAny = true;
            source.playbook(env, "move_pause", new NoFields());
            pausedSince = production ? clock.instant() : null;
            transfer(env, new Pass(true));
            warnings.addAll(target.playbook(env, "move_arrive", arrive)
                    .as(Arrived.class)
                    .warnings());
        }
        source.playbook("move_seal", new Seal(envs.stream().map(SiteEnv::id).toList()));
    }

    /** Whether the source was asked to pause an environment. */
    boolean pausedAny() {
        return pausedAny;
    }

    /** Returns when the pause of production started. */
    Optional<Instant> pausedSince() {
        return Optional.ofNullable(pausedSince);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    private Arrive prepare(SiteEnv env) {
        long size = source.query(env, "move_size", new NoFields())
                .as(DataSize.class)
                .sizeBytes();
        target.allowFor(size);
        target.log("moving " + env.label() + ", " + Math.ceilDiv(size, 1 << 20) + " MiB, from host "
                + source.host().name() + " to host " + target.host().name());
        Prepared prepared = target.playbook(env, "move_prepare", new Prepare(size, address(target)))
                .as(Prepared.class);
        Departed departed = source.playbook(env, "move_depart", new Depart(prepared.addresses(), address(source)))
                .as(Departed.class);
        warnings.addAll(prepared.warnings());
        warnings.addAll(departed.warnings());
        return new Arrive(departed.healthy(), departed.forwarderAddresses());
    }

    private void transfer(SiteEnv env, Pass pass) {
        target.log(
                pass.last()
                        ? "copying the database and the remaining files"
                        : "copying the files while the site serves");
        try (ProducedStream stream =
                ProducedStream.start("site-move", (out, _) -> source.send(env, "move", pass, out))) {
            target.receive("environment", stream);
        }
    }

    private static String address(JobRun run) {
        return run.host().endpoint().address();
    }
}
