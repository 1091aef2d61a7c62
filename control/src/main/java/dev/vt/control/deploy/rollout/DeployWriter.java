package dev.vt.control.deploy.rollout;

import dev.vt.control.apps.desired.DesiredRelease;
import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.registry.RegistryContent;
import dev.vt.control.apps.release.Release;
import dev.vt.control.apps.release.ReleaseImages;
import dev.vt.control.apps.scale.Scales;
import dev.vt.control.apps.secret.ReferencedSecrets;
import dev.vt.control.apps.secret.SecretVersion;
import dev.vt.control.apps.secret.Secrets;
import dev.vt.control.compute.placement.GroupStatus;
import dev.vt.control.compute.placement.GroupStatuses;
import dev.vt.control.compute.task.Tasks;
import dev.vt.control.compute.workload.RunSettings;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.network.route.Routes;
import dev.vt.control.storage.volume.VolumeAction;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.kernel.SharedVolumes;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.ReleaseCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Plans a deploy from the current views and adds it to a draft. A deploy takes one batch, or two if it has a release
 * command. Thread-safe.
 */
final class DeployWriter {
    /** The node label keys that tenants may use in placement rules. */
    private static final Set<String> TENANT_LABELS = Set.of("zone", "region", "arch");

    /**
     * @param only the process types to deploy; all if empty
     * @param admin whether the caller is an admin of the environment
     * @param orgAdmin whether the caller is an admin of the whole org
     */
    record Request(
            String kind,
            Set<String> only,
            @Nullable String planHash,
            boolean allowDestructive,
            boolean admin,
            boolean orgAdmin,
            Origin origin) {
        static Request automaticRollback(Set<String> only) {
            return new Request("rollback", only, null, true, true, true, Origin.SERVER);
        }

        private Mode mode() {
            return kind.equals("rollback") ? Mode.ROLLBACK : origin == Origin.SERVER ? Mode.REPLACE : Mode.DEPLOY;
        }
    }

    private enum Mode {
        DEPLOY,
        ROLLBACK,
        /** A new release replaces the instances whatever it changes. A managed database restarts its members this way. */
        REPLACE
    }

    /** Decides which rules of the org's policy apply: all, all but the approval, or none. */
    enum Origin {
        USER,
        APPROVAL,
        SERVER
    }

    private final Deploys deploys;
    private final DesiredReleases desired;
    private final Scales scales;
    private final Routes routes;
    private final Secrets secrets;
    private final Volumes volumes;
    private final DeployFeasibility feasibility;
    private final DeployRegions regions;
    private final GroupStatuses groups;
    private final Tasks tasks;
    private final RegistryContent registry;
    private final DeployPolicy policy;

    DeployWriter(
            Deploys deploys,
            DesiredReleases desired,
            Scales scales,
            Routes routes,
            Secrets secrets,
            Volumes volumes,
            DeployFeasibility feasibility,
            DeployRegions regions,
            GroupStatuses groups,
            Tasks tasks,
            RegistryContent registry,
            DeployPolicy policy) {
        this.policy = policy;
        this.registry = registry;
        this.deploys = deploys;
        this.desired = desired;
        this.scales = scales;
        this.routes = routes;
        this.secrets = secrets;
        this.volumes = volumes;
        this.feasibility = feasibility;
        this.regions = regions;
        this.groups = groups;
        this.tasks = tasks;
    }

    DeployPlan plan(Env env, Release release, Set<String> only) {
        return plan(env, release, only, Mode.DEPLOY);
    }

    DeployPlan plan(Env env, Release release, Set<String> only, boolean rollback) {
        return plan(env, release, only, rollback ? Mode.ROLLBACK : Mode.DEPLOY);
    }

    private DeployPlan plan(Env env, Release release, Set<String> only, Mode mode) {
        if (release.row().envId() instanceof String owner && !owner.equals(env.id())) {
            throw new ProblemException(Problem.of(
                            ErrorCode.INVALID_ARGUMENT,
                            "release v" + release.number() + " belongs to a preview, and has its hostname and limits")
                    .withHint("vt deploy"));
        }
        registry.requireImages(release);
        return plan(
                mode == Mode.ROLLBACK ? deploys.namedAsForRelease(release.id(), env) : env,
                release.id(),
                "v" + release.number(),
                release.images(),
                release.manifest(),
                only,
                mode);
    }

