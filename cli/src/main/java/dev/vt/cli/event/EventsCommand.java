package dev.vt.cli.event;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.StreamFollower;
import dev.vt.cli.core.Times;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt events query} and {@code vt events tail}: print the events of an environment, an org or the cluster. */
@Command(description = "Print events")
@SuppressWarnings("NullAway.Init")
final class EventsCommand extends VtCommand {
    private static final int DEFAULT_LIMIT = 100;

    private final boolean tail;
    private final boolean cluster;

    @Option(
            names = "--type",
            paramLabel = "PREFIX",
            description = "Only event types with this prefix, for example instance.")
    private @Nullable String type;

    @Option(names = "--resource", paramLabel = "ID", description = "Only events of this resource, for example a deploy")
    private @Nullable String resource;

    @Option(names = "--after", paramLabel = "EVENT", description = "Only events after this event ID")
    private @Nullable Long after;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Only events since this RFC 3339 time, or a duration ago such as 10m")
    private @Nullable String since;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description =
                    "Maximum number of events (default: 100); for tail, the number of earlier events to show first")
    private @Nullable Integer limit;

    /** @param tail follow new events until Ctrl-C */
    EventsCommand(boolean tail) {
        this(tail, false);
    }

    /** @param cluster read the events of the whole cluster, which requires an operator */
    EventsCommand(boolean tail, boolean cluster) {
        this.tail = tail;
        this.cluster = cluster;
    }

    @Override
    protected int run(Session session) {
        List<String> query = new ArrayList<>(session.target().filterQuery());
        if (!cluster && globals.env == null && session.target().hasEnv()) {
            query.addAll(List.of("env_id", session.target().env().str("id")));
        }
        if (type != null) {
            query.addAll(List.of("type", type));
        }
        if (resource != null) {
            query.addAll(EventPages.ofAggregate(resource));
        }
        String base = (cluster ? "/v1/cluster" : session.target().orgPath()) + "/events";
        return tail ? follow(session, base, query) : list(session, base, query);
    }

    private int list(Session session, String base, List<String> query) {
        List<Doc> items =
                EventPages.read(session, base, query, after, limit == null ? DEFAULT_LIMIT : limit, from(session));
        session.printList(
                "event", items, () -> items.forEach(event -> session.out().println(EventLine.of(event))));
        return 0;
    }

    private String from(Session session) {
        return Objects.requireNonNullElse(Times.absolute(session, since), "");
    }

    /** Returns the event after which a stream starts; null for the end of the log. */
    private @Nullable Long start(Session session, String base, List<String> query) {
        if (since == null && limit == null) {
            return after;
        }
        long earliest = after == null ? 0 : after;
        List<Doc> earlier = limit == null
                ? EventPages.read(session, base, query, earliest, 1, from(session))
                : EventPages.read(session, base, query, null, limit, from(session));
        return earlier.isEmpty()
                ? null
                : Math.max(earliest, earlier.getFirst().as(Event.class).eventId() - 1);
    }

    private record Event(long eventId) {}

    private int follow(Session session, String base, List<String> query) {
        Long start = start(session, base, query);
        if (start != null) {
            query.addAll(List.of("after_event_id", Long.toString(start)));
        }
        return StreamFollower.run(
                session,
                base + "/stream",
                query,
                "after_event_id",
                List.of("after_event_id"),
                "following events",
                line -> {
                    if ("event".equals(line.str("type"))) {
                        session.out().println(session.globals().isJson() ? JsonWriter.line(line) : EventLine.of(line));
                    }
                });
    }
}
