package dev.vt.control.fleet.carotation;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.metadata.Cluster;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.crypto.ca.Authorities;
import dev.vt.control.crypto.ca.AuthorityStep;
import dev.vt.control.crypto.ca.CertificateAuthority;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.kernel.Decision;
import dev.vt.kernel.Json;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The operator endpoints that show, start and advance a CA rotation. */
final class AuthorityHandlers {
    /** The request body of {@code advance}. */
    record Advance(@Nullable Boolean force) {}

    private static final String PATH = "/v1/cluster/authority";

    private final Mutations mutations;
    private final StateReader state;
    private final Clusters clusters;
    private final AuthorityFollowers followers;
    private final KeyWrapper keys;
    private final Supplier<Duration> life;
    private final Supplier<Duration> overlap;
    private final Clock clock;

    AuthorityHandlers(
            Mutations mutations,
            StateReader state,
            Clusters clusters,
            AuthorityFollowers followers,
            KeyWrapper keys,
            Supplier<Duration> life,
            Supplier<Duration> overlap,
            Clock clock) {
        this.mutations = mutations;
        this.state = state;
        this.clusters = clusters;
        this.followers = followers;
        this.keys = keys;
        this.life = life;
        this.overlap = overlap;
        this.clock = clock;
    }

    List<Endpoint> endpoints() {
        Access admin = Access.operator("cluster:admin");
        return List.of(
                Endpoint.get("cluster.authority.get", PATH, Access.operator("cluster:read"), call -> Reply.ok(json())),
                Endpoint.post("cluster.authority.rotate", PATH + "/rotate", admin, this::rotate)
                        .auditedAs("authority.rotate")
                        .withStepUp(),
                Endpoint.post("cluster.authority.advance", PATH + "/advance", admin, this::advance)
                        .auditedAs("authority.advance")
                        .withStepUp());
    }

    private Reply rotate(Call call) {
        return change(
                call,
                () -> AuthorityDecider.rotate(standing().step()),
                draft -> Authorities.begin(
                        draft,
                        state,
                        Cluster.key(clusters.require().id()),
                        CertificateAuthority.create(life, clock),
                        keys));
    }

    private Reply advance(Call call) {
        boolean force = Boolean.TRUE.equals(call.body(Advance.class).force());
        return change(
                call,
                () -> {
                    Authorities.Status now = standing();
                    return AuthorityDecider.advance(now.step(), followers.awaited(now.fingerprints()), force);
                },
                draft -> Authorities.advance(
                        draft, state, Cluster.key(clusters.require().id())));
    }

    private Reply change(Call call, Supplier<Decision<AuthorityStep>> decision, Consumer<Draft> step) {
        return mutations.run(
                call,
                draft -> {
                    Cluster cluster = clusters.require();
                    draft.id("cluster", cluster.id()).resource(cluster.id());
                    switch (decision.get()) {
                        case Decision.Refused<AuthorityStep>(var problem) -> draft.refuse(problem);
                        case Decision.Accepted<AuthorityStep>(var steps) -> {
                            step.accept(draft);
                            Audit.allowed(draft, call, "authority." + verb(call), cluster.id());
                            draft.change(Change.update(
                                    "cluster",
                                    cluster.id(),
                                    cluster.name(),
                                    "authority: " + steps.getFirst().wire()));
                        }
                    }
                },
                id -> Optional.of(json()));
    }

    private static String verb(Call call) {
        String operation = call.endpoint().operation();
        return operation.substring(operation.lastIndexOf('.') + 1);
    }

    private Authorities.Status standing() {
        return Authorities.status(state).orElseThrow();
    }

    private ObjectNode json() {
        Authorities.Status now = standing();
        List<String> fingerprints = now.fingerprints();
        Instant nextAt = AuthorityDecider.nextAt(now.step(), now.since(), overlap.get());
        ObjectNode out = Json.object()
                .put("step", now.step().wire())
                .put("fingerprint", fingerprints.getFirst())
                .put("other_fingerprint", fingerprints.size() > 1 ? fingerprints.get(1) : null)
                .put(
                        "certificates",
                        now.trusted().stream().map(CertificateAuthority::pem).collect(Collectors.joining()))
                .put("next_step_at", nextAt == null ? null : nextAt.toString());
        ArrayNode awaited = out.putArray("awaited");
        if (now.step() != AuthorityStep.SETTLED) {
            followers.awaited(fingerprints).forEach(member -> awaited.add(Json.toTree(member)));
        }
        return out;
    }
}