    /** @throws ProblemException if the manifest requests something that the cluster or the tenant cannot have */
    DeployPlan plan(
            Env env,
            @Nullable String releaseId,
            String label,
            ReleaseImages images,
            Manifest manifest,
            Set<String> only) {
        return plan(env, releaseId, label, images, manifest, only, Mode.DEPLOY);
    }

    private DeployPlan plan(
            Env env,
            @Nullable String releaseId,
            String label,
            ReleaseImages images,
            Manifest manifest,
            Set<String> only,
            Mode mode) {
        EffectiveManifest effective = manifest.effective(env.name());
        checkProcesses(effective, only);
        checkSupported(effective);
        boolean rollback = mode == Mode.ROLLBACK;
        boolean selective = mode != Mode.REPLACE && desired.restartsSelectively();
        DeployPlan plan = DeployPlanner.plan(
                new DeployPlanner.Target(releaseId, label, images, manifest, effective),
                present(env),
                only,
                rollback,
                selective);
        Map<String, Integer> replicas = replicas(env, effective, plan);
        List<ProcessSpec> running = plan.sets().stream()
                .filter(name -> replicas.getOrDefault(name, 0) > 0)
                .flatMap(name -> effective.process(name).stream())
                .toList();
        feasibility.require(running, images);
        // After a volume has moved, a rollback follows it.
        if (!rollback) {
            regions.requireVolumesInPlace(env.id(), running);
        }
        boolean expectsBackups = plan.volumes().stream()
                .anyMatch(action -> action instanceof VolumeAction.Create created && created.backupEnabled());
        return plan.withWarnings(regions.warnings(env.id(), running))
                .withWarnings(expectsBackups ? volumes.backupWarning().stream().toList() : List.of())
                .withWarnings(ReleaseCommands.warnings(effective, plan))
                .withWarnings(deploys.renameWarnings(env, manifest));
    }

    DeployHistory history(Env env) {
        return new DeployHistory(
                env.name(), deploys.succeeded(env.id()), policy.limitedDeploys().apply(env.id()));
    }

    private DeployPlanner.Present present(Env env) {
        Map<String, RunSettings> settings = new TreeMap<>();
        Set<String> failing = new TreeSet<>();
        for (GroupStatus group : groups.ofEnv(env.id())) {
            String process = group.key().processType();
            groups.runSettings(group.key()).ifPresent(found -> settings.put(process, found));
            if (group.failing()) {
                failing.add(process);
            }
        }
        return new DeployPlanner.Present(
                env.id(),
                desired.of(env.id()),
                desired.processes(env),
                scales.of(env.id()),
                routes.managed(env.id()),
                volumes.present(env.id()),
                settings,
                failing);
    }

    boolean needsApproval(Env env) {
        return policy.needsApproval(env);
    }

    private static void checkProcesses(EffectiveManifest effective, Set<String> only) {
        if (only.equals(Set.of(SharedVolumes.SERVER))) {
            throw new ProblemException(Problem.of(
                    ErrorCode.INVALID_ARGUMENT,
                    SharedVolumes.SERVER + " is deployed with the processes that mount its volumes"));
        }
        Set<String> unknown = new TreeSet<>(only);
        unknown.removeAll(effective.processes().keySet());
        if (!unknown.isEmpty()) {
            throw new ProblemException(Problem.of(
                            ErrorCode.UNKNOWN_PROCESS_TYPE,
                            "the release has no process type " + String.join(", ", unknown))
                    .withDetails(Map.of(
                            "process_types", List.copyOf(effective.processes().keySet()))));
        }
    }

    private static void checkSupported(EffectiveManifest effective) {
        for (ProcessSpec process : effective.processes().values()) {
            List<String> terms = new ArrayList<>(process.placement().require());
            process.placement().prefer().forEach(preference -> terms.add(preference.term()));
            for (String term : terms) {
                String key = term.replaceFirst("^!", "").replaceFirst("!?=.*$", "");
                if (!TENANT_LABELS.contains(key)) {
                    throw new ProblemException(Problem.of(
                                    ErrorCode.LABEL_NOT_ALLOWED,
                                    "process " + process.name() + " may not be placed by label " + key)
                            .withDetails(Map.of("allowed", List.copyOf(new TreeSet<>(TENANT_LABELS)))));
                }
            }
        }
    }

