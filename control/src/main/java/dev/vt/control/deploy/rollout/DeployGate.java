package dev.vt.control.deploy.rollout;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.control.framework.resource.Change;
import java.util.List;

/**
 * The release command that a deploy waits for, and what it needs to apply its plan afterwards.
 *
 * @param partial whether the deploy was limited to its process types, and so leaves routes and other processes alone
 * @param removals the destructive changes that the user confirmed, each as {@code kind name}
 */
@JsonNaming(SnakeCaseStrategy.class)
public record DeployGate(String taskId, boolean partial, List<String> removals) {
    public DeployGate {
        removals = List.copyOf(removals);
    }

    static List<String> removals(DeployPlan plan) {
        return plan.changes().stream()
                .filter(Change::destructive)
                .map(change -> change.kind() + " " + change.name())
                .toList();
    }
}
