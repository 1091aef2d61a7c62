package dev.vt.simulation.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Checks that all servers have the same events and hashes, and equal views that match a replay. Pure. */
public final class LogCheck {
    /**
     * An event's id and hash.
     *
     * @param hash chained, so equal hashes imply equal earlier events
     */
    public record Event(long id, String hash) {}

    /**
     * The final state of one server.
     *
     * @param differences between its views and a replay of its log
     * @param digests the digests of its views, by table
     */
    public record ServerLog(int server, List<Event> events, List<String> differences, Map<String, String> digests) {
        public ServerLog {
            events = List.copyOf(events);
            differences = List.copyOf(differences);
            digests = Map.copyOf(digests);
        }
    }

    private LogCheck() {}

    public static List<Violation> check(List<ServerLog> logs) {
        List<Violation> out = new ArrayList<>();
        ServerLog first = logs.getFirst();
        dense(first, out);
        for (ServerLog log : logs) {
            if (!log.differences().isEmpty()) {
                out.add(Violation.of("views differ from replay", "on server " + log.server(), log.differences()));
            }
            if (log.digests().isEmpty()) {
                out.add(Violation.of("nothing compared", "no view of server " + log.server(), List.of()));
            }
        }
        for (ServerLog log : logs.subList(1, logs.size())) {
            sameEvents(first, log, out);
            sameDigests(first, log, out);
        }
        return out;
    }

    private static void dense(ServerLog log, List<Violation> out) {
        for (int i = 0; i < log.events().size(); i++) {
            if (log.events().get(i).id() != i + 1) {
                out.add(Violation.of("gap", "server " + log.server() + " lacks event " + (i + 1), List.of()));
                return;
            }
        }
        if (log.events().isEmpty()) {
            out.add(Violation.of("nothing compared", "no event of server " + log.server(), List.of()));
        }
    }

    private static void sameEvents(ServerLog one, ServerLog other, List<Violation> out) {
        int common = Math.min(one.events().size(), other.events().size());
        for (int i = 0; i < common; i++) {
            if (!one.events().get(i).equals(other.events().get(i))) {
                out.add(Violation.of(
                        "logs differ",
                        between(one, other) + " first here",
                        List.of(one.events().get(i), other.events().get(i))));
                return;
            }
        }
        if (one.events().size() != other.events().size()) {
            out.add(Violation.of(
                    "logs differ",
                    between(one, other) + " in length",
                    List.of(one.events().size(), other.events().size())));
        }
    }

    private static void sameDigests(ServerLog one, ServerLog other, List<Violation> out) {
        TreeSet<String> tables = new TreeSet<>(one.digests().keySet());
        tables.addAll(other.digests().keySet());
        List<String> different = tables.stream()
                .filter(table -> !one.digests()
                        .getOrDefault(table, "absent")
                        .equals(other.digests().getOrDefault(table, "absent")))
                .toList();
        if (!different.isEmpty()) {
            out.add(Violation.of("views differ", between(one, other), different));
        }
    }

    private static String between(ServerLog one, ServerLog other) {
        return "servers " + one.server() + " and " + other.server();
    }
}
