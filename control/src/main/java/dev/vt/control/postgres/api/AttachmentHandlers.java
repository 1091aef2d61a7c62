package dev.vt.control.postgres.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Location;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.iam.auth.Permissions;
import dev.vt.control.network.policy.NetworkPolicies;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.lifecycle.Services;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.secrets.SecretBundle;
import dev.vt.manifest.secrets.SecretBytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The endpoints that attach and detach environments. One batch changes the secret, the network policy and the list of roles. Thread-safe. */
record AttachmentHandlers(Services services, DatabaseViews views, NetworkPolicies policies) {
    private static final String DEFAULT_VARIABLE = "DATABASE_URL";
    private static final int MAX_ATTACHMENTS = 100;

    record Attach(
            @Doc("The secret that receives the URL. The default is DATABASE_URL.")
            @Text(pattern = "^[A-Za-z_][A-Za-z0-9_]{0,127}$")
            @Nullable
            String variable,

            @Doc("A second secret, whose URL leads to the standby while that is in sync, and otherwise to the primary.")
            @Text(pattern = "^[A-Za-z_][A-Za-z0-9_]{0,127}$")
            @Nullable
            String readVariable,

            @Doc("Whether to overwrite that secret, and detach the database that it names.") @OmitEmpty
            boolean replace) {}

    Reply attach(Call call) {
        Attach body = RequestReader.read(call.bodyObject(), Attach.class);
        String variable = requireNonNullElse(body.variable(), DEFAULT_VARIABLE);
        return views.mutate(call, draft -> {
            Database database = views.changeable(call, "attaching");
            Env env = env(call);
            Optional<Database.Attachment> existing = database.clients().of(env.id());
            if (existing.isPresent() && !existing.get().variable().equals(variable)) {
                throw DatabaseViews.refusal(
                        ErrorCode.INVALID_STATE,
                        "database " + database.name() + " is already attached as "
                                + existing.get().variable(),
                        "vt postgres detach " + database.name());
            }
            if (existing.isEmpty() && database.clients().attachments().size() >= MAX_ATTACHMENTS) {
                throw new ProblemException(
                        Problem.of(ErrorCode.INVALID_STATE, "a database can have " + MAX_ATTACHMENTS + " attachments"));
            }
            Database.Attachment attachment =
                    existing.orElseGet(() -> new Database.Attachment(env.id(), variable, draft.newId("pgrole")));
            boolean addsReads = body.readVariable() != null
                    && new ReadUrls(services, views).check(database, attachment, body.readVariable(), body.replace());
            Content content = content(database, attachment);
            if (content == Content.OTHER && !body.replace()) {
                throw DatabaseViews.refusal(
                        ErrorCode.NAME_TAKEN,
                        env.name() + " already has the secret " + variable,
                        "add --replace to overwrite it, or --as NAME to use another one");
            }
            boolean opened = add(
                    draft,
                    database,
                    env,
                    attachment,
                    body.readVariable(),
                    detachOthers(call, draft, database, attachment));
            draft.resource(database.id()).id("env", env.id());
            if (opened || addsReads || content != Content.OWN) {
                DatabaseViews.audit(draft, call, database.id());
            }
        });
    }

    /** Returns whether the network policy is new. */
    boolean add(
            Draft draft,
            Database database,
            Env env,
            Database.Attachment attachment,
            @Nullable String readVariable,
            Map<String, String> replacements) {
        try (SecretBytes url = url(database, attachment, views.host(database));
                SecretBytes readUrl = new ReadUrls(services, views).url(database, attachment)) {
            Map<String, SecretBytes> urls = readVariable == null
                    ? Map.of(attachment.variable(), url)
                    : Map.of(attachment.variable(), url, readVariable, readUrl);
            services.secrets().substitute(draft, env, replacements, urls);
        }
        boolean opened = policies.allow(
                        draft, env, services.apps().envs.require(database.org(), database.envId()), Database.PORT)
                .isPresent();
        List<Database.Attachment> all =
                new ArrayList<>(database.clients().without(attachment).attachments());
        all.add(attachment);
        Edit<DatabaseEvent> edit = Databases.edit(draft, database);
        if (database.clients().of(env.id()).isEmpty()) {
            edit.update(new DatabaseEvent.AttachmentsChanged(
                    new Database.Clients(all, views.isProtected(database) || env.guarded())));
        }
        return opened;
    }