    /** Adds a deploy or rollback to the draft, and returns its id. Empty if it is refused or changes nothing. */
    Optional<String> start(Draft draft, Env env, Release release, Request request) {
        DeployPlan plan = plan(env, release, request.only(), request.mode());
        // No policy may delay the return to what has run here.
        boolean exempt = request.origin() == Origin.SERVER
                || (request.kind().equals("rollback") && history(env).covers(release, plan));
        if (!exempt) {
            policy.requireAllowed(Objects.requireNonNull(env.row().orgId()), release.images());
        }
        boolean needsApproval = !exempt && request.origin() == Origin.USER && policy.needsApproval(env);
        Optional<Deploy> newest = deploys.newest(env.id());
        DeployDecider.Facts facts = new DeployDecider.Facts(
                env.name(),
                gate(env),
                env.guarded(),
                // The approver is an admin, so what needs one is no reason to refuse the request.
                request.admin() || needsApproval,
                newest.map(deploy -> deploy.status() == DeployStatus.FAILED || deploy.gated())
                        .orElse(false));
        String id = draft.newId("dep");
        draft.target(env.key(), env.row().resourceVersion()).id("env", env.id()).id("release", release.id());
        DeployGate gate = ReleaseCommands.isPlanned(plan)
                ? new DeployGate(draft.newId("task"), !request.only().isEmpty(), DeployGate.removals(plan))
                : null;
        Optional<Deploy> waiting = newest.filter(Deploy::gated);
        if (gate != null
                && waiting.filter(same -> same.planHash().equals(plan.hash())).isPresent()) {
            // A repeated request joins the deploy that already runs this command.
            draft.id("deploy", waiting.get().id()).resource(waiting.get().id());
            return waiting.map(Deploy::id);
        }
        boolean started = draft.decided(
                DeployDecider.decide(
                        new DeployState.Absent(),
                        new DeployCommand.Start(
                                request.kind(),
                                release.id(),
                                plan,
                                request.planHash(),
                                request.allowDestructive(),
                                gate),
                        facts),
                event -> DeployEvent.CODEC
                        .encode(Deploy.key(id), env.owner(), event)
                        .correlatedWith(id));
        if (!started) {
            newest.ifPresent(deploy -> draft.id("deploy", deploy.id()).resource(deploy.id()));
            return Optional.empty();
        }
        Optional<Problem> missing = ReferencedSecrets.missing(
                env,
                desired.effective(env, release, plan.effectiveHash()),
                plan.sets(),
                gate != null,
                secrets.keys(env.id()));
        if (missing.isPresent()) {
            draft.refuse(missing.get());
            return Optional.empty();
        }
        if (needsApproval) {
            draft.refuse(DeployPolicy.approvalRequired(env, release));
            return Optional.empty();
        }
        draft.expect(Deploy.key(id), 0)
                .require(new Precondition.Alive(env.key()), ErrorCode.NOT_FOUND, "the environment is deleted")
                .id("deploy", id)
                .resource(id)
                .started("deploy", id);
        if (!request.orgAdmin()) {
            routes.refuseJoining(draft, env, plan.routes());
        }
        supersedeGated(draft, env, id);
        if (gate == null) {
            apply(draft, env, release, plan, id);
        } else {
            // Dry-run the plan first, so that a deploy that would be refused does not run a migration.
            draft.rehearse(trial -> apply(trial, env, release, plan, id));
            startVolumeServer(draft, env, release, plan, id);
            ReleaseCommand command =
                    desired.effective(env, release, plan.effectiveHash()).releaseCommand();
            tasks.createRelease(draft, gate.taskId(), env, release.id(), id, Objects.requireNonNull(command));
            draft.id("task", gate.taskId());
        }
        plan.changes().stream()
                .filter(change -> !change.op().equals("same"))
                .map(change -> change.kind().equals("release") ? named(change, release) : change)
                .forEach(draft::change);
        return Optional.of(id);
    }

    /** Applies a deploy whose release command has succeeded. It is planned again, because the environment may have changed. */
    void resume(Draft draft, Env env, Release release, Deploy deploy) {
        DeployGate gate = Objects.requireNonNull(deploy.gate());
        DeployPlan plan = plan(
                deploys.namedAsIn(deploy, env), release, gate.partial() ? Set.copyOf(deploy.processTypes()) : Set.of());
        List<String> unconfirmed = new ArrayList<>(DeployGate.removals(plan));
        unconfirmed.removeAll(gate.removals());
        if (!unconfirmed.isEmpty()) {
            draft.refuse(Problem.of(ErrorCode.PLAN_STALE, "it would now remove " + String.join(", ", unconfirmed)));
            return;
        }
        draft.expect(env.key(), env.row().resourceVersion())
                .expect(deploy.key(), deploy.row().resourceVersion());
        apply(draft, env, release, plan, deploy.id());
    }

