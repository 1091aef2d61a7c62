package dev.vt.control.iam.role;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.auth.Role;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Serves the endpoints of custom roles. */
public final class RoleFeature extends ResourceFeature<CustomRole, RoleEvent> {
    record Create(
            @Name String name,
            @OmitEmpty @Text(max = 1000) String description,

            @Doc("The read scopes of orgs, projects, apps, envs and sites are always added.") @Size(min = 1, max = 64)
            List<String> scopes) {}

    /** The target of a merge patch. */
    record Settings(
            @OmitEmpty @Text(max = 1000) String description,
            @Size(min = 1, max = 64) List<String> scopes) {
        static Settings of(CustomRole role) {
            return new Settings(role.description(), role.scopes());
        }
    }

    /** Clients need these scopes to find a resource by its name. */
    private static final Set<String> NAVIGATION =
            Set.of("orgs:read", "projects:read", "apps:read", "envs:read", "sites:read");

    private static final List<String> ALLOWED = Role.OWNER.scopes().stream()
            .filter(scope -> !scope.equals("orgs:admin"))
            .sorted()
            .toList();
    private static final String PATH = "/v1/orgs/{org_id}/roles";
    private static final String ITEM = PATH + "/{role_id}";
    private static final Access READ = Access.org("orgs:read");
    private static final Access ADMIN = Access.org("orgs:admin");

    private final ToIntFunction<String> grantsOfRole;

    /** @param grantsOfRole counts the grants of the role with the given id */
    public RoleFeature(ServerContext context, ToIntFunction<String> grantsOfRole) {
        super(context, CustomRole.TYPE, RoleEvent.CODEC, new RoleProjection());
        this.grantsOfRole = grantsOfRole;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list("List the custom roles of an org", PATH, READ, _ -> all(), "name", "include_deleted"),
                create("Create a custom role", PATH, ADMIN, Create.class, this::onCreate)
                        .audited()
                        .withStepUp(),
                get("Get a custom role", ITEM, READ),
                update(
                                "Change the scopes or the description of a custom role",
                                ITEM,
                                ADMIN,
                                Settings.class,
                                Settings::of,
                                this::onUpdate)
                        .audited()
                        .withStepUp(),
                delete("Delete a custom role that is not granted", ITEM, ADMIN, this::onDelete)
                        .audited()
                        .withStepUp());
    }

    private void onCreate(Call call, Draft draft, Create body) {
        new Checks()
                .that(
                        Role.of(body.name()).isEmpty() && !body.name().equals("guest"),
                        "/name",
                        "is the name of a built-in role")
                .done();
        Edit<RoleEvent> edit = add(draft, call.org(), body.name()).claimName();
        edit.create(new RoleEvent.Created(body.name(), body.description(), scopes(call, body.scopes(), List.of())));
        Audit.allowed(draft, call, "roles.create", edit.key().id());
    }

    private void onUpdate(Call call, Draft draft, CustomRole role, Settings wanted) {
        RoleEvent updated = new RoleEvent.Updated(
                Edit.changed(role.description(), wanted.description()),
                Edit.changed(role.scopes(), scopes(call, wanted.scopes(), role.scopes())));
        if (edit(draft, role).update(updated)) {
            Audit.allowed(draft, call, "roles.update", role.id());
        }
    }

    private void onDelete(Call call, Draft draft, CustomRole role) {
        int grants = grantsOfRole.applyAsInt(role.id());
        if (grants > 0) {
            draft.refuse(Problem.of(
                            ErrorCode.IN_USE,
                            "role " + role.name() + " still has " + (grants == 1 ? "a grant" : grants + " grants"))
                    .withHint("vt orgs grants list --role " + role.name()));
        } else if (edit(draft, role).delete(new RoleEvent.Deleted())) {
            Audit.allowed(draft, call, "roles.delete", role.id());
        }
    }

    /** Validates the requested scopes, and returns those to store. */
    private static List<String> scopes(Call call, List<String> wanted, List<String> current) {
        Checks checks = new Checks();
        for (String scope : wanted) {
            checks.that(
                            ALLOWED.contains(scope),
                            "/scopes",
                            "cannot contain " + scope + "; the scopes of custom roles are "
                                    + String.join(", ", ALLOWED))
                    .done();
        }
        List<String> all = Stream.concat(NAVIGATION.stream(), wanted.stream())
                .distinct()
                .sorted()
                .toList();
        Roles.requireHeld(
                call, all.stream().filter(scope -> !current.contains(scope)).toList());
        return all;
    }
}
