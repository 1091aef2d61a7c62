package dev.vt.control.sites.inventory;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.sites.deploy.Update;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.site.SiteState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Serves the table of the versions and pending updates of an org's sites. */
public final class InventoryFeature implements Feature {
    enum Status {
        CHECKED,
        PENDING,
        BUSY,
        FAILED
    }

    @Ref("SiteVersions")
    record Versions(
            @Doc("The id of the site.") @Schema.Id String id,
            String name,
            @Schema.Id String siteEnvId,

            @Doc(
                    "pending: a check is due. busy: it waits for a job. Unless it is checked, the other fields are those of an earlier check.")
            Status status,

            @Doc("Why the latest check failed.") @Ref("SiteCheckError") @Nullable
            Failure error,

            @Doc("Absent, like the versions, until a check has succeeded.") @Nullable
            Instant checkedAt,

            @Nullable String wordpressVersion,
            @Nullable String phpVersion,
            @Doc("The installed plugins and themes.") List<Installed.Component> components,
            List<@Ref("SitePendingUpdate") Update> updates) {}

    @Ref("SiteVersionsList")
    record Table(List<Versions> items) {}

    private static final String PATH = "/v1/orgs/{org_id}/site-versions";

    private final ServerContext context;
    private final Inventories inventories;
    private final SiteEnvs envs;
    private final InventoryMonitor monitor;

    public InventoryFeature(
            ServerContext context,
            Inventories inventories,
            SiteEnvs envs,
            SiteHosts hosts,
            Jobs jobs,
            HostShell shell) {
        this.context = context;
        this.inventories = inventories;
        this.envs = envs;
        this.monitor = new InventoryMonitor(context, inventories, envs, hosts, jobs, shell);
    }

    @Override
    public String name() {
        return "site_inventory";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(monitor);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get("site_versions.list", PATH, Access.org("sites:read"), call -> Reply.ok(table(call)))
                        .withParameters(Set.of("plugin", "theme"))
                        .withSignature(new Signature(
                                "List the versions and pending updates of all sites; a filter also returns the sites that were never checked",
                                Signature.Kind.GET,
                                null,
                                Table.class)),
                Endpoint.post("site_versions.refresh", PATH + "/refresh", Access.org("sites:write"), this::refresh)
                        .withSignature(new Signature(
                                "Check all sites for updates; each is pending until its check has ended",
                                Signature.Kind.UPDATE,
                                NoFields.class,
                                Table.class)));
    }

    private Reply refresh(Call call) {
        RequestReader.read(call.bodyObject(), NoFields.class);
        String orgId = call.org().orgId();
        return context.mutations()
                .run(call, draft -> inventories.request(draft.resource(orgId), orgId), _ -> Optional.of(table(call)));
    }

    private ObjectNode table(Call call) {
        Instant requestedAt = inventories.requestedAt(call.org().orgId());
        List<SiteEnv> production = envs.productionOf(call.org());
        Map<String, Inventory> stored = inventories.of(production);
        return RecordJson.write(new Table(production.stream()
                .map(env -> versions(env, Optional.ofNullable(stored.get(env.id())), requestedAt))
                .filter(site -> mayHave(site, Update.Kind.PLUGIN, call.parameter("plugin"))
                        && mayHave(site, Update.Kind.THEME, call.parameter("theme")))
                .toList()));
    }

    private static boolean mayHave(Versions site, Update.Kind kind, Optional<String> name) {
        return name.isEmpty()
                || site.checkedAt() == null
                || site.components().stream()
                        .anyMatch(each -> each.kind() == kind && each.name().equals(name.get()));
    }

    private static Versions versions(SiteEnv env, Optional<Inventory> inventory, Instant requestedAt) {
        Optional<Installed> installed = inventory.map(Inventory::installed);
        Failure error = !env.installed() && env.state() == SiteState.FAILED
                ? Failure.of(
                        "not_installed", "its creation did not succeed", "vt sites reset " + env.label() + " --wait")
                : inventory.map(Inventory::error).orElse(null);
        Status status;
        if (!InventoryMonitor.isSettled(env)) {
            status = Status.BUSY;
        } else if (env.installed()
                && inventory.map(stored -> stored.isOutdated(env, requestedAt)).orElse(true)) {
            status = Status.PENDING;
        } else {
            status = error == null ? Status.CHECKED : Status.FAILED;
        }
        return new Versions(
                env.siteId(),
                env.siteName(),
                env.id(),
                status,
                error,
                inventory.map(Inventory::checkedAt).orElse(null),
                installed.map(Installed::wordpressVersion).orElse(null),
                installed.map(Installed::phpVersion).orElse(null),
                installed.map(Installed::components).orElse(List.of()),
                installed.map(Installed::items).orElse(List.of()));
    }
}
