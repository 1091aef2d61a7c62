package dev.vt.control.compute.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.InstanceStatus;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds the instances whose agent refuses a part of its plan, from the conditions in its heartbeats. Thread-safe. */
public record AgentRefusals(StateReader state, Heartbeats heartbeats) {
    /** Named after the condition. The agent's own detail is not shown, because it can concern other orgs. */
    enum Refusal {
        SPEC_CHANGED("the instance runs with other settings than the servers have for it, until it is replaced"),
        SPEC_INVALID("the node's agent does not support the instance's settings; an operator must upgrade the node"),
        PLAN_REFUSED("the node's agent refuses its plan, so it starts no instance"),
        PLAN_HELD_MASS_STOP(
                "the node's agent holds back a plan that omits most of its instances, so it starts no instance");

        final String detail;

        Refusal(String detail) {
            this.detail = detail;
        }

        String code() {
            return name().toLowerCase(Locale.ROOT);
        }

        private boolean affects(Instance instance, JsonNode conditions) {
            return switch (this) {
                case SPEC_CHANGED, SPEC_INVALID ->
                    conditions.path(code()).asText().contains(instance.id());
                case PLAN_REFUSED, PLAN_HELD_MASS_STOP ->
                    conditions.has(code()) && instance.status() == InstanceStatus.ALLOCATED;
            };
        }

        private String fix(Instance instance) {
            return this == SPEC_CHANGED && instance.desired() == DesiredState.RUNNING
                    ? "vt instances restart " + instance.id()
                    : "as an operator: vt nodes describe " + instance.nodeId();
        }
    }

    public OverviewSource overview() {
        return OverviewSource.problems("refused instances", Access.org("envs:read"), this::problems);
    }

    /** Empty for an instance that has stopped or failed, which has a reason of its own. */
    Optional<Refusal> of(Instance instance) {
        if (instance.status() == InstanceStatus.STOPPED || instance.status() == InstanceStatus.FAILED) {
            return Optional.empty();
        }
        JsonNode conditions = conditions(instance.nodeId());
        return Arrays.stream(Refusal.values())
                .filter(refusal -> refusal.affects(instance, conditions))
                .findFirst();
    }

    private JsonNode conditions(String nodeId) {
        return heartbeats
                .last(nodeId)
                .map(last -> last.observed().path("conditions"))
                .orElse(MissingNode.getInstance());
    }

    private List<ActiveProblem> problems() {
        List<String> nodes = heartbeats.responsiveNodes().stream()
                .filter(node ->
                        Arrays.stream(Refusal.values()).map(Refusal::code).anyMatch(conditions(node)::has))
                .toList();
        if (nodes.isEmpty()) {
            return List.of();
        }
        List<Instance> instances = state.read(handle -> handle.createQuery("SELECT * FROM " + Instance.FROM
                        + " WHERE node_id = ANY(:nodes) AND status <> 'stopped' ORDER BY id")
                .bindArray("nodes", String.class, nodes)
                .map((row, context) -> Instance.of(row))
                .list());
        return instances.stream()
                .flatMap(instance -> of(instance).map(refusal -> problem(instance, refusal)).stream())
                .toList();
    }

    private static ActiveProblem problem(Instance instance, Refusal refusal) {
        return ActiveProblem.warning(
                "instance_refused",
                Subject.env(instance.owner()),
                "a node refuses the plan for instance " + instance.id() + " of " + instance.processType(),
                refusal.detail,
                refusal.fix(instance));
    }
}