    /** A release command needs its shared volumes before the rest of the deploy is applied. */
    private void startVolumeServer(Draft draft, Env env, Release release, DeployPlan plan, String id) {
        EffectiveManifest effective = desired.effective(env, release, plan.effectiveHash());
        List<VolumeAction> actions = ReleaseCommands.preparations(effective, plan);
        if (!actions.isEmpty()) {
            draft.append(new DesiredRelease(SharedVolumes.SERVER, release.id(), id, plan.effectiveHash())
                    .event(env.key(), env.owner(), plan.selective()));
            volumes.apply(
                    draft,
                    env,
                    actions,
                    new Volumes.Deployed(effective, release.images(), replicas(env, effective, plan), id));
        }
    }

    private void apply(Draft draft, Env env, Release release, DeployPlan plan, String id) {
        plan.sets()
                .forEach(process -> draft.append(new DesiredRelease(process, release.id(), id, plan.effectiveHash())
                        .event(env.key(), env.owner(), plan.selective())));
        plan.removes()
                .forEach(process -> draft.append(new DesiredRelease(process, null, id, plan.effectiveHash())
                        .event(env.key(), env.owner(), plan.selective())));
        if (!plan.retries().isEmpty()) {
            draft.append(scales.restarted(env, plan.retries(), draft.newId("restart"))
                    .correlatedWith(id));
        }
        if (!plan.clamps().isEmpty()) {
            draft.append(scales.clamped(env, plan.clamps()).correlatedWith(id));
        }
        EffectiveManifest effective = desired.effective(env, release, plan.effectiveHash());
        volumes.apply(
                draft,
                env,
                plan.volumes(),
                new Volumes.Deployed(effective, release.images(), replicas(env, effective, plan), id));
        routes.apply(draft, env, plan.routes(), id);
        supersede(draft, env, plan, id);
    }

    void remove(Draft draft, Env env, String process) {
        draft.expect(env.key(), env.row().resourceVersion());
        desired.of(env.id()).stream()
                .filter(old -> old.processType().equals(process) && old.releaseId() != null)
                .forEach(old -> draft.append(new DesiredRelease(process, null, old.deployId(), old.effectiveHash())
                        .event(env.key(), env.owner(), false)));
        deploys.open(env.id()).stream()
                .filter(old -> old.processTypes().equals(List.of(process)))
                .forEach(old ->
                        deploys.changeStatus(draft, old, DeployStatus.SUPERSEDED, null, "its process was removed"));
    }

    private Map<String, Integer> replicas(Env env, EffectiveManifest effective, DeployPlan plan) {
        Map<String, Integer> stored = new TreeMap<>(scales.of(env.id()));
        stored.putAll(plan.clamps());
        Map<String, Integer> out = new TreeMap<>();
        effective
                .processes()
                .forEach((name, process) -> out.put(
                        name, stored.getOrDefault(name, process.scaling().min())));
        return out;
    }

    private static Change named(Change change, Release release) {
        return new Change(
                change.op(), change.kind(), release.id(), change.name(), change.summary(), change.destructive());
    }

    /**
     * Supersedes the open deploys whose process types the new one fully covers. The others continue for their remaining
     * process types.
     */
    private void supersede(Draft draft, Env env, DeployPlan plan, String id) {
        Set<String> covered = new TreeSet<>(plan.sets());
        covered.addAll(plan.removes());
        deploys.open(env.id()).stream()
                .filter(old -> old.applied() && covered.containsAll(old.processTypes()))
                .forEach(old ->
                        deploys.changeStatus(draft, old, DeployStatus.SUPERSEDED, null, "superseded by deploy " + id));
    }

    /** Supersedes all deploys that are waiting for a release command. A command that has started is not interrupted. */
    private void supersedeGated(Draft draft, Env env, String id) {
        String message = "superseded by deploy " + id;
        deploys.open(env.id()).stream().filter(Deploy::gated).forEach(old -> {
            deploys.changeStatus(draft, old, DeployStatus.SUPERSEDED, null, message);
            tasks.cancelIfPending(draft, Objects.requireNonNull(old.gate()).taskId(), "was " + message);
        });
    }

    private DeployDecider.Gate gate(Env env) {
        return secrets.current(env.id())
                .map(SecretVersion::keys)
                .map(keys -> keys.isEmpty() ? DeployDecider.Gate.CONFIRMED_NONE : DeployDecider.Gate.OPEN)
                .orElse(DeployDecider.Gate.CLOSED);
    }
}