    /** Detaches the database that the secret has named so far. Returns what to replace in the other secrets. */
    private Map<String, String> detachOthers(
            Call call, Draft draft, Database database, Database.Attachment attachment) {
        Map<String, String> replacements = new HashMap<>();
        for (Database other : services.databases().live()) {
            other.clients()
                    .of(attachment.envId())
                    .filter(old ->
                            !other.id().equals(database.id()) && old.variable().equals(attachment.variable()))
                    .ifPresent(old -> {
                        views.authorize(call, other, "detaching");
                        remove(draft, other, old);
                        replacements.putAll(replacements(other, old, database, attachment));
                        moveReferences(call, draft, other, old, database);
                    });
        }
        return replacements;
    }

    /**
     * The references of an app follow when its last environment switches. Those of other apps follow the last of all, but only
     * if the caller could have changed them.
     */
    private void moveReferences(Call call, Draft draft, Database from, Database.Attachment leaving, Database to) {
        if (to.isTemporary()) {
            return;
        }
        List<String> remaining = from.clients().without(leaving).attachments().stream()
                .map(each -> appOf(from, each))
                .toList();
        String switching = appOf(from, leaving);
        services.references()
                .move(
                        draft,
                        from.id(),
                        to.id(),
                        app -> app.equals(switching)
                                ? !remaining.contains(app)
                                : remaining.isEmpty()
                                        && services.apps()
                                                .apps
                                                .find(call.org(), app)
                                                .filter(found -> call.caller().administers(Location.of(found.owner())))
                                                .isPresent());
    }

    private String appOf(Database database, Database.Attachment attachment) {
        return requireNonNull(services.apps()
                .envs
                .find(database.org(), attachment.envId())
                .orElseThrow()
                .row()
                .appId());
    }

    /** Maps the role, password and hosts of one attachment to those of another. */
    private Map<String, String> replacements(
            Database from, Database.Attachment old, Database to, Database.Attachment next) {
        Map<String, String> texts = new HashMap<>();
        texts.put(old.role(), next.role());
        texts.put(
                services.databases().key(from.id()).password(old.role()),
                services.databases().key(to.id()).password(next.role()));
        if (!from.id().equals(to.id())) {
            views.hosts(from).forEach(host -> texts.put(domain(host), domain(views.host(to))));
        }
        return texts;
    }

    /** Returns the part of a host name that all members share. */
    private static String domain(String host) {
        return host.substring(host.indexOf('.'));
    }

    /** A role has one password, so the old and the new instances of a rollout need a role each. */
    Reply rotate(Call call) {
        return views.mutate(call, draft -> {
            Database database = views.changeable(call, "rotating a password");
            Env env = env(call);
            Database.Attachment old = database.clients()
                    .of(env.id())
                    .orElseThrow(() -> DatabaseViews.refusal(
                            ErrorCode.INVALID_STATE,
                            "database " + database.name() + " is not attached to " + env.name(),
                            "vt postgres describe " + database.name()));
            Database.Attachment next = new Database.Attachment(env.id(), old.variable(), draft.newId("pgrole"));
            if (!services.secrets().substitute(draft, env, replacements(database, old, database, next), Map.of())) {
                throw DatabaseViews.refusal(
                        ErrorCode.INVALID_STATE,
                        "no secret of " + env.name() + " contains the password",
                        "vt postgres attach " + database.name() + " --replace --as " + old.variable());
            }
            List<Database.Rotation> running =
                    new ArrayList<>(database.rotations().except(env.id()));
            running.add(new Database.Rotation(env.id(), old.role(), draft.now()));
            List<Database.Attachment> all = database.clients().attachments().stream()
                    .map(each -> each.equals(old) ? next : each)
                    .toList();
            Edit<DatabaseEvent> edit = Databases.edit(draft, database);
            edit.update(new DatabaseEvent.AttachmentsChanged(new Database.Clients(all, views.isProtected(database))));
            edit.append(new DatabaseEvent.RotationsChanged(new Database.Rotations(running)));
            DatabaseViews.audit(draft, call, database.id());
        });
    }

