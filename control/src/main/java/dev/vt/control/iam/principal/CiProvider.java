package dev.vt.control.iam.principal;

import dev.vt.kernel.ScopePreset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A CI system, and the names of the claims in its ID tokens. The claim {@code sub} is never used, because its form is configurable. */
enum CiProvider {
    GITHUB("repository_id", "repository_owner_id", "event_name", "run_id"),
    GITLAB("project_id", "namespace_id", "pipeline_source", "pipeline_id");

    private static final Set<String> PULL_REQUEST_EVENTS = Set.of("merge_request_event", "external_pull_request_event");

    private final String repository;
    private final String owner;
    private final String event;
    private final String run;

    CiProvider(String repository, String owner, String event, String run) {
        this.repository = repository;
        this.owner = owner;
        this.event = event;
        this.run = run;
    }

    /** Returns why a rule with these claims would admit too many jobs to a principal with these scopes. */
    Optional<String> weakness(Map<String, String> claims, Set<String> scopes) {
        List<String> ids = Stream.of(repository, owner)
                .filter(claims::containsKey)
                .map(claims::get)
                .toList();
        if (ids.isEmpty() || !ids.stream().allMatch(id -> id.matches("[1-9][0-9]*"))) {
            return Optional.of("the rule needs the claim " + repository + " or " + owner
                    + " with a numeric id, because a name can pass to another account");
        }
        String trigger = claims.get(event);
        if (trigger == null) {
            return Optional.of("the rule needs the claim " + event + ", because outsiders can trigger some events");
        }
        if (ScopePreset.PREVIEWS.scopes().containsAll(scopes)) {
            return Optional.empty();
        }
        String reason = "the service principal can do more than manage previews, so the rule ";
        if (trigger.startsWith("pull_request") || PULL_REQUEST_EVENTS.contains(trigger)) {
            return Optional.of(reason + "cannot admit the event " + trigger);
        }
        return switch (this) {
            case GITHUB ->
                claims.containsKey("ref") || claims.containsKey("environment")
                        ? Optional.empty()
                        : Optional.of(reason + "needs the claim ref or environment");
            // The claim ref has no prefix here, so a tag could have the name of a protected branch.
            case GITLAB ->
                "true".equals(claims.get("ref_protected")) || "true".equals(claims.get("environment_protected"))
                        ? Optional.empty()
                        : Optional.of(reason + "needs the claim ref_protected=true or environment_protected=true");
        };
    }

    /** Identifies a job for the audit log. */
    String describe(Map<String, String> claims) {
        return "repository:" + claims.getOrDefault(repository, "") + " run:" + claims.getOrDefault(run, "") + " commit:"
                + claims.getOrDefault("sha", "");
    }
}
