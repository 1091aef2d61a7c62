package dev.vt.control.server.browsercli;

import dev.vt.control.framework.http.AccessWatch;
import dev.vt.control.framework.http.ClusterRole;
import dev.vt.control.iam.auth.TokenAuthenticator;
import dev.vt.eventlog.Actor;
import dev.vt.kernel.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The sessions on this server, their limits, and what they need from the server. Thread-safe. */
final class CliSessions {
    /** Each session is a JVM with a heap of up to 128 MiB. */
    private static final int MAX_SESSIONS = 8;

    private static final int MAX_SESSIONS_PER_USER = 3;
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);
    private static final CliEnd SHUTTING_DOWN = CliEnd.of("server_stopping", "The server is shutting down.");

    private final OwnApi api;
    private final Path dataDir;
    private final TokenAuthenticator authenticator;
    private final ClusterRole role;
    private final Set<CliSession> open = new HashSet<>();
    private boolean closed;

    CliSessions(OwnApi api, Path dataDir, TokenAuthenticator authenticator, ClusterRole role) {
        this.api = api;
        this.dataDir = dataDir;
        this.authenticator = authenticator;
        this.role = role;
    }

    OwnApi api() {
        return api;
    }

    /** Registers the session, or returns why it is refused. */
    synchronized Optional<CliEnd> admit(CliSession session) {
        long own = open.stream()
                .filter(other -> other.userId().equals(session.userId()))
                .count();
        if (closed) {
            return Optional.of(SHUTTING_DOWN);
        } else if (own >= MAX_SESSIONS_PER_USER) {
            return Optional.of(CliEnd.of("busy", "You have " + own + " CLI sessions open. Close one and reconnect."));
        } else if (open.size() >= MAX_SESSIONS) {
            return Optional.of(CliEnd.of("busy", "This server has too many CLI sessions open. Try again later."));
        }
        open.add(session);
        return Optional.empty();
    }

    synchronized void release(CliSession session) {
        open.remove(session);
    }

    /** See {@link Sandbox#start} for the calling thread. */
    Sandbox startSandbox() throws IOException {
        return Sandbox.start(SandboxCommand.ofThisProcess(dataDir), api.address());
    }

    /** Returns the CA certificates for the API; empty for plain HTTP. */
    String caPem() throws IOException {
        return api.usesTls() ? Files.readString(dataDir.resolve("ca.pem")) : "";
    }

    /** Reports when the token expires or is revoked, the user signs out, or the user is disabled. */
    AccessWatch watch(CliToken token, Consumer<ErrorCode> onLoss) throws InterruptedException {
        // The leader has just created the token, and a follower may not have applied it yet.
        if (!role.confirm(CATCH_UP_TIMEOUT)) {
            onLoss.accept(ErrorCode.STALE_SERVER);
        }
        Actor user = new Actor("user", token.userId());
        return AccessWatch.start(
                role,
                () -> List.of(token.id(), token.consoleTokenId())
                        .forEach(id -> authenticator.holder(user, id, Set.of())),
                onLoss);
    }

    /** Ends all sessions, and waits briefly for their tokens to be revoked. */
    void close() {
        List<CliSession> sessions;
        synchronized (this) {
            closed = true;
            sessions = List.copyOf(open);
        }
        sessions.forEach(session -> session.end(SHUTTING_DOWN));
        Instant deadline = Instant.now().plus(SHUTDOWN_TIMEOUT);
        try {
            for (CliSession session : sessions) {
                session.awaitEnd(Duration.between(Instant.now(), deadline));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
