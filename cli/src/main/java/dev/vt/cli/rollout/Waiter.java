package dev.vt.cli.rollout;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Progress;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Waits until a resource converges or fails, or a timeout expires. It rereads the state after each event of the
 * environment, or polls, and shows what changed. Ctrl-C stops the waiting, not the operation.
 */
public final class Waiter {
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_READ_TIMEOUT = Duration.ofSeconds(15);

    /**
     * One observation of the watched resource.
     *
     * @param outcome null while it is in progress
     * @param reasons the reasons for its state, as far as known
     * @param lines progress text, keyed by subject
     * @param data the same information for JSON output
     */
    public record Observation(
            @Nullable Outcome outcome, List<String> reasons, Map<String, String> lines, Map<String, Object> data) {}

    /** Reads the state of the watched resource. */
    @FunctionalInterface
    public interface Watched {
        Observation observe();
    }

    /**
     * The result of waiting.
     *
     * @param reasons those of the last observation
     */
    public record Result(Outcome outcome, List<String> reasons) {}

    private final Session session;
    private final Watched watched;
    private final Progress progress;
    private final Instant deadline;
    private boolean hasEvents;
    private long cursor;
    private long seen;
    private List<String> reasons = List.of();

    private Waiter(
            Session session,
            FollowOptions options,
            Instant deadline,
            Watched watched,
            boolean hasEvents,
            long afterEvent) {
        this.session = session;
        this.watched = watched;
        this.progress = new Progress(session, options.progress);
        this.deadline = deadline;
        this.hasEvents = hasEvents;
        this.cursor = afterEvent;
    }

    /**
     * Waits for a resource of the target environment, using its event stream.
     *
     * @param afterEvent the event after which the stream starts; 0 to start just before the first observation
     */
    static Result follow(Session session, FollowOptions options, Instant deadline, long afterEvent, Watched watched) {
        session.target().env(); // The response updates lastEventId().
        long cursor = afterEvent > 0 ? afterEvent : session.api().lastEventId();
        return new Waiter(session, options, deadline, watched, true, cursor).untilOutcome();
    }

    /** Waits by polling, for resources that the environment's event stream does not cover. */
    public static Result poll(Session session, FollowOptions options, Watched watched) {
        Instant deadline = session.shell().clock().instant().plus(options.limit());
        return new Waiter(session, options, deadline, watched, false, 0).untilOutcome();
    }

    private Result untilOutcome() {
        Optional<Outcome> outcome = observe();
        while (outcome.isEmpty()) {
            outcome = hasEvents ? listen() : pauseAndObserve();
        }
        return new Result(outcome.get(), reasons);
    }

    /** Observes the resource once. Returns empty if it is still in progress and time remains. */
    private Optional<Outcome> observe() {
        // The observation includes all events seen so far, but not necessarily those reported by its own last response.
        seen = session.api().lastEventId();
        try {
            Observation observation = watched.observe();
            progress.show(observation.lines(), observation.data());
            reasons = observation.reasons();
            if (observation.outcome() != null) {
                return Optional.of(observation.outcome());
            }
        } catch (CliException e) {
            if (session.shell().interrupts().raised()) {
                return Optional.of(Outcome.INTERRUPTED);
            }
            if (!e.error().retryable()) {
                throw e;
            }
        }
        if (session.shell().interrupts().raised()) {
            return Optional.of(Outcome.INTERRUPTED);
        }
        return left().isPositive() ? Optional.empty() : Optional.of(Outcome.TIMEOUT);
    }

    private Duration left() {
        return Duration.between(session.shell().clock().instant(), deadline);
    }

    /**
     * Observes again after each event that is newer than the last observation. After a lost stream it pauses and
     * continues.
     */
    private Optional<Outcome> listen() {
        String path = ApiClient.path(
                session.target().orgPath() + "/events/stream",
                "env_id",
                session.target().env().str("id"),
                "after_event_id",
                cursor > 0 ? Long.toString(cursor) : "");
        Outcome[] found = new Outcome[1];
        Duration readTimeout = left().compareTo(MAX_READ_TIMEOUT) < 0 ? left() : MAX_READ_TIMEOUT;
        try {
            session.api().stream(path, "following events", readTimeout.plusMillis(1), line -> {
                long event = line.number("event_id");
                cursor = Math.max(cursor, event);
                if (event > seen || "head".equals(line.str("type")) || !left().isPositive()) {
                    observe().ifPresent(outcome -> found[0] = outcome);
                }
                return found[0] == null;
            });
        } catch (IOException lost) {
            // Pause and observe below; the next stream resumes from the cursor.
        } catch (CliException refused) {
            if (refused.error().code().equals("insufficient_scope")) {
                // A token that is bound to an app, as in CI, can read the resource but not the org's events.
                hasEvents = false;
            } else if (!refused.error().retryable()) {
                throw refused;
            }
        }
        return found[0] == null ? pauseAndObserve() : Optional.of(found[0]);
    }

    private Optional<Outcome> pauseAndObserve() {
        return session.pause(left().compareTo(PAUSE) < 0 ? left() : PAUSE)
                ? observe()
                : Optional.of(Outcome.INTERRUPTED);
    }
}
