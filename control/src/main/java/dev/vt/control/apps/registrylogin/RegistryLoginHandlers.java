package dev.vt.control.apps.registrylogin;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Precondition;
import dev.vt.images.RegistryHost;
import dev.vt.images.client.RegistryTrust;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The HTTP endpoints of registry logins. */
final class RegistryLoginHandlers {
    private static final String PATH = "/v1/orgs/{org_id}/registry-logins";
    private static final String SET = "registry_logins.set";
    private static final String DELETE = "registry_logins.delete";
    private static final int MAX_LOGINS = 100;

    private final Mutations mutations;
    private final StateReader state;
    private final LoginVault vault;
    private final RegistryLoginFeature.Verifier verifier;

    RegistryLoginHandlers(
            Mutations mutations, StateReader state, LoginVault vault, RegistryLoginFeature.Verifier verifier) {
        this.mutations = mutations;
        this.state = state;
        this.vault = vault;
        this.verifier = verifier;
    }

    List<Endpoint> endpoints() {
        Access write = Access.org("secrets:write");
        return List.of(
                Endpoint.list("registry_logins.list", PATH, Access.org("secrets:read-metadata"), Set.of(), this::list),
                // No idempotency key: the request is safe to repeat, and a key would store a hash of the body with its
                // password.
                Endpoint.post(SET, PATH, write, this::set).withoutKey().audited(),
                Endpoint.delete(DELETE, PATH + "/{registry_login_id}", write, this::delete)
                        .audited());
    }

    private Reply list(Call call) {
        return state.read(handle -> ListQuery.of("registry_logins")
                .in(call.org())
                .live()
                .page(call, handle, (row, context) -> json(RegistryLogin.of(row))));
    }

    /** A login without {@code ca_pem} retains the stored CA, so that a new password does not drop it. */
    private Reply set(Call call) {
        LoginRequest request = call.body(LoginRequest.class);
        request.check();
        String orgId = call.org().orgId();
        RegistryHost host = request.registry();
        LoginSecret given = request.secret();
        LoginSecret secret = request.caPem() != null
                ? given
                : new LoginSecret(
                        given.username(),
                        given.password(),
                        vault.open(orgId, host).map(LoginSecret::caPem).orElse(""));
        verifier.verify(host, secret);
        return mutations.run(
                call,
                draft -> store(draft, call, host, secret),
                id -> find(orgId, id).map(this::json));
    }

    private void store(Draft draft, Call call, RegistryHost host, LoginSecret secret) {
        String orgId = call.org().orgId();
        List<RegistryLogin> logins = live(orgId);
        Optional<RegistryLogin> known =
                logins.stream().filter(login -> login.host().equals(host)).findFirst();
        String id = known.map(login -> login.row().id()).orElseGet(() -> draft.newId("rlog"));
        draft.id(RegistryLogin.KIND, id).resource(id);
        if (known.isPresent()) {
            draft.target(known.get().key(), known.get().row().resourceVersion());
            if (vault.open(orgId, host).equals(Optional.of(secret))) {
                return;
            }
            draft.append(known.get().updated())
                    .change(Change.update(RegistryLogin.KIND, id, host.toString(), "replaced"));
        } else if (logins.size() >= MAX_LOGINS) {
            draft.refuse(
                    Problem.of(ErrorCode.INVALID_STATE, "an org can have at most " + MAX_LOGINS + " registry logins")
                            .withHint("vt registries logout HOST"));
            return;
        } else {
            draft.expect(RegistryLogin.key(id), 0)
                    .require(
                            new Precondition.Alive(new AggregateKey("org", orgId)),
                            ErrorCode.NOT_FOUND,
                            "the org is deleted")
                    .race(new Precondition.Claim("registry_login:" + orgId, host.toString(), RegistryLogin.key(id)))
                    .append(RegistryLogin.created(id, orgId, host))
                    .created()
                    .change(Change.create(RegistryLogin.KIND, id, host.toString()));
        }
        vault.put(draft, orgId, host, secret);
        Audit.allowed(draft, call, SET, id);
    }

    private Reply delete(Call call) {
        return mutations.run(
                call,
                draft -> {
                    String id = call.pathParameter("registry_login_id");
                    RegistryLogin login = find(call.org().orgId(), id).orElseThrow(Refusals::notFound);
                    draft.target(login.key(), login.row().resourceVersion()).id(RegistryLogin.KIND, id);
                    if (!login.row().deleted()) {
                        LoginVault.delete(draft, login);
                        draft.change(Change.delete(
                                RegistryLogin.KIND, id, login.host().toString()));
                        Audit.allowed(draft, call, DELETE, id);
                    }
                },
                id -> Optional.empty());
    }

    private List<RegistryLogin> live(String orgId) {
        return state.read(
                handle -> handle.createQuery("SELECT * FROM registry_logins WHERE org_id = :org AND deleted_at IS NULL")
                        .bind("org", orgId)
                        .map((row, context) -> RegistryLogin.of(row))
                        .list());
    }

    /** Finds a deleted login too. */
    private Optional<RegistryLogin> find(String orgId, String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM registry_logins WHERE org_id = :org AND id = :id")
                .bind("org", orgId)
                .bind("id", id)
                .map((row, context) -> RegistryLogin.of(row))
                .findOne());
    }

    private ObjectNode json(RegistryLogin login) {
        Optional<LoginSecret> secret = vault.open(login.orgId(), login.host());
        ObjectNode out = login.row()
                .json()
                .put("host", login.host().toString())
                .put(
                        "username",
                        secret.map(LoginSecret::username)
                                .filter(name -> !name.isEmpty())
                                .orElse(null));
        ArrayNode subjects = out.putArray("ca_subjects");
        secret.map(LoginSecret::caPem).filter(pem -> !pem.isEmpty()).stream()
                .flatMap(pem -> RegistryTrust.certificates(pem).stream())
                .forEach(ca -> subjects.add(ca.getSubjectX500Principal().getName()));
        return out;
    }
}