    Reply detach(Call call) {
        return views.mutate(call, draft -> {
            Database database = views.find(call);
            views.authorize(call, database, "detaching");
            Env env = env(call);
            database.clients().of(env.id()).ifPresent(attachment -> {
                Map<String, @Nullable SecretBytes> removed = new HashMap<>();
                new ReadUrls(services, views).holders(database, attachment).forEach(name -> removed.put(name, null));
                if (content(database, attachment).isGenerated()) {
                    removed.put(attachment.variable(), null);
                }
                if (!removed.isEmpty()) {
                    services.secrets().setAll(draft, env, removed);
                }
                remove(draft, database, attachment);
                DatabaseViews.audit(draft, call, database.id());
            });
            draft.resource(database.id()).id("env", env.id());
        });
    }

    private void remove(Draft draft, Database database, Database.Attachment attachment) {
        policies.revoke(draft, attachment.envId(), database.envId(), Database.PORT);
        Database.Clients rest =
                new Database.Clients(database.clients().without(attachment).attachments(), views.isProtected(database));
        Edit<DatabaseEvent> edit = Databases.edit(draft, database);
        edit.update(new DatabaseEvent.AttachmentsChanged(rest));
        if (database.rotations().includes(attachment.envId())) {
            edit.append(new DatabaseEvent.RotationsChanged(
                    new Database.Rotations(database.rotations().except(attachment.envId()))));
        }
    }

    /** Each environment gets a new role, in all secrets that contain the old one. */
    void moveAll(Draft draft, Database from, Database to) {
        List<Database.Attachment> moved = new ArrayList<>();
        for (Database.Attachment old : from.clients().attachments()) {
            Env env = services.apps().envs.find(from.org(), old.envId()).orElseThrow();
            if (env.row().deleted()) {
                continue;
            }
            Database.Attachment attachment = new Database.Attachment(env.id(), old.variable(), draft.newId("pgrole"));
            services.secrets().substitute(draft, env, replacements(from, old, to, attachment), Map.of());
            policies.revoke(draft, env.id(), from.envId(), Database.PORT);
            policies.allow(draft, env, services.apps().envs.require(to.org(), to.envId()), Database.PORT);
            moved.add(attachment);
        }
        services.references().move(draft, from.id(), to.id(), _ -> true);
        boolean guarded = views.isProtected(from);
        Databases.edit(draft, from)
                .append(new DatabaseEvent.AttachmentsChanged(new Database.Clients(List.of(), guarded)));
        Databases.edit(draft, to).append(new DatabaseEvent.AttachmentsChanged(new Database.Clients(moved, guarded)));
    }

    private Env env(Call call) {

        Env env = services.apps().envs.require(call.org(), call.pathParameter("env_id"));
        Permissions.requireScope(call, "secrets:write", env.owner());
        Protection.requireAdmin(call, env, "changing secrets");
        return env;
    }

    /** What the secret of an attachment holds. */
    private enum Content {
        NOTHING,
        OWN,
        /** The attachment's URL from before a rename of the org. */
        FORMER,
        OTHER;

        boolean isGenerated() {
            return this == OWN || this == FORMER;
        }
    }

    private Content content(Database database, Database.Attachment attachment) {
        try (SecretBundle bundle = services.apps().secretDelivery.bundle(attachment.envId())) {
            SecretBytes value = bundle.values().get(attachment.variable());
            if (value == null) {
                return Content.NOTHING;
            }
            for (String host : views.hosts(database)) {
                try (SecretBytes url = url(database, attachment, host)) {
                    if (value.equals(url)) {
                        return host.equals(views.host(database)) ? Content.OWN : Content.FORMER;
                    }
                }
            }
            return Content.OTHER;
        }
    }

    /** The mesh encrypts the traffic, and some clients refuse a server without TLS unless the URL allows it. */
    private SecretBytes url(Database database, Database.Attachment attachment, String host) {
        String password = services.databases().key(database.id()).password(attachment.role());
        return SecretBytes.owning(("postgresql://" + attachment.role() + ":" + password + "@" + host + ":"
                        + Database.PORT + "/app?sslmode=disable")
                .getBytes(UTF_8));
    }
}
