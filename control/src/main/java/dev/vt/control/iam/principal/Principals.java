package dev.vt.control.iam.principal;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.Credentials;
import dev.vt.control.iam.session.Passwords;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Looks up service principals and stores the hashes of their secrets. Thread-safe. */
public final class Principals {
    /**
     * The hash of one client secret.
     *
     * @param until when it expires (RFC 3339); null for the current secret
     */
    @JsonNaming(SnakeCaseStrategy.class)
    record Secret(
            String credentialId, String hash, @Nullable String until) {}

    @JsonNaming(SnakeCaseStrategy.class)
    private record Client(String kind, String principalId, List<Secret> secrets) {}

    private final StateReader state;

    public Principals(StateReader state) {
        this.state = state;
    }

    public List<Principal> inOrg(String orgId) {
        return state.read(handle -> handle.select(
                        "SELECT * FROM service_principals WHERE org_id = ? AND deleted_at IS NULL", orgId)
                .map((row, _) -> Principal.of(row))
                .list());
    }

    /** Also finds a deleted principal. */
    Optional<Principal> find(OrgScope org, String id) {
        return state.read(
                handle -> handle.createQuery("SELECT * FROM service_principals WHERE org_id = :org AND id = :id")
                        .bind("org", org.orgId())
                        .bind("id", id)
                        .map((row, context) -> Principal.of(row))
                        .findOne());
    }

    Optional<Principal> byClientId(String clientId) {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM service_principals WHERE client_id = :client AND deleted_at IS NULL")
                .bind("client", clientId)
                .map((row, context) -> Principal.of(row))
                .findOne());
    }

    /** Returns whether the secret is currently valid for the client. An unknown client takes the same time. */
    boolean authenticate(Passwords passwords, String clientId, String secret, Instant now) {
        List<Secret> working = client(clientId).stream()
                .flatMap(found -> found.secrets().stream())
                .filter(kept -> kept.until() == null || now.isBefore(Instant.parse(kept.until())))
                .toList();
        if (working.isEmpty()) {
            return passwords.matchesHash(secret, Optional.empty());
        }
        return working.stream().anyMatch(kept -> passwords.matchesHash(secret, Optional.of(kept.hash())));
    }

    private Optional<Client> client(String clientId) {
        return state.side(Credentials.KIND, record(clientId)).map(found -> Json.read(found.content(), Client.class));
    }

    /**
     * Stores a new secret.
     *
     * @param overlapUntil when the previous secret expires, or null for immediately
     */
    void storeSecret(
            Draft draft,
            String principalId,
            String clientId,
            String credentialId,
            String hash,
            @Nullable Instant overlapUntil) {
        Optional<SideRecord> old = state.side(Credentials.KIND, record(clientId));
        List<Secret> secrets = new ArrayList<>();
        secrets.add(new Secret(credentialId, hash, null));
        if (overlapUntil != null) {
            client(clientId).stream()
                    .flatMap(found -> found.secrets().stream())
                    .filter(kept -> kept.until() == null)
                    .forEach(
                            kept -> secrets.add(new Secret(kept.credentialId(), kept.hash(), overlapUntil.toString())));
        }
        draft.require(new Precondition.Side(
                        Credentials.KIND,
                        record(clientId),
                        old.map(SideRecord::version).orElse(0)))
                .side(new SideOperation.Put(
                        Credentials.KIND,
                        record(clientId),
                        Json.bytes(new Client("client", principalId, secrets)),
                        null));
    }

    static void deleteSecrets(Draft draft, String clientId) {
        draft.side(new SideOperation.Delete(Credentials.KIND, record(clientId)));
    }

    static NewEvent encode(String orgId, String id, PrincipalEvent event) {
        return PrincipalEvent.CODEC.encode(Principal.key(id), Owner.org(orgId), event);
    }

    private static String record(String clientId) {
        return "client:" + clientId;
    }
}
