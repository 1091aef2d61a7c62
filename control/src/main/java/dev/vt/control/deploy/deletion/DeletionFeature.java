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
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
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
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the endpoints that plan and run a cascading deletion. Thread-safe. */
public final class DeletionFeature implements Feature {
    /** A plan names the resources that these scopes protect. */
    private static final List<String> PLAN_SCOPES = List.of("envs:read", "routes:read", "volumes:read");

    /** Shorter than the timeout of a request. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(15);

    private static final Duration POLL = Duration.ofMillis(100);

    record Cascade(
            @Doc("The ids of the plan's steps. If there is anything else to delete, the request fails with plan_stale.")
            @Nullable
            List<String> confirmedIds) {}

    private final Projects projects;
    private final AppsDomain apps;
    private final DeletionPlanner planner;
    private final Owners owners;
    private final Clock clock;
    private final Map<String, Endpoint> deletes;

    /** @param endpoints includes the delete endpoint of every resource type that a project can contain */
    public DeletionFeature(
            ServerContext context,
            AppsDomain apps,
            Routes routes,
            Volumes volumes,
            ProjectDatabases databases,
            Predicate<String> previewTemplates,
            List<Endpoint> endpoints) {
        this.projects = new Projects(context.state());
        this.apps = apps;
        this.planner = new DeletionPlanner(apps, routes, volumes, databases, previewTemplates);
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
                                Cascade.class,
                                DeletionPlan.class)));
    }

    private Reply cascade(Call call, List<Step> steps) {
        List<Call> calls = steps.stream().map(step -> authorized(call, step)).toList();
        steps.forEach(step -> requireDeletable(call, step));
        requireConfirmed(call, steps);
        ArrayNode changes = Json.array();
        Reply.Document last = null;
        for (Call each : calls) {
            if (each.endpoint().operation().equals("projects.delete")) {
                awaitDatabases(each.pathParameter("project_id"));
            }
            last = (Reply.Document) each.endpoint().handler().handle(each);
            last.body().path("receipt").path("changes").forEach(changes::add);
        }
        ObjectNode receipt = Objects.requireNonNull(last).body().withObjectProperty("receipt");
        receipt.put("operation", call.endpoint().operation()).set("changes", changes);
        return last;
    }

    private void requireDeletable(Call call, Step step) {
        if (step.obstacle() instanceof DeletionPlan.Obstacle(String detail, String hint)) {
            throw new ProblemException(Problem.of(ErrorCode.INVALID_STATE, detail + "; nothing was deleted")
                    .withHint(hint));
        }
        if (step.needsAdmin()
                && !call.caller().administers(owners.locate(step.id()).orElseThrow())) {
            throw new ProblemException(Problem.of(
                    ErrorCode.PROTECTED_ENV,
                    "deleting " + step.name() + " needs an admin of the org; nothing was deleted"));
        }
    }

    /** The plan may have become shorter, so that a retry can finish an interrupted cascade. */
    private static void requireConfirmed(Call call, List<Step> steps) {
        List<String> ids = call.bodyBytes().length == 0
                ? null
                : RequestReader.read(call.bodyObject(), Cascade.class).confirmedIds();
        if (ids == null) {
            return;
        }
        Set<String> confirmed = new HashSet<>(ids);
        for (Step step : steps.reversed()) {
            if (!step.automatic() && !confirmed.contains(step.id())) {
                throw new ProblemException(Problem.of(
                                ErrorCode.PLAN_STALE,
                                step.kind() + " " + step.name()
                                        + " was added after the plan was shown; nothing was deleted")
                        .withHint("start the deletion again to review the new plan"));
            }
        }
    }

    /** The leader stores the last WAL of a database before it deletes its app. */
    private void awaitDatabases(String projectId) {
        long deadline = System.nanoTime() + MAX_WAIT.toNanos();
        while (!planner.databases().in(projectId).isEmpty()) {
            if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                throw new ProblemException(Problem.of(
                                ErrorCode.HAS_CHILDREN,
                                "the project's apps were deleted, but its databases are still being deleted")
                        .withHint("vt projects delete " + projectId + " --cascade"));
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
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
