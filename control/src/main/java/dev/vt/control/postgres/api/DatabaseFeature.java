package dev.vt.control.postgres.api;

import dev.vt.control.deploy.rollout.Deploys;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.http.Signature.Kind;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.network.policy.NetworkPolicies;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.DatabaseProjection;
import dev.vt.control.postgres.guest.DatabaseActivity;
import dev.vt.control.postgres.lifecycle.DatabaseReconciler;
import dev.vt.control.postgres.lifecycle.Services;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Registers the endpoints, events, view and reconciler of databases. */
public final class DatabaseFeature implements Feature {
    private static final String PATH = "/v1/orgs/{org_id}/databases";
    private static final String ITEM = PATH + "/{database_id}";
    private static final String ATTACHMENT = ITEM + "/attachments/{env_id}";
    private static final Access READ = Access.org("volumes:read");
    private static final Access WRITE = Access.org("volumes:write");

    private final Services services;
    private final DatabaseHandlers databases;
    private final AdministrationHandlers administration;
    private final AttachmentHandlers attachments;
    private final RestoreHandlers restores;
    private final SwitchoverHandler switchovers;
    private final SealedRecords sealed;
    private final DatabaseOverview overview;
    private final DatabaseReconciler reconciler;

    public DatabaseFeature(Services services, NetworkPolicies policies, Deploys deploys) {
        DatabaseViews views = new DatabaseViews(services);
        this.databases = new DatabaseHandlers(services, views);
        this.administration = new AdministrationHandlers(services, views);
        this.attachments = new AttachmentHandlers(services, views, policies);
        this.restores = new RestoreHandlers(services, views, deploys);
        this.switchovers = new SwitchoverHandler(services, views);
        this.services = services;
        this.sealed = services.databases().sealedRecords();
        this.overview = new DatabaseOverview(services, views);
        this.reconciler = new DatabaseReconciler(services, attachments::moveAll);
    }

    public Services services() {
        return services;
    }

    @Override
    public String name() {
        return "database";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.list(
                                "databases.list",
                                PATH,
                                READ,
                                Set.of("name", "project_id", "include_deleted"),
                                databases::list)
                        .withSignature(signature("List the managed PostgreSQL databases of an org", Kind.LIST, null)),
                Endpoint.post("databases.create", PATH, WRITE, databases::create)
                        .withSignature(
                                signature("Create a PostgreSQL database", Kind.CREATE, DatabaseHandlers.Create.class))
                        .audited(),
                Endpoint.get("databases.get", ITEM, READ, databases::get)
                        .withSignature(signature("Get a database, also after its deletion", Kind.GET, null)),
                Endpoint.delete("databases.delete", ITEM, WRITE, databases::delete)
                        .withSignature(signature("Delete a database that is not attached", Kind.UPDATE, null))
                        .audited(),
                Endpoint.post("databases.resize", ITEM + "/resize", WRITE, databases::resize)
                        .withSignature(signature(
                                "Change the memory of a database, or grow its disk",
                                Kind.UPDATE,
                                DatabaseHandlers.Resize.class))
                        .audited(),
                Endpoint.patch("databases.configure", ITEM + "/settings", WRITE, administration::configure)
                        .withSignature(signature(
                                "Change the settings of a database, and restart it if they need that",
                                Kind.UPDATE,
                                AdministrationHandlers.Configure.class))
                        .audited(),
                Endpoint.get(
                                "databases.activity",
                                ITEM + "/activity",
                                Access.org("logs:read"),
                                administration::activity)
                        .withSignature(new Signature(
                                "Get the sessions, lock waits, slowest queries and largest tables of a database",
                                Kind.GET,
                                null,
                                DatabaseActivity.class))
                        .onLeader(),
                Endpoint.post("databases.upgrade", ITEM + "/upgrade", WRITE, databases::upgrade)
                        .withSignature(signature(
                                "Change the image of a database, or copy it to a newer major version",
                                Kind.CREATE,
                                DatabaseHandlers.Upgrade.class))
                        .audited(),
                Endpoint.put(
                                "databases.add_standby",
                                ITEM + "/standby",
                                WRITE,
                                call -> databases.setStandby(call, true))
                        .withSignature(signature(
                                "Add a synchronous standby with automatic failover",
                                Kind.UPDATE,
                                DatabaseHandlers.AddStandby.class))
                        .audited(),
                Endpoint.delete(
                                "databases.remove_standby",
                                ITEM + "/standby",
                                WRITE,
                                call -> databases.setStandby(call, false))
                        .withSignature(signature("Remove the standby of a database", Kind.UPDATE, null))
                        .audited(),
                Endpoint.post("databases.switchover", ITEM + "/switchover", WRITE, switchovers::switchOver)
                        .withSignature(signature(
                                "Make the standby of a database its primary",
                                Kind.UPDATE,
                                SwitchoverHandler.Switchover.class))
                        .audited(),
                Endpoint.post("databases.password", ITEM + "/password", Access.org("exec:write"), databases::password)
                        .withSignature(new Signature(
                                "Return the password for connections through a port forward",
                                Kind.GET,
                                null,
                                DatabaseHandlers.Login.class))
                        .withoutKey()
                        .audited(),
                Endpoint.post("databases.import", ITEM + "/import", WRITE, databases::startImport)
                        .withSignature(signature(
                                "Copy another PostgreSQL database into an empty one", Kind.UPDATE, ImportRequest.class))
                        .audited(),
                Endpoint.put("databases.attach", ATTACHMENT, WRITE, attachments::attach)
                        .withSignature(signature(
                                "Give an environment a role, network access and a secret with the URL",
                                Kind.CREATE,
                                AttachmentHandlers.Attach.class))
                        .audited(),
                Endpoint.post("databases.rotate", ATTACHMENT + "/rotate", WRITE, attachments::rotate)
                        .withSignature(
                                signature("Give an attached environment a new role and password", Kind.UPDATE, null))
                        .audited(),
                Endpoint.delete("databases.detach", ATTACHMENT, WRITE, attachments::detach)
                        .withSignature(signature(
                                "Remove the role, network access and secret of an environment", Kind.UPDATE, null))
                        .audited(),
                Endpoint.post("databases.restore", ITEM + "/restore", WRITE, restores::restore)
                        .withSignature(signature(
                                "Restore a point in time to a new database",
                                Kind.CREATE,
                                RestoreHandlers.Restore.class))
                        .audited(),
                Endpoint.post("databases.backup", ITEM + "/backup", WRITE, restores::backUp)
                        .withSignature(signature("Take a base backup of a database now", Kind.UPDATE, null)),
                Endpoint.post("databases.drill", ITEM + "/drill", WRITE, restores::drill)
                        .withSignature(
                                signature("Test the backups by a restore to a temporary database", Kind.CREATE, null)));
    }

    private static Signature signature(String summary, Kind kind, @Nullable Class<? extends Record> request) {
        return new Signature(summary, kind, request, DatabaseResponse.class);
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        DatabaseEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new DatabaseProjection());
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(sealed);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(reconciler);
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(
                new OverviewSource.Problems("databases", READ, overview::problems),
                OverviewSource.operations("databases", READ, overview::operations));
    }
}
