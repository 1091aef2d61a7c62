package dev.vt.control.compute.usage;

import dev.vt.control.apps.env.Envs;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.json.RecordJson;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The HTTP endpoints that return the usage history of an environment's instances, of a node and of a VM. */
final class UsageHandlers {
    record Response(long stepSeconds, List<Series> series) {}

    record Series(String id, String name, Kind kind, List<UsagePoint> points) {}

    enum Kind {
        INSTANCE,
        NODE,
        VM
    }

    private record Member(String id, String processType, String nodeId) {
        /** Returns a label such as {@code web.ka792g}. The start of an id is a timestamp, so its end is used. */
        String name() {
            return processType + "." + id.substring(id.length() - 6);
        }
    }

    private static final Map<String, UsageWindow> WINDOWS = Arrays.stream(UsageWindow.values())
            .collect(Collectors.toUnmodifiableMap(window -> window.parameter, window -> window));

    private final UsageHistory history;
    private final Envs envs;
    private final Instances instances;
    private final Nodes nodes;
    private final Vms vms;
    private final Clock clock;

    UsageHandlers(UsageHistory history, Envs envs, Instances instances, Nodes nodes, Vms vms, Clock clock) {
        this.history = history;
        this.envs = envs;
        this.instances = instances;
        this.nodes = nodes;
        this.vms = vms;
        this.clock = clock;
    }

    List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get(
                                "usage_history.env",
                                "/v1/orgs/{org_id}/envs/{env_id}/metrics",
                                Access.org("envs:read"),
                                this::ofEnv)
                        .withParameters(Set.of("window")),
                Endpoint.get(
                                "usage_history.node",
                                "/v1/nodes/{node_id}/metrics",
                                Access.operator("cluster:read"),
                                this::ofNode)
                        .withParameters(Set.of("window")),
                Endpoint.get("usage_history.vm", "/v1/vms/{vm_id}/metrics", Access.operator("vms:read"), this::ofVm)
                        .withParameters(Set.of("window")));
    }

    private Reply ofEnv(Call call) {
        UsageWindow window = window(call);
        String envId = call.pathParameter("env_id");
        envs.require(call.org(), envId);
        Instant now = clock.instant();
        List<Series> series = members(call.org().orgId(), envId)
                .map(member -> new Series(
                        member.id(),
                        member.name(),
                        Kind.INSTANCE,
                        history.points(new SeriesKey(member.nodeId(), member.id()), window, now)))
                .filter(each -> !each.points().stream().allMatch(UsagePoint::isEmpty))
                .toList();
        return Reply.ok(RecordJson.write(new Response(window.stepSeconds, series)));
    }

    /** Returns all running instances of the environment, and its most recent stopped ones. */
    private Stream<Member> members(String orgId, String envId) {
        return Stream.concat(
                        instances.live(envId).stream()
                                .map(live -> new Member(live.id(), live.processType(), live.nodeId())),
                        instances.inEnv(orgId, envId).stream()
                                .map(recent -> new Member(recent.instanceId(), recent.processType(), recent.nodeId())))
                .distinct()
                .sorted(Comparator.comparing(Member::processType).thenComparing(Member::id));
    }

    private Reply ofNode(Call call) {
        UsageWindow window = window(call);
        Node node = nodes.find(call.pathParameter("node_id")).orElseThrow(Refusals::notFound);
        List<UsagePoint> points = history.points(new SeriesKey(node.id(), null), window, clock.instant());
        return Reply.ok(RecordJson.write(
                new Response(window.stepSeconds, List.of(new Series(node.id(), node.name(), Kind.NODE, points)))));
    }

    private Reply ofVm(Call call) {
        UsageWindow window = window(call);
        Vm vm = vms.find(call.pathParameter("vm_id"))
                .filter(found -> !found.definition().isTemplate())
                .orElseThrow(Refusals::notFound);
        List<UsagePoint> points = history.points(SeriesKey.ofVm(vm.id()), window, clock.instant());
        return Reply.ok(RecordJson.write(
                new Response(window.stepSeconds, List.of(new Series(vm.id(), vm.name(), Kind.VM, points)))));
    }

    private static UsageWindow window(Call call) {
        String given = call.parameter("window").orElse(UsageWindow.HOUR.parameter);
        new Checks().oneOf("window", given, WINDOWS.keySet()).done();
        return Objects.requireNonNull(WINDOWS.get(given));
    }
}
