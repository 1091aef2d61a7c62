package dev.vt.simulation.team.rule;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.simulation.team.api.Actor;
import dev.vt.simulation.team.api.Item;
import dev.vt.simulation.team.api.Kind;
import dev.vt.simulation.team.api.Reply;
import dev.vt.simulation.team.api.Team;
import dev.vt.simulation.team.api.Violation;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What vt does automatically voids no request for approval before it expires. */
public record Approvals(Team team) {
    /** Returns the requests that could be approved now, except where a deploy in progress is about to change the plan. */
    public List<Item> waiting() {
        return team.api.list(Kind.ENV).stream()
                .filter(env -> env.flag("protected"))
                .flatMap(env -> team.api.newest(Kind.DEPLOY_APPROVAL, env.id()).stream())
                .filter(approval -> approval.is("status", "pending")
                        && !isDeploying(approval.text("env_id"))
                        && hasCurrentPlan(approval))
                .toList();
    }

    /** @param waiting the result of {@link #waiting} after the team's last request */
    public void check(List<Item> waiting) {
        for (Item before : waiting) {
            Reply now = team.api.call(Actor.OWNER, "deploy_approvals.get", Map.of(), before.id());
            boolean valid = now.body().is("status", "pending") && hasCurrentPlan(before);
            if (!valid && team.installation.now().isBefore(Instant.parse(before.text("request/expires_at")))) {
                throw new Violation(
                        "vt voids nothing that a person waits for", now.body() + ", whose plan is now " + plan(before));
            }
        }
    }

    private boolean isDeploying(String envId) {
        return team.api.newest(Kind.DEPLOY, envId).stream()
                .anyMatch(deploy -> deploy.is("status", "queued", "rolling"));
    }

    private boolean hasCurrentPlan(Item approval) {
        return plan(approval).is("plan_hash", approval.text("request/deploy/plan_hash"));
    }

    private Item plan(Item approval) {
        Map<String, Object> request = new HashMap<>(Map.of("release_id", approval.text("request/deploy/release_id")));
        JsonNode processes = approval.json().at("/request/deploy/process_types");
        if (!processes.isEmpty()) {
            request.put("process_types", processes);
        }
        return team.api
                .call(Actor.OWNER, "plans.create", request, approval.text("env_id"))
                .body();
    }
}
