package dev.vt.control.network.certificate;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.crypto.ca.AuthoritySet;
import dev.vt.control.crypto.ca.CertificateAuthority.Identity;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.network.certificate.CertificateEvent.Source;
import dev.vt.control.network.route.Route;
import dev.vt.control.network.route.RouteDefinition;
import dev.vt.control.network.route.Routes;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.Hostnames;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints of certificates. A certificate is addressed by its hostname and any environment with a route for it.
 * The cluster's wildcard has the same operations under a path of its own. */
final class CertificateHandlers {
    private static final String PATH = "/v1/orgs/{org_id}/envs/{env_id}/certificates";
    private static final String ITEM = PATH + "/{hostname}";
    private static final String WILDCARD = "/v1/wildcard-certificate";
    private static final int MAX_UPLOAD_BYTES = 64 << 10;

    /** The request body of an upload, with both fields in PEM form. */
    record Upload(@Nullable String certificate, @Nullable String privateKey) {
        @Override
        public String toString() {
            return "Upload[redacted]";
        }
    }

    record Response(
            @JsonUnwrapped AggregateRow row, @JsonUnwrapped CertificateStatus status) {}

    record WildcardResponse(
            @Nullable String appDomain, @Nullable Response certificate) {}

    private final Mutations mutations;
    private final StateReader state;
    private final Envs envs;
    private final CertificateVault vault;
    private final Supplier<Issuer.Policy> policies;
    private final Supplier<AuthoritySet> authorities;
    private final Clock clock;
    private final WildcardTarget wildcard;

    CertificateHandlers(
            Mutations mutations,
            StateReader state,
            Envs envs,
            CertificateVault vault,
            Supplier<Issuer.Policy> policies,
            Supplier<AuthoritySet> authorities,
            Clock clock) {
        this.mutations = mutations;
        this.state = state;
        this.envs = envs;
        this.vault = vault;
        this.policies = policies;
        this.authorities = authorities;
        this.clock = clock;
        this.wildcard = new WildcardTarget(state, policies);
    }

    List<Endpoint> endpoints() {
        Access read = Access.org("routes:read");
        Access write = Access.org("routes:write");
        Access admin = Access.operator("cluster:admin");
        return List.of(
                Endpoint.list("certificates.list", PATH, read, Set.of("hostname"), this::list),
                Endpoint.get("certificates.get", ITEM, read, this::get),
                Endpoint.put("certificates.upload", ITEM, write, this::upload)
                        .audited()
                        .withMaxBody(MAX_UPLOAD_BYTES),
                Endpoint.post("certificates.renew", ITEM + "/renew", write, call -> renew(call, false))
                        .audited(),
                Endpoint.post("certificates.manage", ITEM + "/manage", write, call -> renew(call, true))
                        .audited(),
                Endpoint.get("wildcard_certificate.get", WILDCARD, Access.operator("cluster:read"), _ -> getWildcard()),
                Endpoint.put(
                                "wildcard_certificate.upload",
                                WILDCARD,
                                admin,
                                call -> upload(call, draft -> wildcard.orCreated(draft, call, false)))
                        .audited()
                        .withMaxBody(MAX_UPLOAD_BYTES),
                Endpoint.post(
                                "wildcard_certificate.manage",
                                WILDCARD + "/manage",
                                admin,
                                call -> renew(call, true, draft -> wildcard.orCreated(draft, call, true)))
                        .audited(),
                Endpoint.post(
                                "wildcard_certificate.renew",
                                WILDCARD + "/renew",
                                admin,
                                call -> renew(call, false, wildcard::existing))
                        .audited(),
                Endpoint.delete("wildcard_certificate.delete", WILDCARD, admin, this::deleteWildcard)
                        .audited(),
                Endpoint.get(
                        "certificates.ca",
                        "/v1/ca",
                        Access.anyToken(),
                        call -> Reply.ok(Json.object()
                                .put("certificates", authorities.get().pem()))));
    }

    private Reply list(Call call) {
        Env env = env(call);
        Issuer.Policy policy = policies.get();
        return state.read(handle -> ListQuery.of("certificates")
                // The row can belong to another environment, which a token that is bound to this one must not exclude.
                .equal("org_id", call.org().orgId())
                .in("hostname", hostnames(handle, env))
                .filter(call, "hostname")
                .live()
                .page(call, handle, (row, context) -> json(handle, Certificate.of(row), policy)));
    }

    private static Set<String> hostnames(Handle handle, Env env) {
        return Routes.inEnvs(handle, List.of(env.id())).stream()
                .map(Route::definition)
                .filter(RouteDefinition::http)
                .map(RouteDefinition::hostname)
                .collect(Collectors.toSet());
    }

    private Reply get(Call call) {
        String hostname = hostname(call);
        route(call, env(call));
        return Reply.resource(
                state.read(handle -> Certificate.find(handle, call.org().orgId(), hostname))
                        .flatMap(found -> read(found.id()))
                        .orElseThrow(() -> noRoute(hostname)));
    }

    private Reply getWildcard() {
        Issuer.Policy policy = policies.get();
        Optional<Response> certificate =
                state.read(handle -> Certificate.clusterWide(handle).map(found -> response(handle, found, policy)));
        return Reply.ok(
                RecordJson.write(new WildcardResponse(wildcard.appDomain().orElse(null), certificate.orElse(null))));
    }

