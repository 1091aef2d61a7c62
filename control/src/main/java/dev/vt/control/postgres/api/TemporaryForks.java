package dev.vt.control.postgres.api;

import static java.util.Objects.requireNonNullElse;

import dev.vt.control.apps.env.Env;
import dev.vt.control.deploy.rollout.Deploys;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.TokenBinding;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.iam.auth.Permissions;
import dev.vt.control.network.policy.NetworkPolicies;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.database.RestoreWindow;
import dev.vt.control.postgres.lifecycle.Creation;
import dev.vt.control.postgres.lifecycle.Services;
import dev.vt.kernel.ErrorCode;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates, attaches and deletes the forks of previews. Such a fork serves one environment and has no backups. Thread-safe. */
public final class TemporaryForks {
    private static final int SUFFIX_LENGTH = 6;

    /** Whether an environment can use a fork. */
    public enum State {
        ABSENT,
        DETACHED,
        /** It is being restored, started or deleted. */
        BUSY,
        READY,
        FAILED
    }

    /** @param detail what it is doing, or why it has failed */
    public record Progress(State state, @Nullable String detail) {
        public static final Progress ABSENT = new Progress(State.ABSENT, null);
    }

    private final Services services;
    private final DatabaseViews views;
    private final AttachmentHandlers attachments;
    private final RestoreHandlers restores;

    public TemporaryForks(Services services) {
        this.services = services;
        this.views = new DatabaseViews(services);
        this.attachments = new AttachmentHandlers(
                services, views, new NetworkPolicies(services.context().state()));
        this.restores = new RestoreHandlers(
                services, views, new Deploys(services.context().state()));
    }

    public static void checkScrub(Checks checks, @Nullable String sql) {
        RestoreHandlers.checkScrub(checks, sql);
    }

    /** Checks that the caller could fork the database directly, and that previews may receive its data. */
    public void requireForkable(Call call, String sourceId, boolean scrubbed) {
        Permissions.requireScope(call, "volumes:write");
        Database source = services.databases().find(call.org(), sourceId).orElseThrow(Refusals::notFound);
        TokenBinding binding = call.caller().binding();
        if (binding != null && binding.place(source.owner()) != TokenBinding.Place.INSIDE) {
            throw Refusals.notFound();
        }
        views.authorize(call, source, "forking");
        RestoreWindow _ = window(source, scrubbed);
    }

    private RestoreWindow window(Database source, boolean scrubbed) {
        if (source.phase() == Database.Phase.DELETING) {
            throw DatabaseViews.refusal(
                    ErrorCode.INVALID_STATE,
                    "database " + source.name() + " of the preview policy was deleted",
                    "vt preview enable --no-database");
        }
        if (views.isProtected(source) && !scrubbed) {
            throw DatabaseViews.refusal(
                    ErrorCode.PROTECTED_ENV,
                    "database " + source.name()
                            + " has the data of a protected environment, so the preview policy needs a scrub script",
                    "vt preview enable --database " + source.name() + " --scrub FILE");
        }
        return restores.window(source);
    }

    /**
     * Forks the end of the source's restore window, which puts no load on the source. Returns the id of the fork.
     *
     * @param scrubSql may be empty
     */
    public String fork(Draft draft, String sourceId, String namePrefix, long memoryBytes, String scrubSql) {
        Database source = services.databases().get(sourceId);
        Database.Origin origin = new Database.Origin(
                sourceId, window(source, !scrubSql.isEmpty()).until(), false, false, true);
        String unique = draft.newId("fork");
        Creation copy = Creation.copyOf(
                services, source, namePrefix + "-" + unique.substring(unique.length() - SUFFIX_LENGTH), origin, false);
        String id = new Creation(
                        copy.project(),
                        copy.name(),
                        copy.images(),
                        memoryBytes,
                        copy.diskBytes(),
                        origin,
                        false,
                        copy.region())
                .addTo(draft, services);
        if (!scrubSql.isEmpty()) {
            services.databases().putScrub(draft, id, scrubSql);
        }
        return id;
    }

    public void attach(Draft draft, String id, Env env, String variable) {
        attachments.add(
                draft,
                services.databases().get(id),
                env,
                new Database.Attachment(env.id(), variable, draft.newId("pgrole")),
                null,
                Map.of());
    }

    /** Returns the names of the secrets that hold its URL. */
    public Set<String> variables(String id) {
        return services.databases().get(id).clients().attachments().stream()
                .map(Database.Attachment::variable)
                .collect(Collectors.toSet());
    }

    public Progress progress(String id, String envId) {
        Database database = services.databases().get(id);
        if (database.row().deleted()) {
            return Progress.ABSENT;
        }
        DatabaseResponse shown = views.of(database);
        State state = switch (database.phase()) {
            case FAILED -> State.FAILED;
            case DELETING -> State.BUSY;
            case CREATING, RUNNING ->
                shown.attachments().stream()
                        .filter(each -> each.envId().equals(envId))
                        .findFirst()
                        .map(each -> each.ready() ? State.READY : State.BUSY)
                        .orElse(State.DETACHED);
        };
        return new Progress(
                state,
                "database " + database.name() + ": "
                        + requireNonNullElse(shown.detail(), JsonColumns.text(shown.status())));
    }

    public void delete(Draft draft, String id) {
        Database database = services.databases().get(id);
        if (database.phase() != Database.Phase.DELETING) {
            Databases.edit(draft, database).append(new DatabaseEvent.DeletionRequested());
        }
    }
}
