package dev.vt.control.network.hostname;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.network.route.Route;
import dev.vt.control.network.route.Routes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Verifies pending routes by looking up their TXT challenges. The interval between lookups of a name is a quarter of
 * its route's age, at least 10 s and at most an hour, so a prompt record is seen quickly and an abandoned name costs
 * little. Each run looks up at most {@link #MAX_LOOKUPS} names, the least recently checked first. A route that is still
 * pending after {@link #PROOF_TIMEOUT} is deleted, so that it cannot block the name's real owner.
 */
final class HostnameProver implements Reconciler {
    static final int MAX_LOOKUPS = 20;
    static final Duration PROOF_TIMEOUT = Duration.ofDays(7);
    private static final int MAX_PENDING = 10_000;
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(10);
    private static final Duration MAX_INTERVAL = Duration.ofHours(1);

    private record Name(String envId, String hostname) {}

    private final Routes routes;
    private final Envs envs;
    private final TxtRecords dns;
    private final SystemMutations system;
    private final Clock clock;
    /** The time of the last lookup of each pending name. A new leader starts empty. */
    private final Map<Name, Instant> asked = new HashMap<>();

    HostnameProver(Routes routes, Envs envs, TxtRecords dns, SystemMutations system, Clock clock) {
        this.routes = routes;
        this.envs = envs;
        this.dns = dns;
        this.system = system;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "hostname-proof";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(5);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals("route.created");
    }

    @Override
    public ReconcileReport reconcile() {
        Map<Name, List<Route>> pending = new LinkedHashMap<>();
        Instant now = clock.instant();
        List<String> problems = new ArrayList<>();
        int changed = 0;
        for (Route route : routes.pending(MAX_PENDING)) {
            if (now.isAfter(route.row().createdAt().plus(PROOF_TIMEOUT))) {
                changed += givenUp(route, problems);
                continue;
            }
            Name name = new Name(
                    Objects.requireNonNull(route.row().envId()),
                    Objects.requireNonNull(route.definition().hostname()));
            pending.computeIfAbsent(name, key -> new ArrayList<>()).add(route);
        }
        asked.keySet().retainAll(pending.keySet());
        List<Name> due = pending.entrySet().stream()
                .filter(each -> isDue(each.getKey(), each.getValue().getFirst(), now))
                .map(Map.Entry::getKey)
                .sorted((a, b) -> lastAsked(a).compareTo(lastAsked(b)))
                .limit(MAX_LOOKUPS)
                .toList();
        for (Name name : due) {
            asked.put(name, now);
            try {
                List<String> texts = dns.of(Route.challengeName(name.hostname()));
                for (Route route : pending.getOrDefault(name, List.of())) {
                    if (texts.contains(Objects.requireNonNull(route.challenge()))) {
                        changed += verified(route, problems);
                    }
                }
            } catch (DnsLookupException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return new ReconcileReport(due.size(), changed, problems);
    }

    private Instant lastAsked(Name name) {
        return asked.getOrDefault(name, Instant.MIN);
    }

    private boolean isDue(Name name, Route oldest, Instant now) {
        Instant last = asked.get(name);
        if (last == null) {
            return true;
        }
        Duration interval = Duration.between(oldest.row().createdAt(), now).dividedBy(4);
        if (interval.compareTo(MIN_INTERVAL) < 0) {
            interval = MIN_INTERVAL;
        } else if (interval.compareTo(MAX_INTERVAL) > 0) {
            interval = MAX_INTERVAL;
        }
        return !now.isBefore(last.plus(interval));
    }

    private int givenUp(Route route, List<String> problems) {
        OrgScope org = new OrgScope(Objects.requireNonNull(route.row().orgId()));
        Env env = envs.find(org, Objects.requireNonNull(route.row().envId())).orElseThrow();
        return appended(route, problems, draft -> routes.deleteUnverified(draft, env, route.id()));
    }

    private int verified(Route route, List<String> problems) {
        return appended(route, problems, draft -> routes.verify(draft, route.id()));
    }

    private int appended(Route route, List<String> problems, Consumer<Draft> change) {
        return switch (system.asSystem("hostname-proof", change)) {
            case SystemMutations.Outcome.Applied applied -> 1;
            case SystemMutations.Outcome.Unchanged unchanged -> 0;
            case SystemMutations.Outcome.Refused(var problem) -> {
                problems.add(route.id() + ": " + problem.code().code());
                yield 0;
            }
        };
    }
}
