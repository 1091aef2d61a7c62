package dev.vt.control.compute.exec;

import dev.vt.control.compute.exec.ExecServers.Leader;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the state changes of the sessions that this server relays: locally on the leader, otherwise through the
 * leader. While there is no leader, it waits for a bounded time. Thread-safe.
 */
final class ExecSessionWriter {
    /** The writes that the leader performs locally. */
    interface Writer {
        ExecConnection redeem(String execId, String tokenSha256, String sourceNet, String serverId);

        /** Returns false if the end was not stored. */
        boolean end(String execId, ExecEnd end);
    }

    private static final Logger log = LoggerFactory.getLogger(ExecSessionWriter.class);
    static final Duration LEADER_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    private final Writer sessions;
    private final ExecServers servers;
    private final String self;
    private final Duration within;

    /**
     * @param self this server's id
     * @param within how long to wait for a leader
     */
    ExecSessionWriter(Writer sessions, ExecServers servers, String self, Duration within) {
        this.within = within;
        this.sessions = sessions;
        this.servers = servers;
        this.self = self;
    }

    /** Redeems the single-use grant of a client that connected to this server. */
    ExecConnection connect(String execId, String token, String sourceNet) {
        String hash = TokenSecrets.hash(token);
        long deadline = System.nanoTime() + within.toNanos();
        boolean lost = false;
        do {
            try {
                ExecConnection answer = attempt(execId, hash, sourceNet);
                if (answer instanceof ExecConnection.Granted || answer instanceof ExecConnection.Refused && !lost) {
                    return answer;
                }
                if (answer instanceof ExecConnection.Refused) {
                    break;
                }
            } catch (IOException e) {
                log.info("lost the leader while redeeming an exec grant exec={}", execId, e);
                lost = true;
            }
        } while (pauseBeforeRetry(deadline));
        return new ExecConnection.Unavailable((lost ? ErrorCode.COMMIT_UNKNOWN : ErrorCode.NO_LEADER).code());
    }

    private ExecConnection attempt(String execId, String hash, String sourceNet) throws IOException {
        Optional<Leader> leader = servers.leader();
        if (servers.leads()) {
            return sessions.redeem(execId, hash, sourceNet, self);
        }
        return leader.isPresent()
                ? ask(leader.get(), execId, hash, sourceNet)
                : new ExecConnection.Unavailable(ErrorCode.NO_LEADER.code());
    }

    private static ExecConnection ask(Leader leader, String execId, String hash, String sourceNet) throws IOException {
        byte[] plain = leader.connect(execId, hash, sourceNet).orElse(null);
        if (plain == null) {
            return new ExecConnection.Refused();
        }
        try {
            return new ExecConnection.Granted(Json.read(plain, ExecRequest.class));
        } finally {
            Arrays.fill(plain, (byte) 0);
        }
    }

    /**
     * Ends a session that this server relayed. If that cannot be stored in time, {@link ExecReaper} ends the session
     * later.
     */
    void end(String execId, ExecEnd end) {
        long deadline = System.nanoTime() + within.toNanos();
        do {
            Optional<Leader> leader = servers.leader();
            if (servers.leads()) {
                if (sessions.end(execId, end)) {
                    return;
                }
            } else if (leader.isPresent()) {
                try {
                    leader.get().end(execId, end);
                    return;
                } catch (IOException e) {
                    log.info("lost the leader while ending an exec session exec={}", execId, e);
                }
            }
        } while (pauseBeforeRetry(deadline));
        log.warn("could not store the end of an exec session exec={} reason={}", execId, end.reason());
    }

    /** Pauses before a retry. Returns false if the deadline has passed or the thread is interrupted. */
    private static boolean pauseBeforeRetry(long deadline) {
        LockSupport.parkNanos(RETRY_DELAY.toNanos());
        return System.nanoTime() < deadline && !Thread.currentThread().isInterrupted();
    }
}
