package dev.vt.control.network.route;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.edge.EdgePresence;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.network.ipv4.Ipv4Addresses;
import dev.vt.control.network.route.RouteDefinition.Target;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.Hostnames;
import dev.vt.manifest.ProcessSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Serves the route endpoints. Deploys change routes too, so the events and claims are written by {@link RouteWriter}. */
public final class RouteFeature extends ResourceFeature<Route, RouteEvent> {
    private static final String PATH = "/v1/orgs/{org_id}/envs/{env_id}/routes";
    private static final String ENDPOINTS = "/v1/orgs/{org_id}/envs/{env_id}/endpoints";
    private static final String ITEM = "/v1/orgs/{org_id}/routes/{route_id}";
    private static final Access READ = Access.org("routes:read");
    private static final Access WRITE = Access.org("routes:write");

    private final Envs envs;
    private final Routes routes;
    private final DesiredReleases desired;
    private final RouteCertificates certificates;
    private final EdgePresence presence;
    private final List<OverviewSource> overview;
    private final VmTargets vmTargets;
    private final VmRouteCleanup cleanup;

    public RouteFeature(
            ServerContext context,
            Envs envs,
            Routes routes,
            Vms vms,
            DesiredReleases desired,
            RouteCertificates certificates,
            EdgePresence presence) {
        super(context, Route.TYPE, RouteEvent.CODEC, new RouteProjection());
        this.envs = envs;
        this.routes = routes;
        this.desired = desired;
        this.certificates = certificates;
        this.presence = presence;
        this.vmTargets = new VmTargets(vms);
        this.cleanup = new VmRouteCleanup(state, context.system(), routes, envs);
        this.overview = new RouteOverview(context.state(), context.clock()).sources();
    }

