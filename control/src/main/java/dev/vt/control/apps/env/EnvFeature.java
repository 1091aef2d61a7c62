package dev.vt.control.apps.env;

import static dev.vt.control.framework.resource.Edit.changed;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.vt.control.apps.app.App;
import dev.vt.control.apps.app.Apps;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.ShortName;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.orgpolicy.OrgPolicies;
import dev.vt.control.iam.quota.Dimension;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.eventlog.Projection;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Serves the environment endpoints. */
public final class EnvFeature extends ResourceFeature<Env, EnvEvent> {
    /** The body of a create request. */
    record Create(
            @ShortName String name,
            @JsonProperty("protected") @OmitEmpty boolean guarded) {}

    /** The target of a merge patch. */
    record Settings(
            @ShortName String name,
            @JsonProperty("protected") boolean guarded,

            @Doc("How many days nodes retain log lines.") @Range(min = 1, max = Env.MAX_LOG_DAYS)
            long logDays,

            @Doc("Whether nodes remove secret values from log lines before storing them.")
            boolean logRedaction) {
        static Settings of(Env env) {
            return new Settings(env.name(), env.guarded(), env.logDays(), env.logRedaction());
        }
    }

    private static final String PATH = "/v1/orgs/{org_id}/apps/{app_id}/envs";
    private static final String ITEM = "/v1/orgs/{org_id}/envs/{env_id}";
    private static final Access READ = Access.org("envs:read");
    private static final Access WRITE = Access.org("envs:write");

    private final Apps apps;
    private final OrgPolicies policies;
    private final Supplier<Duration> logRetention;

    /** @param logRetention the log retention of a new environment */
    public EnvFeature(ServerContext context, Apps apps, OrgPolicies policies, Supplier<Duration> logRetention) {
        super(context, Env.TYPE, EnvEvent.CODEC, new EnvProjection());
        this.apps = apps;
        this.policies = policies;
        this.logRetention = logRetention;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list(
                        "List the environments of an app",
                        PATH,
                        READ,
                        call -> all().equal("app_id", app(call).id()),
                        "name",
                        "include_deleted"),
                listInOrg("List the environments of all apps of an org", "/v1/orgs/{org_id}/envs", READ),
                create("Create an environment", PATH, WRITE, Create.class, this::onCreate),
                get("Get an environment", ITEM, READ),
                update(
                        "Change the name, protection or log settings of an environment",
                        ITEM,
                        WRITE,
                        Settings.class,
                        Settings::of,
                        this::onUpdate),
                delete("Delete an environment that has no routes or volumes", ITEM, WRITE, this::onDelete));
    }

    @Override
    public List<Projection> coreProjections() {
        return Stream.concat(super.coreProjections().stream(), Stream.of(new NameHistoryProjection()))
                .toList();
    }

    private App app(Call call) {
        return apps.require(call.org(), call.pathParameter("app_id"));
    }

    private void onCreate(Call call, Draft draft, Create body) {
        Edit<EnvEvent> edit = add(draft, app(call), body.name())
                .require(Quotas.one(call.org().orgId(), Dimension.MAX_ENVS))
                .claimName();
        edit.create(new EnvEvent.Created(body.name(), body.guarded()));
        int logDays = (int) logRetention.get().toDays();
        if (logDays != Env.DEFAULT_LOG_DAYS) {
            edit.append(new EnvEvent.Updated(null, null, logDays));
        }
    }

    private void onUpdate(Call call, Draft draft, Env env, Settings wanted) {
        authorizeUpdate(call, env, wanted);
        Edit<EnvEvent> edit = edit(draft, env).rename(wanted.name());
        edit.update(new EnvEvent.Updated(
                changed(env.name(), wanted.name()),
                changed(env.guarded(), wanted.guarded()),
                changed(env.logDays(), (int) wanted.logDays())));
        if (wanted.logRedaction() != env.logRedaction()
                && edit.update(new EnvEvent.LogRedactionSet(wanted.logRedaction()))) {
            Audit.allowed(draft, call, "env.log_redaction", env.id());
        }
    }

    private void authorizeUpdate(Call call, Env env, Settings wanted) {
        if (!wanted.guarded()) {
            Protection.requireAdmin(call, env, "removing the protection");
            String orgId = call.org().orgId();
            if (env.guarded()
                    && policies.of(orgId).requireDeployApproval()
                    && !call.caller().owns(orgId)) {
                throw new ProblemException(Problem.of(
                        ErrorCode.POLICY_VIOLATION,
                        "deploys to " + env.name()
                                + " need approval, so only an owner of the org can remove its protection"));
            }
        }
        if (!wanted.logRedaction() && env.logRedaction()) {
            Protection.requireAdmin(call, env, "switching log redaction off");
        }
        if (!wanted.name().equals(env.name())) {
            // The name selects the manifest's overrides, and scripts and confirmation prompts refer to it.
            Protection.requireAdmin(call, env, "changing the name");
        }
        if (wanted.logDays() < env.logDays()) {
            Protection.requireAdmin(call, env, "shortening the log retention");
        }
    }

    private void onDelete(Call call, Draft draft, Env env) {
        Protection.requireAdmin(call, env, "deleting");
        Envs.delete(draft, env);
    }
}
