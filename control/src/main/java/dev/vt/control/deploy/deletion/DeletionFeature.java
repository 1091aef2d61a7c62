package dev.vt.control.deploy.deletion;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.AppsDomain;
import dev.vt.control.apps.project.Projects;
import dev.vt.control.deploy.deletion.DeletionPlan.Step;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Handler;
import dev.vt.control.framework.http.HttpMethod;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.auth.Gatekeeper;
import dev.vt.control.iam.auth.Owners;
import dev.vt.control.iam.auth.Permissions;
import dev.vt.control.network.route.Routes;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves the endpoints that plan and run a cascading deletion. Thread-safe. */
public final class DeletionFeature implements Feature {
    /** A plan names the resources that these scopes protect. */
    private static final List<String> PLAN_SCOPES = List.of("envs:read", "routes:read", "volumes:read");

    private final Projects projects;
    private final AppsDomain apps;
    private final DeletionPlanner planner;
    private final Owners owners;
    private final Clock clock;
    private final Map<String, Endpoint> deletes;

    /** @param endpoints includes the delete endpoint of every resource type that a project can contain */
    public DeletionFeature(
            ServerContext context, AppsDomain apps, Routes routes, Volumes volumes, List<Endpoint> endpoints) {
        this.projects = new Projects(context.state());
        this.apps = apps;
        this.planner = new DeletionPlanner(apps.apps, apps.envs, routes, volumes);
        this.owners = new Owners(context.state());
        this.clock = context.clock();
        this.deletes = endpoints.stream()
                .filter(endpoint -> endpoint.method() == HttpMethod.DELETE)
                .collect(Collectors.toUnmodifiableMap(Endpoint::operation, Function.identity()));
    }

    @Override
    public String name() {
        return "deletion";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Endpoint> endpoints() {
        return Stream.of(
                        endpoints("project", "a project", projects, planner::of),
                        endpoints("app", "an app", apps.apps, planner::of),
                        endpoints("env", "an environment", apps.envs, planner::of))
                .flatMap(List::stream)
                .toList();
    }

    private <R extends Resource> List<Endpoint> endpoints(
            String kind, String words, ResourceQueries<R> resources, Function<R, List<Step>> contents) {
        String parameter = kind + "_id";
        String path = "/v1/orgs/{org_id}/" + kind + "s/{" + parameter + "}/deletion";
        Handler plan = call -> {
            R resource = resources.require(call.org(), call.pathParameter(parameter));
            PLAN_SCOPES.forEach(scope -> Permissions.requireScope(call, scope, resource.owner()));
            return Reply.ok(RecordJson.write(new DeletionPlan(contents.apply(resource))));
        };
        // A retry must succeed after the resource was deleted.
        Handler cascade = call -> cascade(
                call,
                contents.apply(resources
                        .find(call.org(), call.pathParameter(parameter))
                        .orElseThrow(Refusals::notFound)));
        return List.of(
                Endpoint.get(kind + "s.plan_deletion", path, Access.org(kind + "s:read"), plan)
                        .withSignature(new Signature(
                                "List what a cascading deletion of " + words + " would delete",
                                Signature.Kind.GET,
                                null,
                                DeletionPlan.class)),
                Endpoint.post(kind + "s.delete_cascade", path, Access.org(kind + "s:write"), cascade)
                        .withSignature(new Signature(
                                "Delete " + words + " with everything in it, including routes and volumes",
                                Signature.Kind.DELETE,
                                null,
                                DeletionPlan.class)));
    }

    private Reply cascade(Call call, List<Step> steps) {
        List<Call> calls = steps.stream().map(step -> authorized(call, step)).toList();
        steps.stream().filter(Step::isProtected).findFirst().ifPresent(env -> {
            throw new ProblemException(Problem.of(
                            ErrorCode.INVALID_STATE, "environment " + env.name() + " is protected; nothing was deleted")
                    .withHint("vt envs unprotect " + env.id()));
        });
        ArrayNode changes = Json.array();
        Reply.Document last = null;
        for (Call each : calls) {
            last = (Reply.Document) each.endpoint().handler().handle(each);
            last.body().path("receipt").path("changes").forEach(changes::add);
        }
        ObjectNode receipt = Objects.requireNonNull(last).body().withObjectProperty("receipt");
        receipt.put("operation", call.endpoint().operation()).set("changes", changes);
        return last;
    }

    /** Returns the call that performs a step, if the caller could make that call directly. */
    private Call authorized(Call call, Step step) {
        Endpoint endpoint = Objects.requireNonNull(deletes.get(step.kind() + "s.delete"), step.kind());
        Map<String, String> path = Map.of("org_id", call.org().orgId(), step.kind() + "_id", step.id());
        Caller.SignIn session = call.caller().session();
        Permissions.refusal(endpoint, call.caller(), path, owners::locate)
                .or(() -> session != null && endpoint.safeguards().stepUp()
                        ? Gatekeeper.stepUp(session, clock.instant())
                        : Optional.empty())
                .ifPresent(problem -> {
                    throw new ProblemException(problem);
                });
        return call.nested(endpoint, path, step.kind().equals("attachment") ? Set.of("drain") : Set.of());
    }
}
