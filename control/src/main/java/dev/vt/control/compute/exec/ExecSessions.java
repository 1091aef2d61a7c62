package dev.vt.control.compute.exec;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/** Stores and redeems grants, and queries and ends sessions. Thread-safe. */
final class ExecSessions implements ExecSessionWriter.Writer {
    static final String GRANT_PREFIX = "vt_xg_";
    static final Duration GRANT_LIFE = Duration.ofSeconds(60);

    private static final String GRANT = "exec_grant";
    /** The side record that holds the request for resuming a session. It is deleted when the session ends. */
    private static final String RESUME = "exec_resume";

    private final StateReader state;
    private final SystemMutations mutations;
    private final KeyWrapper keys;
    private final Clock clock;

    ExecSessions(StateReader state, SystemMutations mutations, KeyWrapper keys, Clock clock) {
        this.state = state;
        this.mutations = mutations;
        this.keys = keys;
        this.clock = clock;
    }

    Optional<ExecSession> find(String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM exec_sessions WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> ExecSession.of(row))
                .findOne());
    }

    Optional<ExecSession> find(String orgId, String id) {
        return find(id).filter(session -> orgId.equals(session.row().orgId()));
    }

    /**
     * Counts open sessions.
     *
     * @param forward true to count port forwards, false to count commands
     */
    long open(String column, String value, boolean forward) {
        return state.read(handle -> handle.createQuery("SELECT count(*) FROM exec_sessions WHERE " + column
                        + " = :value AND ports IS " + (forward ? "NOT NULL" : "NULL")
                        + " AND (status = 'connected' OR status = 'granted' AND expires_at > :now)")
                .bind("value", value)
                .bind("now", clock.instant().toString())
                .mapTo(Long.class)
                .one());
    }

    long grantedSince(String orgId, Instant since) {
        return state.read(handle -> handle.createQuery(
                        "SELECT count(*) FROM exec_sessions WHERE org_id = :org AND created_at > :since")
                .bind("org", orgId)
                .bind("since", since.atOffset(java.time.ZoneOffset.UTC))
                .mapTo(Long.class)
                .one());
    }

    /** Stores the token's hash, and the full request under the master key, until the grant is redeemed or expires. */
    void storeGrant(Draft draft, String execId, String token, ExecRequest request) {
        byte[] plain = Json.bytes(request);
        byte[] sealed = keys.wrap(plain, context(execId));
        Arrays.fill(plain, (byte) 0);
        Instant expiresAt = draft.now().plus(GRANT_LIFE);
        draft.side(new SideOperation.Put(
                GRANT,
                execId,
                Json.bytes(Json.object()
                        .put("token_sha256", TokenSecrets.hash(token))
                        .put("master_key_id", keys.primaryKeyId())
                        .put("expires_at", expiresAt.toString())
                        .put("request", Base64.getEncoder().encodeToString(sealed))),
                expiresAt));
        if (request.resumeGraceS() > 0 && !request.resumed()) {
            draft.side(new SideOperation.Put(
                    RESUME,
                    execId,
                    Json.bytes(request.resume()),
                    expiresAt.plusSeconds(request.maxDurationS()).plusSeconds(request.resumeGraceS())));
        }
    }

    /** Returns the request for resuming a session; empty if the session is not resumable. */
    Optional<ExecRequest> resumable(String execId) {
        return state.side(RESUME, execId).map(record -> Json.read(record.content(), ExecRequest.class));
    }

    private static byte[] context(String execId) {
        return ("vt-exec-v1:" + execId).getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Redeems a grant. Exactly one caller in the cluster gets the request. Succeeds only on the leader.
     *
     * @param serverId the server that will relay the session
     */
    @Override
    public ExecConnection redeem(String execId, String tokenSha256, String sourceNet, String serverId) {
        Optional<SideRecord> record = state.side(GRANT, execId);
        Optional<ExecSession> session = find(execId);
        if (record.isEmpty() || session.isEmpty()) {
            return new ExecConnection.Refused();
        }
        JsonNode grant = Json.parse(record.get().content());
        byte[] wanted = grant.path("token_sha256").asText().getBytes(StandardCharsets.US_ASCII);
        if (!MessageDigest.isEqual(wanted, tokenSha256.getBytes(StandardCharsets.US_ASCII))) {
            return new ExecConnection.Refused();
        }
        ExecRequest request = open(execId, grant);
        SystemMutations.Outcome outcome = mutations.asSystem("exec", draft -> {
            ExecSession fresh = find(execId).orElseThrow();
            draft.expect(ExecSession.key(execId), fresh.row().resourceVersion());
            ExecCommand command = request.resumed()
                    ? new ExecCommand.Resume(
                            sourceNet,
                            serverId,
                            Instant.parse(grant.path("expires_at").asText()),
                            clock.instant())
                    : new ExecCommand.Connect(sourceNet, serverId, clock.instant());
            draft.decided(
                    ExecDecider.decide(fresh.state(), command),
                    event -> ExecSession.encode(execId, fresh.owner(), event));
            draft.side(new SideOperation.Delete(GRANT, execId));
        });
        if (outcome instanceof SystemMutations.Outcome.Refused(Problem problem)
                && problem.code() != ErrorCode.TOKEN_INVALID) {
            return new ExecConnection.Unavailable(problem.code().code());
        }
        return outcome instanceof SystemMutations.Outcome.Applied
                ? new ExecConnection.Granted(request)
                : new ExecConnection.Refused();
    }

    private ExecRequest open(String execId, JsonNode grant) {
        byte[] plain = keys.unwrap(
                grant.path("master_key_id").asText(),
                Base64.getDecoder().decode(grant.path("request").asText()),
                context(execId));
        try {
            return Json.read(plain, ExecRequest.class);
        } finally {
            Arrays.fill(plain, (byte) 0);
        }
    }

    /**
     * Ends a session unless it has already ended. Succeeds only on the leader.
     *
     * @return false if the end was not stored
     */
    @Override
    public boolean end(String execId, ExecEnd end) {
        SystemMutations.Outcome outcome = mutations.run(Actor.system("exec"), draft -> {
            Optional<ExecSession> found = find(execId);
            if (found.isEmpty()) {
                return;
            }
            ExecSession session = found.get();
            draft.expect(ExecSession.key(execId), session.row().resourceVersion());
            draft.decided(
                    ExecDecider.decide(session.state(), new ExecCommand.End(end)),
                    event -> ExecSession.encode(execId, session.owner(), event));
            if (state.side(RESUME, execId).isPresent()) {
                draft.side(new SideOperation.Delete(RESUME, execId));
            }
        });
        return !(outcome instanceof SystemMutations.Outcome.Refused);
    }
}
