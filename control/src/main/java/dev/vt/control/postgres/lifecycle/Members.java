package dev.vt.control.postgres.lifecycle;

import dev.vt.control.apps.desired.DesiredRelease;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.release.Release;
import dev.vt.control.compute.instance.Instance;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.guest.PostgresManifest;
import dev.vt.control.postgres.replication.Replication;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.ProcessSpec;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Matches the processes and volumes of a database to its spec and topology. It holds one snapshot, so it is used for one pass. */
public final class Members {
    /** An agent of an older version grows a volume only at the next start, and does not report that. */
    private static final Duration MAX_GROWTH = Duration.ofMinutes(1);

    private final Services services;
    private final Database database;
    private final Replication state;
    private final Map<String, Volume> volumes = new TreeMap<>();

    public Members(Services services, Database database) {
        this.services = services;
        this.database = database;
        this.state = database.replication();
        for (Volume volume : services.volumes().ownedOrAttached(database.envId())) {
            Replication.MEMBERS.stream()
                    .filter(member -> PostgresManifest.volumeOf(member)
                            .equals(volume.definition().manifestName()))
                    .forEach(member -> volumes.put(member, volume));
        }
    }

    private Env env() {
        return services.apps().envs.require(database.org(), database.envId());
    }

    private Release release(String id) {
        return services.apps().releases.require(database.org(), id);
    }

    /** Returns the node that has the member's volume, even if that node was deleted. */
    public Optional<Node> node(String member) {
        return Optional.ofNullable(volumes.get(member))
                .flatMap(volume -> services.nodes().find(volume.definition().homeNodeId()));
    }

    /** Whether the member's node is confirmed to run nothing. */
    public boolean isFenced(String member) {
        return node(member).map(node -> node.fenced() || node.row().deleted()).orElse(true);
    }

    public void grow(Draft draft, long diskBytes) {
        services.volumes()
                .grow(
                        draft,
                        env(),
                        state.members().stream()
                                .map(volumes::get)
                                .filter(Objects::nonNull)
                                .toList(),
                        diskBytes);
    }

    /** Whether the member must restart, or is restarting, to match the spec. */
    boolean isOutdated(String member) {
        String wanted = database.spec().releaseId();
        Optional<String> desired = desiredRelease(member);
        if (desired.isEmpty()) {
            return true;
        }
        if (!desired.get().equals(wanted)
                && (growsOnlyAtStart(member) || !runsAlike(release(desired.get()), release(wanted), member))) {
            return true;
        }
        return instances(member).anyMatch(instance -> !instance.releaseId().equals(desired.get()));
    }

    /** The release of a member does not change while it is in sync or being promoted. */
    boolean isGated(String member) {
        return desiredRelease(member)
                .filter(id -> PostgresManifest.gatesPromotion(release(id).manifest(), member))
                .isPresent();
    }

    private Optional<String> desiredRelease(String member) {
        return services.apps().desired.of(database.envId()).stream()
                .filter(desired -> desired.processType().equals(member))
                .findFirst()
                .map(DesiredRelease::releaseId);
    }

    private Stream<Instance> instances(String member) {
        return services.instances().live(database.envId()).stream()
                .filter(instance -> instance.processType().equals(member));
    }

    private static boolean runsAlike(Release one, Release other, String member) {
        ProcessSpec from =
                one.manifest().effective(Database.ENV).process(member).orElseThrow();
        ProcessSpec to =
                other.manifest().effective(Database.ENV).process(member).orElseThrow();
        return one.images().app().imageDigest().equals(other.images().app().imageDigest())
                && from.resources().equals(to.resources())
                && from.files().equals(to.files());
    }

    private boolean growsOnlyAtStart(String member) {
        Volume volume = volumes.get(member);
        return volume != null
                && (Volume.RESTART_REQUIRED.equals(volume.reasonCode())
                        || (isGrowing(member)
                                && services.now()
                                        .isAfter(volume.row().updatedAt().plus(MAX_GROWTH))));
    }

