package dev.vt.control.sites.settings;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Serves the site settings of an org. */
public final class SettingsFeature implements Feature {
    @Ref("SiteSettings")
    record Response(@JsonUnwrapped SiteSettings settings, boolean smtpPasswordSet, boolean dns01CredentialsSet) {}

    private static final String PATH = "/v1/orgs/{org_id}/site-settings";

    private final Mutations mutations;
    private final SystemMutations system;
    private final OrgSettings settings;

    public SettingsFeature(Mutations mutations, SystemMutations system, OrgSettings settings) {
        this.system = system;
        this.mutations = mutations;
        this.settings = settings;
    }

    @Override
    public String name() {
        return StoredSettings.TYPE.name();
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        SettingsEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new SettingsProjection());
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(settings.sealedRecords());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(new CredentialShredder(settings, system));
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get("site_settings.get", PATH, Access.org("sites:read"), call -> Reply.ok(json(call)))
                        .withSignature(new Signature(
                                "Get the site settings of an org", Signature.Kind.GET, null, Response.class)),
                Endpoint.patch("site_settings.update", PATH, Access.org("sites:admin"), this::update)
                        .withSignature(new Signature(
                                "Change the site settings of an org",
                                Signature.Kind.START_MERGE_PATCH,
                                SettingsRequest.class,
                                Response.class))
                        .audited());
    }

    private ObjectNode json(Call call) {
        return RecordJson.write(settings.stored(call.org().orgId())
                .map(StoredSettings::current)
                .map(current ->
                        new Response(current.settings(), current.smtpPasswordSet(), current.dns01CredentialsSet()))
                .orElse(new Response(SiteSettings.NONE, false, false)));
    }

    private Reply update(Call call) {
        UnaryOperator<SettingsRequest> patch = RequestReader.readPatch(call.bodyObject(), SettingsRequest.class);
        return mutations.run(call, draft -> update(call, draft, patch), id -> Optional.of(json(call)));
    }

    private void update(Call call, Draft draft, UnaryOperator<SettingsRequest> patch) {
        String orgId = call.org().orgId();
        Optional<StoredSettings> stored = settings.stored(orgId);
        SiteSettings current = stored.map(row -> row.current().settings()).orElse(SiteSettings.NONE);
        Credentials secrets = settings.credentials(orgId);
        SettingsRequest wanted = patch.apply(SettingsRequest.of(current, secrets));
        draft.resource(orgId);
        if (wanted.settings().equals(current) && wanted.credentials().equals(secrets)) {
            return;
        }
        AggregateKey key = stored.map(StoredSettings::key)
                .orElseGet(() -> StoredSettings.TYPE.key(draft.newId(StoredSettings.TYPE.idPrefix())));
        draft.expect(key, stored.map(row -> row.row().resourceVersion()).orElse(0));
        if (stored.isEmpty()) {
            draft.race(new Precondition.Claim("site_settings", orgId, key))
                    .append(SettingsEvent.CODEC.encode(key, Owner.org(orgId), new SettingsEvent.Created()));
        }
        SettingsEvent changed = new SettingsEvent.Changed(
                wanted.settings(), wanted.smtpPassword() != null, wanted.dns01Credentials() != null);
        draft.append(SettingsEvent.CODEC.encode(key, Owner.org(orgId), changed))
                .change(Change.update("site_settings", key.id(), "", "updated"));
        settings.store(draft, orgId, wanted.credentials());
        settings.notifyHosts(draft, orgId, HostSettings.of(wanted.settings(), wanted.credentials()));
        Audit.allowed(draft, call, call.endpoint().operation(), orgId);
    }
}
