package dev.vt.control.postgres.lifecycle;

import static java.util.Objects.requireNonNull;

import dev.vt.control.apps.app.Apps;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.project.Project;
import dev.vt.control.apps.project.Projects;
import dev.vt.control.apps.release.Release;
import dev.vt.control.apps.release.ReleaseImages;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.DatabaseKey;
import dev.vt.control.postgres.database.DatabaseSettings;
import dev.vt.control.postgres.guest.PostgresManifest;
import dev.vt.eventlog.Owner;
import org.jspecify.annotations.Nullable;

/**
 * A request for a new database. One batch creates it with its app, environment and release; {@link Provisioning} does the rest.
 *
 * @param origin null for an empty database
 * @param region empty for the cluster's default
 */
public record Creation(
        Project project,
        String name,
        ReleaseImages images,
        long memoryBytes,
        long diskBytes,
        Database.@Nullable Origin origin,
        boolean guarded,
        String region) {
    /** Returns the request for a copy with the source's project, image, sizes and region. */
    public static Creation copyOf(
            Services services, Database source, String name, Database.Origin origin, boolean guarded) {
        Project project = new Projects(services.context().state())
                .require(source.org(), requireNonNull(source.row().projectId()));
        return copyOf(services, source, project, name, origin, guarded);
    }

    /** Returns the request for a copy in a given project. The source and its own project may be deleted. */
    public static Creation copyOf(
            Services services, Database source, Project project, String name, Database.Origin origin, boolean guarded) {
        return new Creation(
                project,
                name,
                services.apps()
                        .releases
                        .require(source.org(), source.spec().releaseId())
                        .images(),
                source.spec().memoryBytes(),
                source.spec().diskBytes(),
                origin,
                guarded,
                services.regions().ofPrimary(source));
    }

    public Creation with(ReleaseImages other) {
        return new Creation(project, name, other, memoryBytes, diskBytes, origin, guarded, region);
    }

    public Creation in(String otherRegion) {
        return new Creation(project, name, images, memoryBytes, diskBytes, origin, guarded, otherRegion);
    }

    /** Adds a database without a standby, and returns its id. */
    public String addTo(Draft draft, Services services) {
        return addTo(draft, services, false, "");
    }

    /** A copy receives the current settings of its source. */
    public String addTo(Draft draft, Services services, boolean standby, String standbyRegion) {
        DatabaseSettings settings = origin == null
                ? DatabaseSettings.NONE
                : services.databases().get(origin.databaseId()).settings();
        return addTo(draft, services, standby, standbyRegion, settings);
    }

    public String addTo(
            Draft draft, Services services, boolean standby, String standbyRegion, DatabaseSettings settings) {
        Edit<DatabaseEvent> edit = Database.TYPE
                .add(draft, DatabaseEvent.CODEC, project.owner(), name)
                .claimName();
        String id = edit.key().id();
        Owner app =
                Apps.create(draft, project, Database.APP_PREFIX + name, "Runs the managed PostgreSQL database " + name);
        String appId = requireNonNull(app.appId());
        String envId = Envs.createProtected(draft, app, Database.ENV);
        Release release = services.apps()
                .releases
                .create(draft, app, images, PostgresManifest.of(memoryBytes, diskBytes, settings.restarts()));
        services.databases()
                .putKey(draft, id, DatabaseKey.generate(services.context().random()));
        Database.Spec spec = new Database.Spec(
                release.id(), images.app().imageRef(), memoryBytes, diskBytes, standby, region, standbyRegion);
        edit.create(new DatabaseEvent.Created(name, appId, envId, spec, origin, guarded));
        if (!settings.equals(DatabaseSettings.NONE)) {
            edit.append(new DatabaseEvent.SettingsChanged(settings));
        }
        return id;
    }
}
