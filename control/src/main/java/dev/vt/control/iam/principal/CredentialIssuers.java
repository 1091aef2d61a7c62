package dev.vt.control.iam.principal;

import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds who could act as a service principal, because they created it, rotated its secret or added a trust rule. Thread-safe. */
public record CredentialIssuers(StateReader state) {
    /** How long a replaced credential, or a token from it, can still be in use. */
    private static final Duration AFTERLIFE = PrincipalDecider.MAX_OVERLAP.plus(TokenMint.LIFE);

    /** An event and its actor. */
    private record Act(String actorId, long eventId, Instant time) {}

    /**
     * Returns the issuers of the credentials with which an actor could have written an event. If an issuer is a service principal, its own
     * issuers are included. Empty for a user.
     */
    public Set<String> of(String actorId, long eventId, Instant time) {
        Set<Act> found = new HashSet<>();
        Deque<Act> open = new ArrayDeque<>(List.of(new Act(actorId, eventId, time)));
        while (!open.isEmpty()) {
            for (Act issue : issuesBefore(open.pop())) {
                if (found.add(issue)) {
                    open.push(issue);
                }
            }
        }
        return found.stream().map(Act::actorId).collect(Collectors.toSet());
    }

    private List<Act> issuesBefore(Act act) {
        return state.read(handle -> handle.createQuery("""
                SELECT * FROM (
                    SELECT actor_id, event_id, occurred_at, lead(occurred_at) OVER (ORDER BY event_id) AS ended_at
                    FROM log.events WHERE aggregate_id = :principal
                        AND event_type IN ('service_principal.created', 'service_principal.secret_rotated')
                    UNION ALL
                    SELECT e.actor_id, e.event_id, e.occurred_at, r.deleted_at
                    FROM trust_rules r JOIN log.events e ON e.aggregate_id = r.id AND e.event_type = 'trust_rule.created'
                    WHERE r.principal_id = :principal) AS credentials
                WHERE event_id < :event AND (ended_at IS NULL OR ended_at > :since)""")
                .bind("principal", act.actorId())
                .bind("event", act.eventId())
                .bind("since", act.time().minus(AFTERLIFE).atOffset(ZoneOffset.UTC))
                .map((row, _) -> new Act(
                        row.getString("actor_id"), row.getLong("event_id"), AggregateRow.instant(row, "occurred_at")))
                .list());
    }
}