    private boolean isGrowing(String member) {
        Volume volume = volumes.get(member);
        return volume != null && Volume.GROWTH_PENDING.equals(volume.reasonCode());
    }

    /** Whether every member has the image and the sizes of the spec. */
    boolean areCurrent() {
        return state.members().stream().noneMatch(member -> isOutdated(member) || isGrowing(member));
    }

    /**
     * Makes the changes that are due. A primary with a standby is never restarted: it becomes the standby first.
     *
     * @throws ProblemException if one is refused, for example because no other node can take a standby
     */
    void converge() {
        volumes.forEach((member, volume) -> {
            if (!state.members().contains(member) && !isRecovered(volume)) {
                retire(member, volume.id());
            }
        });
        String standby = state.standby();
        if (standby != null) {
            if (state.stage() == Replication.Stage.CATCHING_UP && isOutdated(standby)) {
                deploy(standby);
            }
        } else if (isOutdated(state.primary())) {
            deploy(state.primary());
        } else if (database.spec().standby()) {
            change(this::addStandby);
        }
    }

    /** Whether the member's volume was on a node that has been deleted. */
    boolean isLost(String member) {
        return volumes.get(member) instanceof Volume volume && volume.isLost();
    }

    /** Removes the lost members, so that their names and volumes can be created again. */
    void retireLost() {
        volumes.forEach((member, volume) -> {
            if (volume.isLost()) {
                retire(member, volume.id());
            }
        });
    }

    private boolean isRecovered(Volume volume) {
        return services.context().state().read(handle -> Volumes.isRecovered(handle, volume.id()));
    }

    void deploy(String member) {
        String region = database.spec().region();
        if (volumes.isEmpty() && !region.isEmpty()) {
            change(draft -> services.volumes()
                    .createApart(draft, env(), release(database.spec().releaseId()), member, region, Set.of()));
        }
        if (!desiredRelease(member).equals(Optional.of(database.spec().releaseId()))) {
            change(draft -> services.deploy()
                    .startProcess(draft, env(), release(database.spec().releaseId()), member));
        }
    }

    private void addStandby(Draft draft) {
        String member = Replication.MEMBERS.stream()
                .filter(name -> !volumes.containsKey(name) && instances(name).noneMatch(this::mayRun))
                .findFirst()
                .orElseThrow(() -> new ProblemException(Problem.of(
                        ErrorCode.INVALID_STATE,
                        volumes.values().stream()
                                .filter(this::isRecovered)
                                .findFirst()
                                .map(volume -> "an undeleted volume takes the standby's place; run: vt volumes delete "
                                        + volume.id())
                                .orElse("earlier members may still run; fence or delete their nodes"))));
        services.volumes()
                .createApart(
                        draft,
                        env(),
                        release(database.spec().releaseId()),
                        member,
                        services.regions().forStandby(database),
                        node(state.primary()).map(Node::id).stream().collect(Collectors.toSet()));
        Databases.changeTopology(draft, database, state.withStandby(member), null);
    }

    private boolean mayRun(Instance instance) {
        return services.nodes()
                .find(instance.nodeId())
                .filter(node -> !node.fenced() && !node.row().deleted())
                .isPresent();
    }

    /** The volume can be undeleted for the usual period. */
    private void retire(String member, String volumeId) {
        change(draft -> {
            services.deploy().removeProcess(draft, env(), member);
            services.volumes().release(draft, volumeId, false);
        });
        change(draft -> services.volumes().release(draft, volumeId, false));
    }

    /** Skips the change if the snapshot is out of date. The next pass repeats it. */
    private void change(Consumer<Draft> attempt) {
        services.change(database.id(), (draft, current) -> {
            if (current.row().resourceVersion() == database.row().resourceVersion()) {
                draft.expect(current.key(), current.row().resourceVersion());
                attempt.accept(draft);
            }
        });
    }
}
