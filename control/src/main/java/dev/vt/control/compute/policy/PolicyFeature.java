package dev.vt.control.compute.policy;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.Projection;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.scheduler.view.Strategy;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the endpoints of placement policies. */
public final class PolicyFeature extends ResourceFeature<PlacementPolicy, PolicyEvent> {
    /** The body of a create request. */
    record Create(
            @Name String name,

            @Doc("How nodes are scored. Absent: the cluster's default.") @Nullable
            Strategy strategy,

            @Doc("Higher priorities are placed first. The default is 500.") @Range(min = 0, max = 1000) @Nullable
            Integer priority,

            @Doc("The limit on VMs with this policy, or on instances of one process, per node.")
            @Range(min = 1, max = 10000)
            @Nullable
            Integer maxPerNode,

            @OmitEmpty @Size(max = PolicySettings.MAX_RULES) List<PlacementRule> rules)
            implements RequestReader.Rules {
        @Override
        public void check(Checks checks) {
            PlacementRule.check(checks, rules);
        }
    }

    private static final String PATH = "/v1/placement-policies";
    private static final String ITEM = PATH + "/{placement_policy_id}";
    private static final int MAX_LISTED = 10;

    private final Function<String, List<String>> users;

    /** @param users returns a description of each VM and process that names a policy */
    public PolicyFeature(ServerContext context, Function<String, List<String>> users) {
        super(context, PlacementPolicy.TYPE, PolicyEvent.CODEC, new PolicyProjection());
        this.users = users;
    }

    @Override
    public List<Projection> coreProjections() {
        return Stream.concat(super.coreProjections().stream(), Stream.of(new PolicyGuardProjection()))
                .toList();
    }

    @Override
    public List<Endpoint> endpoints() {
        Access read = Access.operator("cluster:read");
        Access write = Access.operator("cluster:admin");
        return List.of(
                list("List placement policies", PATH, read, call -> all(), "name"),
                create("Create a placement policy", PATH, write, Create.class, this::onCreate)
                        .audited(),
                get("Get a placement policy", ITEM, read),
                update(
                                "Change a placement policy; running workloads stay where they are",
                                ITEM,
                                write,
                                PolicySettings.class,
                                PlacementPolicy::settings,
                                this::onUpdate)
                        .audited(),
                delete("Delete a placement policy that is not in use", ITEM, write, this::onDelete)
                        .audited());
    }

    private void onCreate(Call call, Draft draft, Create body) {
        PolicySettings settings =
                new PolicySettings(body.strategy(), body.priority(), body.maxPerNode(), body.rules()).withDefaults();
        Edit<PolicyEvent> edit = add(draft, body.name()).claimName();
        edit.create(new PolicyEvent.Created(body.name(), settings));
        audit(call, draft, edit);
    }

    private void onUpdate(Call call, Draft draft, PlacementPolicy policy, PolicySettings patched) {
        PolicySettings wanted = patched.withDefaults();
        Edit<PolicyEvent> edit = edit(draft, policy);
        if (wanted.equals(policy.settings()) && !policy.row().deleted()) {
            draft.resource(policy.id());
        } else if (edit.update(new PolicyEvent.Updated(wanted))) {
            audit(call, draft, edit);
        }
    }

    private void onDelete(Call call, Draft draft, PlacementPolicy policy) {
        Edit<PolicyEvent> edit = edit(draft, policy);
        if (policy.row().deleted()) {
            return;
        }
        Precondition noNewUsers =
                state.read(handle -> PolicyGuardProjection.unchanged(handle, PolicyGuardProjection.VM_POLICIES));
        List<String> using = users.apply(policy.name());
        if (!using.isEmpty()) {
            draft.refuse(inUse(policy, using));
            return;
        }
        edit.require(noNewUsers).delete(new PolicyEvent.Deleted());
        audit(call, draft, edit);
    }

    private static Problem inUse(PlacementPolicy policy, List<String> using) {
        List<String> listed = using.stream().limit(MAX_LISTED).toList();
        String more = using.size() > listed.size() ? " and " + (using.size() - listed.size()) + " more" : "";
        return Problem.of(
                        ErrorCode.IN_USE,
                        "placement policy " + policy.name() + " is used by " + String.join(", ", listed) + more)
                .withDetails(Map.of("users", listed, "count", using.size()))
                .withHint(
                        "deploy the processes without placement.policy, and for each VM run: vt vms update VM --no-policy");
    }

    private static void audit(Call call, Draft draft, Edit<PolicyEvent> edit) {
        Audit.allowed(draft, call, call.endpoint().operation(), edit.key().id());
    }
}
