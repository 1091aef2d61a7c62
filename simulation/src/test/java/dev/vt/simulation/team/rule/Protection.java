package dev.vt.simulation.team.rule;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.eventlog.StoredEvent;
import dev.vt.simulation.team.api.Actor;
import dev.vt.simulation.team.api.AppSpec;
import dev.vt.simulation.team.api.Reply;
import dev.vt.simulation.team.api.Team;
import dev.vt.simulation.team.api.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A protected environment changes only with permission. It judges a request by the events that it appended, so that it
 * also covers an operation that reaches an environment indirectly.
 */
public final class Protection {
    /** What a developer may cause in a protected environment. */
    private static final Pattern UNRESTRICTED = Pattern.compile(
            "(deploy|deploy_approval|instance|backup|certificate|backup_policy)\\..*"
                    + "|(route|volume|attachment|snapshot|task)\\.created|route\\.updated|task\\.(finished|stop_requested)|env\\.(desired_release_set|scale_set|restart_requested)");

    /** What any request but one about the database may cause in its environment. */
    private static final Pattern MAINTENANCE = Pattern.compile(
            "(instance|exec_session|snapshot|backup|backup_policy|volume_move|grant|token|network_policy|task|restore)\\..*|volume\\.(undeleted|created)|env\\.(restart_requested|scale_set|egress_set|log_redaction_set|updated)");

    private final Team team;
    private final Set<String> guarded = new HashSet<>();
    private final Set<String> managed = new HashSet<>();
    private final Map<String, Actor> requesters = new HashMap<>();
    /** {@code ENV/PROCESS/RELEASE} of everything that was ever deployed. */
    private final Set<String> deployed = new HashSet<>();

    private boolean approvalRequired;

    public Protection(Team team) {
        this.team = team;
    }

    public void check(Actor actor, Map<String, ?> body, Reply reply) {
        if (!reply.accepted() || reply.body().is("receipt/status", "unchanged")) {
            return;
        }
        for (StoredEvent event : team.newEvents()) {
            if (reply.body().is("receipt/request_id", event.requestId())
                    && !isAllowed(actor, reply.operation(), event)) {
                throw violation(actor + " caused " + event.type() + " " + event.payload() + " in "
                        + event.owner().envId() + " by " + reply);
            }
            follow(event);
        }
        switch (reply.operation()) {
            case "org_policy.set" -> approvalRequired = body.equals(Team.policy(true));
            case "deploy_approvals.create" ->
                requesters.putIfAbsent(reply.id(), actor == Actor.CI ? Actor.ADMIN : actor);
            case "deploy_approvals.approve" -> {
                if (actor == requesters.get(reply.id()) || !isAdmin(actor)) {
                    throw violation(actor + " is no second admin: " + reply);
                }
            }
            default -> {}
        }
    }

    private boolean isAllowed(Actor actor, String operation, StoredEvent event) {
        String envId = event.owner().envId();
        if (event.type().matches("audit\\..*|token\\..*")) {
            return true;
        }
        if (actor == Actor.READONLY) {
            return false;
        }
        if (managed.contains(envId)) {
            return operation.startsWith("databases.")
                    || operation.equals("projects.delete_cascade")
                    || (MAINTENANCE.matcher(event.type()).matches()
                            && (isAdmin(actor)
                                    || !event.type()
                                            .matches("(volume|restore|network_policy|exec_session|task)\\..*")));
        }
        if (!guarded.contains(envId)) {
            return true;
        }
        if (approvalRequired && event.type().equals("deploy.created") && !operation.startsWith("deploy_approvals.")) {
            return operation.equals("rollbacks.create")
                    && processes(event).stream()
                            .allMatch(process -> deployed.contains(process) || !declares(event, process));
        }
        JsonNode payload = event.payload();
        return isAdmin(actor)
                || switch (event.type()) {
                    case "env.updated" ->
                        !payload.has("name") && payload.path("protected").asBoolean(true);
                    case "env.log_redaction_set" -> payload.required("on").asBoolean();
                    default -> UNRESTRICTED.matcher(event.type()).matches();
                };
    }

    private void follow(StoredEvent event) {

        switch (event.type()) {
            case "env.created", "env.updated" -> {
                String id = event.aggregate().id();
                if (event.payload().path("protected").asBoolean(guarded.contains(id))) {
                    guarded.add(id);
                } else {
                    guarded.remove(id);
                }
                if (event.payload().path("name").asText().equals("db")) {
                    managed.add(id);
                }
            }
            case "deploy.created" -> deployed.addAll(processes(event));
            default -> {}
        }
    }

    /** A deploy also names the processes that it removes. */
    private boolean declares(StoredEvent deploy, String process) {
        AppSpec spec = team.releases.get(deploy.payload().required("release_id").asText());
        return spec != null && spec.manifest("").contains("[processes." + process.split("/")[1] + "]");
    }

    private static List<String> processes(StoredEvent deploy) {
        return deploy.payload()
                .required("process_types")
                .valueStream()
                .map(process -> deploy.owner().envId() + "/" + process.asText() + "/"
                        + deploy.payload().required("release_id").asText())
                .toList();
    }

    private static boolean isAdmin(Actor actor) {
        return actor == Actor.OWNER || actor == Actor.ADMIN;
    }

    private static Violation violation(String detail) {
        return new Violation("a protected environment changes only with permission", detail);
    }
}
