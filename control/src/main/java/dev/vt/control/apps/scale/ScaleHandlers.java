package dev.vt.control.apps.scale;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.desired.DesiredProcess;
import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.iam.quota.Dimension;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.kernel.Json;
import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.ProcessSpec.Scaling;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints of scales and restarts. */
final class ScaleHandlers {
    /** The requested scale of one process type. */
    record ProcessScale(
            @Nullable String processType, @Nullable Integer desired) {}

    record ScaleBody(@Nullable List<ProcessScale> scales) {}

    /** The request body of a restart. Null or empty means all process types. */
    record RestartBody(@Nullable List<String> processTypes) {}

    private static final String SCALE = "/v1/orgs/{org_id}/envs/{env_id}/scale";
    private static final String RESTARTS = "/v1/orgs/{org_id}/envs/{env_id}/restarts";

    private final Mutations mutations;
    private final Envs envs;
    private final DesiredReleases desired;
    private final Scales scales;
    private final ProcessLoad.Source loads;
    private final Function<String, Set<String>> processesWithVolumes;

    ScaleHandlers(
            Mutations mutations,
            Envs envs,
            DesiredReleases desired,
            Scales scales,
            ProcessLoad.Source loads,
            Function<String, Set<String>> processesWithVolumes) {
        this.mutations = mutations;
        this.envs = envs;
        this.desired = desired;
        this.scales = scales;
        this.loads = loads;
        this.processesWithVolumes = processesWithVolumes;
    }

    List<Endpoint> endpoints() {
        Access write = Access.org("deploys:write");
        return List.of(
                Endpoint.get("scale.get", SCALE, Access.org("envs:read"), this::get),
                Endpoint.patch("scale.set", SCALE, write, this::set),
                Endpoint.post("restarts.create", RESTARTS, write, this::restart));
    }

    private Reply get(Call call) {
        return Reply.resource(json(call.org(), env(call).id()));
    }

    private Reply set(Call call) {
        ScaleBody body = call.body(ScaleBody.class);
        SortedMap<String, Integer> wanted = checked(body);
        return mutations.run(
                call,
                draft -> {
                    Env env = env(call);
                    if (attempt(draft, env, new ScaleCommand.Scale(wanted))) {
                        SortedMap<String, Integer> stored = scales.of(env.id());
                        SortedMap<String, Scaling> limits = limits(env);
                        wanted.forEach((process, replicas) -> {
                            Scaling limit = limits.get(process);
                            int before = stored.getOrDefault(process, limit == null ? 0 : limit.min());
                            if (before > 0 && replicas == 0) {
                                Protection.requireAdmin(call, env, "scaling " + process + " to zero");
                            }
                            if (before != replicas) {
                                draft.change(Change.update("scale", env.id(), process, before + " -> " + replicas));
                            }
                        });
                        requireQuota(draft, env, wanted, stored);
                    }
                },
                id -> Optional.of(json(call.org(), id)));
    }

    /** Checks the increase against the org's quota. The scheduler checks again for each instance. */
    private void requireQuota(
            Draft draft, Env env, SortedMap<String, Integer> wanted, SortedMap<String, Integer> stored) {
        long instances = 0;
        long memory = 0;
        long cpu = 0;
        for (Map.Entry<String, DesiredProcess> process : desired.processes(env).entrySet()) {
            ProcessSpec spec = process.getValue().spec();
            int before = stored.getOrDefault(process.getKey(), spec.scaling().min());
            long more = Math.max(0, wanted.getOrDefault(process.getKey(), before) - before);
            instances += more;
            memory += more * spec.resources().memoryBytes();
            cpu += more * spec.resources().cpuMillis();
        }
        if (instances > 0) {
            draft.require(Quotas.more(
                    Objects.requireNonNull(env.row().orgId()),
                    Map.of(
                            Dimension.MAX_INSTANCES, instances,
                            Dimension.MAX_TOTAL_MEMORY_BYTES, memory,
                            Dimension.MAX_TOTAL_CPU_MILLIS, cpu)));
        }
    }

