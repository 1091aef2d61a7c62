package dev.vt.control.server.overview;

import dev.vt.control.apps.AppsDomain;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.ResourceDirectory;
import dev.vt.eventlog.Owner;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Serves the two lists. Any token may ask; {@link Visibility} limits the answer. */
public final class OverviewFeature implements Feature {
    private static final String ORG_ID = "org_id";

    private final StateReader state;
    private final AppsDomain apps;
    private final ResourceDirectory directory;
    private final List<OverviewSource> sources;

    public OverviewFeature(
            StateReader state, AppsDomain apps, ResourceDirectory directory, List<OverviewSource> sources) {
        this.state = state;
        this.apps = apps;
        this.directory = directory;
        this.sources = List.copyOf(sources);
    }

    @Override
    public String name() {
        return "overview";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list(
                        "problems.list",
                        "/v1/problems",
                        "List the problems of all resources that the caller may read",
                        ProblemList.class,
                        SourceReader::problems),
                list(
                        "running_operations.list",
                        "/v1/running-operations",
                        "List the unfinished deploys, tasks, VM operations, moves, backups and site jobs",
                        OperationList.class,
                        SourceReader::operations));
    }

    private <R extends Record> Endpoint list(
            String operation, String path, String summary, Class<R> response, Function<SourceReader, R> read) {
        return Endpoint.get(
                        operation,
                        path,
                        Access.anyToken(),
                        call -> Reply.ok(RecordJson.write(read.apply(reader(call)))))
                .withParameters(Set.of(ORG_ID, "project_id", "app_id", "env_id"))
                .withSignature(new Signature(summary, Signature.Kind.GET, null, response));
    }

    private SourceReader reader(Call call) {
        String orgId = call.parameter(ORG_ID).orElse(null);
        if (orgId != null && !call.caller().belongsTo(orgId)) {
            throw Refusals.notFound();
        }
        Owner filter = new Owner(
                orgId,
                call.parameter("project_id").orElse(null),
                call.parameter("app_id").orElse(null),
                call.parameter("env_id").orElse(null));
        return new SourceReader(
                sources, new Visibility(call.caller(), filter, directory::locate), new Targets(state, apps)::of);
    }
}
