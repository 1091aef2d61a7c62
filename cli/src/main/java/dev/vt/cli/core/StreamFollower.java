package dev.vt.cli.core;

import dev.vt.cli.error.AccessLoss;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.kernel.ErrorCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Follows an API stream until Ctrl-C or until stdout is closed, resuming from its cursor after a lost connection. Fails
 * if the caller loses access.
 */
public final class StreamFollower {
    private static final Duration MAX_PAUSE = Duration.ofSeconds(8);

    private StreamFollower() {}

    /**
     * @param cursorName the query parameter that takes a cursor
     * @param onlyFirst query parameters that apply only to the first connection
     */
    public static int run(
            Session session,
            String path,
            List<String> query,
            String cursorName,
            List<String> onlyFirst,
            String activity,
            Consumer<Doc> lines) {
        String cursor = "";
        Duration pause = Duration.ofMillis(500);
        while (true) {
            Connection connection = new Connection(session, lines);
            try {
                session.api().stream(path(path, query, cursorName, cursor, onlyFirst), activity, connection::accept);
            } catch (IOException lost) {
                if (!ended(session)) {
                    session.err().println("-- connection lost, reconnecting");
                }
            } catch (CliException e) {
                if (!ended(session) && !e.error().retryable()) {
                    throw e;
                }
            }
            // An expired access token may be renewable: the next request either renews it or is refused.
            Optional<AccessLoss> loss =
                    AccessLoss.of(connection.endReason).filter(found -> found.code() != ErrorCode.TOKEN_EXPIRED);
            if (loss.isPresent()) {
                throw new CliException(loss.get().error("the stream").during(activity));
            }
            cursor = connection.cursor.isEmpty() ? cursor : connection.cursor;
            pause = connection.any ? Duration.ofMillis(500) : shorter(pause.multipliedBy(2), MAX_PAUSE);
            if (ended(session) || !session.pause(pause)) {
                return 0;
            }
        }
    }

    private static boolean ended(Session session) {
        return session.shell().interrupts().raised() || session.out().checkError();
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private static String path(
            String path, List<String> query, String cursorName, String cursor, List<String> onlyFirst) {
        List<String> parameters = new ArrayList<>();
        for (int i = 0; i < query.size(); i += 2) {
            if (cursor.isEmpty() || !onlyFirst.contains(query.get(i))) {
                parameters.addAll(query.subList(i, i + 2));
            }
        }
        if (!cursor.isEmpty()) {
            parameters.addAll(List.of(cursorName, cursor));
        }
        return ApiClient.path(path, parameters.toArray(String[]::new));
    }

    /** Tracks the cursor and the end reason of one connection. */
    private static final class Connection {
        private final Session session;
        private final Consumer<Doc> lines;
        private String cursor = "";
        private String endReason = "";
        private boolean any;

        Connection(Session session, Consumer<Doc> lines) {
            this.session = session;
            this.lines = lines;
        }

        boolean accept(Doc line) {
            any = true;
            if (!line.str("cursor").isEmpty()) {
                cursor = line.str("cursor");
            }
            if (line.str("type").equals("end")) {
                endReason = line.str("reason");
            }
            lines.accept(line);
            return !session.out().checkError();
        }
    }
}
