package dev.vt.control.iam.groupmapping;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.grant.Assignment;
import dev.vt.control.iam.grant.Grants;
import dev.vt.control.iam.ssoprovider.SsoProvider;
import dev.vt.control.iam.ssoprovider.SsoProviders;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import java.util.List;

/** Serves the endpoints of group mappings. */
public final class GroupMappingFeature extends ResourceFeature<GroupMapping, GroupMappingEvent> {
    record Create(
            @Name String provider,

            @Doc("As it appears in the groups claim.") @Text(min = 1, max = 255)
            String group,

            @Name String role,

            @Doc("The id of the org, or of a project, app, environment or site.") @Text(max = 64)
            String resource) {}

    private static final String PATH = "/v1/orgs/{org_id}/group-mappings";
    private static final String ITEM = PATH + "/{group_mapping_id}";
    private static final Access ADMIN = Access.org("orgs:admin");

    private final SsoProviders providers;
    private final Grants grants;

    public GroupMappingFeature(ServerContext context, SsoProviders providers, Grants grants) {
        super(context, GroupMapping.TYPE, GroupMappingEvent.CODEC, new GroupMappingProjection());
        this.providers = providers;
        this.grants = grants;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list("List the group mappings of an org", PATH, ADMIN, _ -> all()),
                get("Get a group mapping", ITEM, ADMIN),
                create("Give a role to a group of an identity provider", PATH, ADMIN, Create.class, this::onCreate)
                        .audited()
                        .withStepUp(),
                delete("Delete a group mapping", ITEM, ADMIN, this::onDelete)
                        .audited()
                        .withStepUp());
    }

    private void onCreate(Call call, Draft draft, Create body) {
        SsoProvider provider = providers.named(body.provider());
        grants.requireGrantable(call, new Assignment(body.role(), body.resource()));
        Edit<GroupMappingEvent> edit = add(draft, call.org(), body.group()).requireAlive(provider.key());
        draft.require(
                new Precondition.Claim(
                        "group_mapping:" + body.resource(),
                        String.join(" ", provider.id(), body.role(), body.group()),
                        edit.key()),
                ErrorCode.NAME_TAKEN,
                "the group " + body.group() + " already has this role on this resource");
        edit.create(new GroupMappingEvent.Created(
                provider.id(), provider.name(), body.group(), body.role(), body.resource()));
        Audit.allowed(draft, call, "group_mappings.create", edit.key().id());
    }

    private void onDelete(Call call, Draft draft, GroupMapping mapping) {
        if (edit(draft, mapping).delete(new GroupMappingEvent.Deleted())) {
            Audit.allowed(draft, call, "group_mappings.delete", mapping.id());
        }
    }
}