    @Override
    public List<OverviewSource> overview() {
        return overview;
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(cleanup);
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        super.registerEvents(schemas);
        schemas.upcast(RouteEvent.CREATED, 1, payload -> payload)
                .upcast(RouteEvent.CREATED, 2, payload -> payload)
                .upcast(RouteEvent.CREATED, 3, payload -> payload)
                .upcast(RouteEvent.CREATED, 4, payload -> payload)
                .upcast(RouteEvent.UPDATED, 1, payload -> payload)
                .upcast(RouteEvent.UPDATED, 2, payload -> payload);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list(
                        "List the routes of an environment",
                        PATH,
                        READ,
                        call -> all().equal("env_id", env(call).id()),
                        "hostname",
                        "include_deleted"),
                listInOrg("List the routes of all environments of an org", "/v1/orgs/{org_id}/routes", READ),
                create(
                                "Route a hostname or a port to a process or a standalone VM",
                                PATH,
                                WRITE,
                                RouteRequest.Create.class,
                                this::onCreate)
                        .audited(),
                Endpoint.list("endpoints.list", ENDPOINTS, READ, Set.of("hostname"), this::endpointList)
                        .withSignature(new Signature(
                                "List the public addresses and serving state of each route",
                                Signature.Kind.LIST,
                                null,
                                RouteEndpoint.Response.class)),
                Endpoint.list(
                                "routes.of_vm",
                                "/v1/vms/{vm_id}/routes",
                                Access.operator("vms:read"),
                                Set.of(),
                                this::listOfVm)
                        .withSignature(new Signature(
                                "List the routes to a standalone VM, in all environments",
                                Signature.Kind.LIST,
                                null,
                                RouteResponse.class)),
                get("Get a route", ITEM, READ),
                update(
                                "Change the target or the settings of a route",
                                ITEM,
                                WRITE,
                                RouteRequest.Update.class,
                                this::onUpdate)
                        .audited(),
                delete("Delete a route", ITEM, WRITE, this::onDelete).audited());
    }

    private Env env(Call call) {
        return envs.require(call.org(), call.pathParameter("env_id"));
    }

    private Reply listOfVm(Call call) {
        String vmId = vmTargets.require(call.pathParameter("vm_id"));
        return state.read(handle ->
                all().equal("vm_id", vmId).live().page(call, handle, (row, context) -> Route.TYPE.json(Route.of(row))));
    }

    private Reply endpointList(Call call) {
        Env env = env(call);
        return state.read(handle -> {
            List<Edge> edges = Edges.serving(handle);
            String ipv4 = Ipv4Addresses.byEnv(handle).get(env.id());
            return all().in(call.org())
                    .equal("env_id", env.id())
                    .filter(call, "hostname")
                    .live()
                    .page(call, handle, (row, context) -> {
                        Route route = Route.of(row);
                        return RouteEndpoint.of(
                                        route,
                                        edges,
                                        currentReports(handle, route),
                                        RouteBackends.count(handle, route),
                                        ipv4)
                                .withSharedPorts(route, routes.sharedPorts(), ipv4)
                                .withCertificate(certificate(handle, route).orElse(null))
                                .json(route);
                    });
        });
    }

    /** The last report of a lost edge does not show that it still serves. */
    private List<Edges.RouteOnEdge> currentReports(Handle handle, Route route) {
        return Edges.of(handle, route.id()).stream()
                .filter(report -> !presence.isLost(report.edgeId()))
                .toList();
    }

    private Optional<RouteCertificates.Unavailable> certificate(Handle handle, Route route) {
        return route.definition().http() && !route.definition().plain()
                ? certificates.unavailable(
                        handle,
                        Objects.requireNonNull(route.row().orgId()),
                        Objects.requireNonNull(route.definition().hostname()))
                : Optional.empty();
    }

    private void onCreate(Call call, Draft draft, RouteRequest.Create body) {
        Env env = env(call);
        Protection.requireAdmin(call, env, "creating a route");
        if (body.targetVmId() != null) {
            VmTargets.requireOperator(call);
        }
        RouteDefinition route = definition(env, body);
        HttpRouteChecks.checkOptions(route);
        if (!call.caller().administers(call.org().orgId())) {
            routes.refuseJoining(draft, env, List.of(new RouteAction.Create(route)));
        }
        String id = draft.newId(Route.TYPE.idPrefix());
        draft.require(new Precondition.Alive(env.key()), ErrorCode.NOT_FOUND, "the environment was deleted")
                .id("env", env.id())
                .id("route", id)
                .resource(id)
                .created();
        RouteWriter writer = new RouteWriter(routes, draft, env, null);
        if (writer.create(id, route, facts(draft, env, route))) {
            draft.change(new Change("create", "route", id, route.name() + " -> " + route.target(), "", false));
            Audit.allowed(draft, call, "routes.create", id);
        }
        writer.finish();
    }

    private void onUpdate(Call call, Draft draft, Route route, RouteRequest.Update body) {
        Env env = envs.require(call.org(), Objects.requireNonNull(route.row().envId()));
        select(draft, route, env);
        RouteDefinition current = route.definition();
        Checks checks = new Checks();
        HttpRouteChecks.check(checks, current.http(), body);
        checks.done();
        if (current.target().vmId() != null || body.targetVmId() != null) {
            VmTargets.requireOperator(call);
        }
        RouteDefinition wanted = body.applyTo(current, changedTarget(env, current.target(), body));
        if (!wanted.equals(current)) {
            Protection.requireAdmin(call, env, "changing a route");
        }
        HttpOptions before = current.optionsOrNone();
        HttpOptions after = wanted.optionsOrNone();
        boolean onlySwitches = body.options() != null && wanted.equals(current.with(before.withSwitchesOf(after)));
        if (current.managedBy().equals(RouteDefinition.MANIFEST) && !onlySwitches) {
            draft.refuse(Problem.of(ErrorCode.OWNED_BY_DEPLOY, "the route is managed by the manifest")
                    .withHint("change it in vt.toml and deploy"));
            return;
        }
        HttpRouteChecks.checkOptions(wanted);
        RouteWriter writer = new RouteWriter(routes, draft, env, null);
        if (writer.update(route, wanted, facts(draft, env, wanted))) {
            draft.change(Change.update("route", route.id(), wanted.name(), "updated"));
            Audit.allowed(draft, call, "routes.update", route.id());
        }
        writer.finish();
    }

    private void onDelete(Call call, Draft draft, Route route) {
        Env env = envs.find(call.org(), Objects.requireNonNull(route.row().envId()))
                .orElseThrow(Refusals::notFound);
        Protection.requireAdmin(call, env, "deleting a route");
        select(draft, route, env);
        RouteWriter writer = new RouteWriter(routes, draft, env, null);
        if (writer.delete(route)) {
            draft.change(Change.delete("route", route.id(), route.name()));
            Audit.allowed(draft, call, "routes.delete", route.id());
        }
        writer.finish();
    }

    /** Makes an existing route the subject of the request. */
    private static void select(Draft draft, Route route, Env env) {
        draft.target(route.key(), route.row().resourceVersion())
                .id("env", env.id())
                .id("route", route.id())
                .resource(route.id());
    }

    private RouteDefinition definition(Env env, RouteRequest.Create body) {
        String hostname = body.hostname();
        RouteDefinition defaults = new RouteDefinition(
                body.normalKind(),
                hostname == null ? null : normalized(hostname, body.normalKind().equals(RouteDefinition.HTTP)),
                Objects.requireNonNullElse(body.listenPort(), 443),
                body.targetVmId() instanceof String vmId
                        ? vmTargets.target(vmId, body.target().port())
                        : target(
                                env,
                                Objects.requireNonNull(body.target().processType()),
                                body.target().port()),
                /* proxyProtocol= */ "off",
                /* backendExpectsProxyProtocol= */ false,
                RouteDefinition.DEFAULT_TLVS,
                /* ipv4= */ "off",
                /* allowNoSni= */ false,
                /* balance= */ "round_robin",
                /* maxConnections= */ 0,
                /* terminateOnDelete= */ false,
                RouteDefinition.API,
                HttpRouteChecks.normalPrefix(body.pathPrefix()),
                /* options= */ null);
        return body.applyTo(defaults, defaults.target());
    }

    private static String normalized(String hostname, boolean http) {
        return (http ? Hostnames.normalizeOrWildcard(hostname) : Hostnames.normalize(hostname))
                .orElseThrow(
                        () -> new ProblemException(
                                Problem.of(
                                        ErrorCode.HOSTNAME_INVALID,
                                        "hostname must be a DNS name of at least two labels; only kind http takes a wildcard, such as *.example.com")));
    }

    private Target changedTarget(Env env, Target current, RouteRequest.Update body) {
        RouteRequest.TargetChange change =
                Objects.requireNonNullElse(body.target(), new RouteRequest.TargetChange(null, null));
        new Checks()
                .that(
                        change.processType() == null || body.targetVmId() == null,
                        "/target_vm_id",
                        "cannot be combined with target.process_type")
                .done();
        JsonNode port = change.port();
        String vmId = body.targetVmId() != null || change.processType() != null ? body.targetVmId() : current.vmId();
        if (vmId != null) {
            return vmTargets.target(vmId, port == null ? IntNode.valueOf(current.port()) : port);
        }
        String process = Objects.requireNonNullElse(change.processType(), current.processType());
        return port == null ? new Target(process, current.port()) : target(env, process, port);
    }

    /** @param port the number or the name of a port */
    private Target target(Env env, String process, JsonNode port) {
        if (port.isIntegralNumber() && port.canConvertToInt()) {
            return new Target(process, port.intValue());
        }
        new Checks()
                .that(port.isTextual(), "/target/port", "must be the number or the name of a port")
                .done();
        List<ProcessSpec.Port> declared = ports(env, process).orElse(List.of());
        OptionalInt number = declared.stream()
                .filter(each -> each.name().equals(port.textValue()))
                .mapToInt(ProcessSpec.Port::internal)
                .findFirst();
        if (number.isEmpty() && ports(env, process).isPresent()) {
            String known = declared.stream().map(ProcessSpec.Port::name).collect(Collectors.joining(", "));
            throw new ProblemException(Problem.of(
                            ErrorCode.BACKEND_PORT_UNDECLARED,
                            "process " + process + " declares no port named " + port.textValue())
                    .withHint(
                            known.isEmpty() ? "declare the port in vt.toml, then: vt deploy" : "use one of " + known));
        }
        // If the process type is missing, the decider reports that.
        return new Target(process, number.orElse(0));
    }

    private Optional<List<ProcessSpec.Port>> ports(Env env, String process) {
        return desired.process(env, process).map(found -> found.spec().ports());
    }

    private RouteDecider.Facts facts(Draft draft, Env env, RouteDefinition route) {
        return routes.facts(
                draft,
                env,
                route,
                route.target().vmId() != null
                        ? Set.of(route.target().port())
                        : ports(env, route.target().processType())
                                .map(declared -> declared.stream()
                                        .filter(port -> port.udp() == route.udp())
                                        .map(ProcessSpec.Port::internal)
                                        .collect(Collectors.toSet()))
                                .orElse(null),
                new HashMap<>());
    }
}