    private static SortedMap<String, Integer> checked(ScaleBody body) {
        Checks checks = new Checks().required("/scales", body.scales());
        List<ProcessScale> given = Objects.requireNonNullElse(body.scales(), List.of());
        checks.that(body.scales() == null || !given.isEmpty(), "/scales", "must name at least one process type");
        SortedMap<String, Integer> wanted = new TreeMap<>();
        for (int i = 0; i < given.size(); i++) {
            ProcessScale scale = given.get(i);
            String path = "/scales/" + i;
            checks.shortName(path + "/process_type", scale.processType())
                    .between(
                            path + "/desired",
                            scale.desired() == null ? null : scale.desired().longValue(),
                            0,
                            1000);
            if (scale.processType() != null && scale.desired() != null) {
                checks.that(
                        wanted.put(scale.processType(), scale.desired()) == null,
                        path + "/process_type",
                        "is given twice");
            }
        }
        checks.done();
        return wanted;
    }

    private Reply restart(Call call) {
        List<String> processes = call.bodyBytes().length == 0
                ? List.of()
                : Objects.requireNonNullElse(call.body(RestartBody.class).processTypes(), List.of());
        return mutations.run(
                call,
                draft -> {
                    Env env = env(call);
                    if (attempt(draft, env, new ScaleCommand.Restart(processes))) {
                        List<String> named = processes.isEmpty()
                                ? ScaleDecider.restartedByDefault(desired.processTypes(env.id()))
                                : processes;
                        named.stream()
                                .distinct()
                                .sorted()
                                .forEach(process ->
                                        draft.change(Change.update("process", env.id(), process, "restarts")));
                        draft.started("env", env.id());
                    }
                },
                id -> Optional.of(json(call.org(), id)));
    }

    private boolean attempt(Draft draft, Env env, ScaleCommand command) {
        draft.target(env.key(), env.row().resourceVersion()).id("env", env.id()).resource(env.id());
        return draft.decided(
                ScaleDecider.decide(
                        command,
                        new ScaleDecider.Facts(
                                limits(env),
                                scales.of(env.id()),
                                draft.newId("restart"),
                                processesWithVolumes.apply(env.id()),
                                scheduled(env))),
                event -> ScaleEvent.CODEC.encode(env.key(), env.owner(), event));
    }

    private SortedMap<String, Scaling> limits(Env env) {
        SortedMap<String, Scaling> limits = new TreeMap<>();
        desired.processes(env)
                .forEach((name, process) -> limits.put(name, process.spec().scaling()));
        return limits;
    }

    private Set<String> scheduled(Env env) {
        return desired.processes(env).values().stream()
                .map(DesiredProcess::spec)
                .filter(spec -> spec.schedule() != null)
                .map(ProcessSpec::name)
                .collect(Collectors.toSet());
    }

    private Env env(Call call) {
        return envs.require(call.org(), call.pathParameter("env_id"));
    }

    /** Returns the stored scale, the limits and the effective scale of each deployed process type. */
    private ObjectNode json(OrgScope org, String envId) {
        Env env = envs.require(org, envId);
        SortedMap<String, Integer> stored = scales.of(env.id());
        ObjectNode out = Json.object()
                .put("env_id", env.id())
                .put("org_id", org.orgId())
                .put("resource_version", env.row().resourceVersion());
        ArrayNode processes = out.putArray("processes");
        desired.processes(env).forEach((name, process) -> {
            ProcessSpec spec = process.spec();
            int wanted = spec.schedule() != null
                    ? 0
                    : stored.getOrDefault(name, spec.scaling().min());
            ObjectNode item = processes
                    .addObject()
                    .put("process_type", name)
                    .put("desired", stored.get(name))
                    .put("wanted", wanted)
                    .put("min", spec.scaling().min())
                    .put("max", spec.scaling().max());
            if (spec.scaling().autoscales()) {
                item.set(
                        "autoscale",
                        RecordJson.write(
                                AutoscaleStatus.of(spec, wanted, loads.of(envId, spec), scales.changes(envId, name))));
            }
        });
        return out;
    }
}
