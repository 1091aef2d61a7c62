package dev.vt.simulation.team.action;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.HttpMethod;
import dev.vt.simulation.team.api.Kind;
import dev.vt.simulation.team.lab.Installation;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Every read whose path names only resources that the team has. Reads are checked for internal errors. */
final class Reads {
    /** Streams do not end, the others are large or concern what the lab lacks. */
    private static final Pattern OMITTED = Pattern.compile(
            ".*\\.(stream|export)|tasks\\.output|metrics\\.get|cluster\\.doctor|(service|site|sso|job|edge|disk_|auth\\.sso).*");

    private Reads() {}

    static List<Action> all() {
        Set<String> known = Stream.concat(
                        Stream.of("{org_id}"), Stream.of(Kind.values()).map(kind -> "{" + kind.parameter + "}"))
                .collect(Collectors.toSet());
        return Installation.ENDPOINTS.stream()
                .filter(endpoint -> endpoint.method() == HttpMethod.GET
                        && !OMITTED.matcher(endpoint.operation()).matches())
                .filter(endpoint -> endpoint.path().segments().stream()
                        .allMatch(segment -> !segment.startsWith("{") || known.contains(segment)))
                .map(Reads::action)
                .toList();
    }

    private static Action action(Endpoint endpoint) {
        Action.Who who = endpoint.path().segments().contains("{org_id}") ? Action.Who.ANYONE : Action.Who.OPERATOR;
        return who.does(endpoint.path().segments().getLast().startsWith("{") ? 14 : 2, endpoint.operation());
    }
}