    private Reply deleteWildcard(Call call) {
        return mutations.run(
                call,
                draft -> state.read(Certificate::clusterWide).ifPresent(certificate -> {
                    draft.target(certificate.key(), certificate.row().resourceVersion())
                            .id("certificate", certificate.id())
                            .change(Change.delete("certificate", certificate.id(), certificate.hostname()));
                    vault.retain(draft, state, certificate);
                    CertificateVault.delete(draft, certificate);
                    Audit.allowed(draft, call, call.endpoint().operation(), certificate.id());
                }),
                this::read);
    }

    private Reply upload(Call call) {
        Env env = env(call);
        requireAdminIfProtected(call, env, "uploading a certificate");
        return upload(call, draft -> target(draft, call, env));
    }

    private Reply upload(Call call, Function<Draft, Certificate> target) {
        Upload body = call.body(Upload.class);
        new Checks()
                .required("/certificate", body.certificate())
                .required("/private_key", body.privateKey())
                .done();
        return mutations.run(
                call,
                draft -> {
                    Certificate certificate = target.apply(draft);
                    Identity identity = UploadedCertificate.check(
                            certificate.hostname(),
                            Objects.requireNonNull(body.certificate()),
                            Objects.requireNonNull(body.privateKey()),
                            draft.now());
                    if (certificate.state().managed() || !vault.holds(state, certificate, identity)) {
                        vault.store(draft, certificate, identity, Source.UPLOADED, "");
                        changed(draft, call, certificate, "uploaded");
                    }
                },
                this::read);
    }

    /** @param manage whether the request is to end the use of an uploaded certificate */
    private Reply renew(Call call, boolean manage) {
        Env env = env(call);
        if (manage) {
            requireAdminIfProtected(call, env, "replacing an uploaded certificate");
        }
        return renew(call, manage, draft -> target(draft, call, env));
    }

    private Reply renew(Call call, boolean manage, Function<Draft, Certificate> target) {
        return mutations.run(
                call,
                draft -> {
                    Certificate certificate = target.apply(draft);
                    if (draft.decided(
                            CertificateDecider.renew(
                                    certificate, policies.get().issuer(certificate), manage, draft.now()),
                            certificate::encode)) {
                        changed(draft, call, certificate, manage ? "managed automatically" : "renewal requested");
                    }
                },
                this::read);
    }

    /** The certificate of the request's hostname; created here if the reconciler has not seen the route yet. */
    private Certificate target(Draft draft, Call call, Env env) {
        String hostname = hostname(call);
        Route route = route(call, env);
        Certificate certificate = state.read(
                        handle -> Certificate.find(handle, call.org().orgId(), hostname))
                .orElse(null);
        if (certificate == null) {
            certificate = Certificate.create(draft, route);
            Audit.allowed(draft, call, call.endpoint().operation(), certificate.id());
        }
        draft.target(certificate.key(), certificate.row().resourceVersion())
                .id("env", env.id())
                .id("certificate", certificate.id())
                .resource(certificate.id());
        return certificate;
    }

    /** Returns the environment's oldest route for the request's hostname. */
    private Route route(Call call, Env env) {
        return routes(call).stream()
                .filter(route -> env.id().equals(route.row().envId()))
                .findFirst()
                .orElseThrow(() -> noRoute(hostname(call)));
    }

    private List<Route> routes(Call call) {
        String hostname = hostname(call);
        return state.read(handle -> Routes.http(handle, call.org().orgId(), hostname));
    }

    /** A change of the certificate affects every environment that shares the hostname. */
    private void requireAdminIfProtected(Call call, Env env, String what) {
        Protection.requireAdmin(call, env, what);
        route(call, env);
        List<String> users = routes(call).stream()
                .map(route -> Objects.requireNonNull(route.row().envId()))
                .toList();
        state.read(handle -> Envs.withIds(handle, users)).forEach(user -> Protection.requireAdmin(call, user, what));
    }

    private static void changed(Draft draft, Call call, Certificate certificate, String summary) {
        draft.change(Change.update("certificate", certificate.id(), certificate.hostname(), summary));
        if (certificate.row().resourceVersion() > 0) {
            Audit.allowed(draft, call, call.endpoint().operation(), certificate.id());
        }
    }

    private Optional<ObjectNode> read(String id) {
        Issuer.Policy policy = policies.get();
        return state.read(handle -> Certificate.find(handle, id).map(found -> json(handle, found, policy)));
    }

    private ObjectNode json(Handle handle, Certificate certificate, Issuer.Policy policy) {
        return RecordJson.write(response(handle, certificate, policy));
    }

    private Response response(Handle handle, Certificate certificate, Issuer.Policy policy) {
        return new Response(
                certificate.row(),
                CertificateStatus.of(
                        certificate, policy, EdgeDelivery.recipients(handle, certificate), clock.instant()));
    }

    private Env env(Call call) {
        return envs.require(call.org(), call.pathParameter("env_id"));
    }

    private static String hostname(Call call) {
        return Hostnames.normalizeOrWildcard(call.pathParameter("hostname")).orElseThrow(Refusals::notFound);
    }

    private static ProblemException noRoute(String hostname) {
        return new ProblemException(
                Problem.of(ErrorCode.NOT_FOUND, "the environment serves no HTTP route for " + hostname)
                        .withHint("vt routes endpoints list"));
    }
}
