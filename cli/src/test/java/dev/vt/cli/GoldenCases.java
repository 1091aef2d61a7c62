package dev.vt.cli;

import static dev.vt.cli.Things.APP;
import static dev.vt.cli.Things.ATTACHMENT;
import static dev.vt.cli.Things.BACKUP;
import static dev.vt.cli.Things.DEPLOY_1;
import static dev.vt.cli.Things.DEPLOY_2;
import static dev.vt.cli.Things.EDGE;
import static dev.vt.cli.Things.ENV;
import static dev.vt.cli.Things.EXEC;
import static dev.vt.cli.Things.INSTANCE_1;
import static dev.vt.cli.Things.INSTANCE_2;
import static dev.vt.cli.Things.NODE;
import static dev.vt.cli.Things.OPERATION;
import static dev.vt.cli.Things.ORG;
import static dev.vt.cli.Things.PROJECT;
import static dev.vt.cli.Things.RELEASE_11;
import static dev.vt.cli.Things.RELEASE_12;
import static dev.vt.cli.Things.RESTORE;
import static dev.vt.cli.Things.ROUTE;
import static dev.vt.cli.Things.SNAPSHOT;
import static dev.vt.cli.Things.TEMPLATE;
import static dev.vt.cli.Things.TOKEN;
import static dev.vt.cli.Things.VM;
import static dev.vt.cli.Things.VOLUME;
import static dev.vt.cli.Things.VOLUME_2;
import static dev.vt.cli.Things.change;
import static dev.vt.cli.Things.changes;
import static dev.vt.cli.Things.mutation;
import static dev.vt.cli.Things.page;
import static dev.vt.cli.Things.problem;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the goldens show: each command with success, unchanged, empty and the errors that people meet, as table and as JSON. */
final class GoldenCases {
    private static final String O = "/v1/orgs/" + ORG;
    private static final String E = O + "/envs/" + ENV;
    private static final String[] NONE = {};
    private static final String CANARY = "vt_pat_canary-of-the-server";

    /** @param setup what the server answers beyond the usual target */
    record Case(String name, String command, Consumer<StubApi> setup) {
        @Override
        public String toString() {
            return name;
        }
    }

    private final List<Case> cases = new ArrayList<>();

    static List<Case> all() {
        GoldenCases all = new GoldenCases();
        all.local();
        all.misuse();
        all.tenants();
        all.releases();
        all.running();
        all.routes();
        all.openings();
        all.volumes();
        all.volumeJobs();
        all.moves();
        all.secrets();
        all.work();
        all.waiting();
        all.streams();
        all.cluster();
        all.vms();
        all.networks();
        all.config();
        all.errors();
        return all.cases;
    }

    /** In words only. */
    private void text(String name, String command, Consumer<StubApi> setup) {
        cases.add(new Case(name, command, setup));
    }

    private void text(String name, String command) {
        text(name, command, api -> {});
    }

    /** As table and as JSON. */
    private void both(String name, String command, Consumer<StubApi> setup) {
        text(name, command, setup);
        int end = command.indexOf(" -- ");
        String json = end < 0 ? command + " --json" : command.substring(0, end) + " --json" + command.substring(end);
        text(name + "-json", json, setup);
    }

    private void both(String name, String command) {
        both(name, command, api -> {});
    }

    private void local() {
        both("version", "version");
        text("help", "--help");
        text("help-deploy", "deploy --help");
        text("help-orgs", "orgs --help");
        text("completion-bash", "completion bash");
        both("completion-unknown", "completion tcsh");
        both("manifest-validate", "manifest validate");
        both("manifest-invalid", "manifest validate --manifest bad.toml");
        both("manifest-not-found", "manifest validate --manifest nosuch.toml");
        text("manifest-show", "manifest show");
        text("manifest-show-env", "manifest show --env prod");
        text("manifest-fmt-check", "manifest fmt --check --manifest unformatted.toml");
        text("manifest-fmt", "manifest fmt --manifest unformatted.toml");
        both("starters-list", "starters list");
        text("starters-show", "starters show worker");
        both("starters-unknown", "starters show wbe");
        both("context-list", "context list");
        text("context-create", "context create staging --server https://vt.example.com --org acme");
        both("context-show", "context show");
        text("context-use", "context use work");
        both("context-unknown", "context use nosuch");
        text("context-delete", "context delete work");
        both("settings-list", "settings list");
        both("settings-get", "settings get org");
        both("settings-get-unset", "settings get env");
        text("settings-set", "settings set app shop");
        text("settings-set-same", "settings set org acme");
        both("settings-unknown", "settings get orgg");
        text("settings-path", "settings path");
        both(
                "auth-status",
                "auth status",
                api -> api.on(
                        "GET /v1/auth/whoami",
                        "{\"actor_type\":\"user\",\"actor_id\":\"usr_01k9ejze95es8r65rzyjka7901\",\"email\":\"ada@example.com\","
                                + "\"operator\":true,\"token\":{\"id\":\"tok_01k9ejze95es8r65rzyjka7902\",\"scopes\":[\"orgs:read\"],"
                                + "\"resource\":null,\"expires_at\":\"2030-02-01T00:00:00Z\"},\"orgs\":[]}"));
        both(
                "auth-status-expired",
                "auth status",
                api -> api.on(
                        "GET /v1/auth/whoami",
                        401,
                        problem(401, "token_expired", "the token has expired", "sign in again")));
        both(
                "auth-tokens-create",
                "auth tokens create ci --scope orgs:read",
                api -> api.on(
                        "POST /v1/auth/tokens",
                        201,
                        Things.withSecret(
                                "tokens.create",
                                "applied",
                                authToken(),
                                NONE,
                                CANARY,
                                "token=tok_01k9ejze95es8r65rzyjka7902")));
        both("auth-tokens-list", "auth tokens list", api -> api.on("GET /v1/auth/tokens", page(authToken())));
        both("auth-tokens-list-empty", "auth tokens list", api -> api.on("GET /v1/auth/tokens", page()));
        both(
                "auth-tokens-revoke",
                "auth tokens revoke tok_01k9ejze95es8r65rzyjka7902",
                api -> api.on(
                        "DELETE /v1/auth/tokens/tok_01k9ejze95es8r65rzyjka7902",
                        mutation("tokens.revoke", "applied", "null", NONE, "token=tok_01k9ejze95es8r65rzyjka7902")));
        both(
                "doctor",
                "doctor --org acme",
                api -> api.on("GET /v1/version", "{\"version\":\"0.1.0\",\"api\":\"v1\"}")
                        .on(
                                "GET /v1/capabilities",
                                "{\"version\":\"0.1.0\",\"api\":\"v1\",\"features\":[\"exec\",\"logs\"],\"schemas\":[],\"limits\":{}}")
                        .on(
                                "GET /v1/auth/whoami",
                                401,
                                problem(401, "token_revoked", "the token was revoked", "vt auth login")));
        text("api-get", "api GET /v1/orgs");
        both("api-misuse", "api GET v1/orgs");
    }

    private static String authToken() {
        return "{\"id\":\"tok_01k9ejze95es8r65rzyjka7902\",\"user_id\":\"usr_01k9ejze95es8r65rzyjka7901\",\"kind\":\"personal\","
                + "\"name\":\"ci\",\"scopes\":[\"orgs:read\"],\"resource\":null,\"expires_at\":\"2030-02-01T00:00:00Z\","
                + "\"created_at\":\"2030-01-02T03:00:00Z\",\"updated_at\":\"2030-01-02T03:00:00Z\",\"resource_version\":1}";
    }

    private void misuse() {
        both("unknown-command", "deplyo");
        both("group-without-verb", "orgs");
        both("unknown-flag", "orgs list --jsn");
        both("unknown-format", "orgs list --format yaml");
        both("bad-idempotency-key", "projects create x --idempotency-key short");
        both("bad-duration", "scale web=3 --wait --wait-timeout soon");
        both("bad-progress", "scale web=3 --wait --progress loud", GoldenCases::scaled);
        both("bad-server", "orgs list --server nonsense");
        text("flags-before-command", "--org acme --format ids projects list");
        text("verbose-target", "projects list --verbose");
    }

    private void tenants() {
        resource("org", "orgs", "acme", "/v1/orgs", "/v1/orgs/" + ORG, Things.org(), ORG);
        resource("project", "projects", "web", O + "/projects", O + "/projects/" + PROJECT, Things.project(), PROJECT);
        resource("app", "apps", "shop", O + "/apps", O + "/apps/" + APP, Things.app(), APP);
        resource("env", "envs", "prod", O + "/apps/" + APP + "/envs", E, Things.env(), ENV);
        text("orgs-list-ids", "orgs list --format ids");
        text("org-singular", "org list");
        both("target-missing", "envs list --app nosuch");
        both(
                "target-ambiguous",
                "projects describe web",
                api -> api.on(
                        "GET " + O + "/projects",
                        page(Things.project(), Things.project("prj_01k9ejze95es8r65rzyjka7929", "web"))));
        both("env-by-id", "processes list --env " + ENV, api -> api.on("GET " + E + "/processes", page()));
        text(
                "envs-protect",
                "envs protect prod",
                api -> changed(api, "PATCH " + E, "envs.update", Things.env(ENV, "prod", true), "env=" + ENV));
        text(
                "envs-unprotect",
                "envs unprotect prod",
                api -> changed(api, "PATCH " + E, "envs.update", Things.env(), "env=" + ENV));
        text("orgs-update-nothing", "orgs update acme");
    }

    /** The seven things that are the same for everything with a name. */
    private void resource(
            String kind, String plural, String name, String collection, String item, String document, String id) {
        both(plural + "-list", plural + " list");
        both(plural + "-list-empty", plural + " list", api -> {
            api.on("GET " + collection, page());
            if (kind.equals("env")) {
                api.on("GET " + O + "/apps", page(Things.app()));
            }
        });
        both(
                plural + "-describe",
                plural + " describe " + name,
                api -> api.on(
                        "GET " + O + "/events",
                        Things.events(Things.event(
                                1,
                                kind.equals("env") ? "env.created" : kind + ".created",
                                id,
                                "{\"name\":\"" + name + "\"}"))));
        both(plural + "-describe-missing", plural + " describe nosuch");
        both(
                plural + "-create",
                plural + " create " + name,
                api -> api.on(
                        "POST " + collection,
                        201,
                        mutation(
                                plural + ".create",
                                "applied",
                                document,
                                new String[] {change("create", kind, name, "", false)},
                                kind + "=" + id)));
        both(
                plural + "-create-taken",
                plural + " create " + name,
                api -> api.on(
                        "POST " + collection,
                        409,
                        problem(
                                409,
                                "name_taken",
                                "there is another " + kind + " named " + name,
                                "choose another name")));
        both(
                plural + "-update",
                plural + " update " + name + " --name other",
                api -> changed(api, "PATCH " + item, plural + ".update", document, kind + "=" + id));
        both(
                plural + "-update-same",
                plural + " update " + name + " --name " + name,
                api -> api.on(
                        "PATCH " + item, mutation(plural + ".update", "unchanged", document, NONE, kind + "=" + id)));
        both(
                plural + "-delete",
                plural + " delete " + name + " --yes",
                api -> api.on(
                        "DELETE " + item, mutation(plural + ".delete", "applied", "null", NONE, kind + "=" + id)));
        both(plural + "-delete-unconfirmed", plural + " delete " + name);
        both(
                plural + "-delete-children",
                plural + " delete " + name + " --yes",
                api -> api.on(
                        "DELETE " + item,
                        409,
                        problem(
                                409,
                                "has_children",
                                "the " + kind + " still has something in it",
                                "delete that first")));
    }

    private static void changed(StubApi api, String call, String operation, String resource, String... ids) {
        api.on(call, mutation(operation, "applied", resource, NONE, ids));
    }

    private void releases() {
        Consumer<StubApi> two = api -> api.on(
                        "GET " + O + "/apps/" + APP + "/releases",
                        page(Things.releaseSummary(RELEASE_11, 11), Things.releaseSummary(RELEASE_12, 12)))
                .on("GET " + O + "/releases/" + RELEASE_12, Things.release(RELEASE_12, 12, "low"))
                .on("GET " + O + "/releases/" + RELEASE_11, Things.release(RELEASE_11, 11, "high"));
        both("releases-list", "releases list", two);
        both("releases-list-empty", "releases list", api -> api.on("GET " + O + "/apps/" + APP + "/releases", page()));
        both("releases-describe", "releases describe v12", two);
        both("releases-describe-missing", "releases describe v13", two);
        both(
                "releases-create",
                "releases create",
                api -> api.on(
                        "POST " + O + "/apps/" + APP + "/releases",
                        201,
                        mutation(
                                "releases.create",
                                "applied",
                                Things.release(RELEASE_12, 12, "low"),
                                NONE,
                                "release=" + RELEASE_12)));
        both(
                "releases-create-same",
                "releases create",
                api -> api.on(
                        "POST " + O + "/apps/" + APP + "/releases",
                        mutation(
                                "releases.create",
                                "unchanged",
                                Things.release(RELEASE_12, 12, "low"),
                                NONE,
                                "release=" + RELEASE_12)));
        both(
                "releases-create-no-image",
                "releases create",
                api -> api.on(
                        "POST " + O + "/apps/" + APP + "/releases",
                        422,
                        problem(422, "image_not_found", "the registry has no such image", "push it first")));
        both(
                "releases-diff",
                "releases diff 11 12",
                two.andThen(
                        api -> api.on(
                                "GET " + O + "/releases/" + RELEASE_11 + "/diff",
                                "{\"from\":\"" + RELEASE_11 + "\",\"to\":\"" + RELEASE_12
                                        + "\",\"changes\":[{\"op\":\"update\",\"path\":\"/manifest/env/vars/LEVEL\",\"from\":\"high\",\"to\":\"low\"}]}")));
        both(
                "releases-diff-none",
                "releases diff 12 12 --exit-code",
                two.andThen(api -> api.on(
                        "GET " + O + "/releases/" + RELEASE_12 + "/diff",
                        "{\"from\":\"" + RELEASE_12 + "\",\"to\":\"" + RELEASE_12 + "\",\"changes\":[]}")));
        both(
                "releases-promote",
                "releases promote 12",
                two.andThen(GoldenCases::deployable).andThen(GoldenCases::deployed));
        both(
                "deploys-list",
                "deploys list",
                api -> api.on(
                        "GET " + E + "/deploys",
                        page(
                                Things.deploy(DEPLOY_1, RELEASE_11, "succeeded", ""),
                                Things.deploy(DEPLOY_2, RELEASE_12, "failed", "web does not get healthy"))));
        both("deploys-list-empty", "deploys list", api -> api.on("GET " + E + "/deploys", page()));
        both(
                "deploys-describe",
                "deploys describe " + DEPLOY_2,
                api -> api.on("GET " + O + "/deploys/" + DEPLOY_2, Things.deploy(DEPLOY_2, RELEASE_12, "rolling", ""))
                        .on(
                                "GET " + O + "/events",
                                Things.events(
                                        Things.event(
                                                8,
                                                "deploy.created",
                                                DEPLOY_2,
                                                "{\"release_id\":\"" + RELEASE_12 + "\"}"),
                                        Things.event(
                                                9, "deploy.status_changed", DEPLOY_2, "{\"status\":\"rolling\"}"))));
        both("deploys-describe-missing", "deploys describe " + DEPLOY_1);
    }

    private void running() {
        both(
                "processes-list",
                "processes list",
                api -> api.on("GET " + E + "/processes", page(Things.process(2, 1, 1, "no_capacity"))));
        both("processes-list-empty", "processes list", api -> api.on("GET " + E + "/processes", page()));
        both(
                "processes-describe",
                "processes describe web",
                api -> api.on("GET " + E + "/processes", page(Things.process(2, 2, 0, ""))));
        both(
                "processes-describe-missing",
                "processes describe api",
                api -> api.on("GET " + E + "/processes", page(Things.process(2, 2, 0, ""))));
        Consumer<StubApi> two = api -> api.on(
                "GET " + E + "/instances",
                page(
                        Things.instance(INSTANCE_2, "booting", "pulling_image"),
                        Things.instance(INSTANCE_1, "ready", "")));
        both("instances-list", "instances list", two);
        both("instances-list-status", "instances list --status booting", two);
        both("instances-list-empty", "instances list", api -> api.on("GET " + E + "/instances", page()));
        Consumer<StubApi> one = api -> api.on(
                        "GET " + O + "/instances/" + INSTANCE_1, Things.instance(INSTANCE_1, "failed", "crash_loop"))
                .on(
                        "GET " + O + "/events",
                        Things.events(Things.event(
                                3,
                                "instance.status_changed",
                                INSTANCE_1,
                                "{\"status\":\"failed\",\"reason_code\":\"crash_loop\"}")))
                .on("GET " + E + "/logs", page(Things.log("panic: no database")));
        both("instances-describe", "instances describe " + INSTANCE_1, one);
        both("describe-instance", "describe instance " + INSTANCE_1 + " --events 0", one);
        both("describe-unknown-kind", "describe instanse x");
        both("instances-diagnose", "instances diagnose " + INSTANCE_1, one);
        both(
                "instances-restart",
                "instances restart " + INSTANCE_1,
                api -> api.on(
                        "POST " + O + "/instances/" + INSTANCE_1 + "/restart",
                        202,
                        mutation(
                                "instances.restart",
                                "applied",
                                Things.instance(INSTANCE_1, "draining", ""),
                                NONE,
                                "instance=" + INSTANCE_1)));
        both(
                "instances-restart-stopped",
                "instances restart " + INSTANCE_1,
                api -> api.on(
                        "POST " + O + "/instances/" + INSTANCE_1 + "/restart",
                        409,
                        problem(409, "instance_not_running", "the instance is stopped", "vt instances list")));
        both(
                "endpoints-list",
                "endpoints list",
                api -> api.on("GET " + E + "/endpoints", page(Things.endpoint("pending", "no_ready_backend"))));
        both(
                "endpoints-describe-unproven",
                "endpoints describe shop.example.com",
                api -> api.on("GET " + E + "/endpoints", page(Things.unproven())));
        both("endpoints-list-empty", "endpoints list", api -> api.on("GET " + E + "/endpoints", page()));
        both(
                "endpoints-describe",
                "endpoints describe shop.example.com",
                api -> api.on("GET " + E + "/endpoints", page(Things.endpoint("serving", ""))));
        both(
                "exec-sessions-list",
                "exec-sessions list",
                api -> api.on("GET " + O + "/exec-sessions", page(Things.execSession("ended"))));
        both("exec-sessions-list-empty", "exec-sessions list", api -> api.on("GET " + O + "/exec-sessions", page()));
        both(
                "exec-sessions-describe",
                "exec-sessions describe " + EXEC,
                api -> api.on("GET " + O + "/exec-sessions/" + EXEC, Things.execSession("ended")));
        both(
                "exec-revoke",
                "exec revoke " + EXEC,
                api -> api.on(
                        "DELETE " + O + "/exec-sessions/" + EXEC,
                        mutation(
                                "exec_sessions.revoke",
                                "applied",
                                Things.execSession("ended"),
                                NONE,
                                "exec_session=" + EXEC)));
        both("exec-misuse", "exec");
        both("port-forward-misuse", "port-forward --process web http");
        both(
                "port-forward-which",
                "port-forward 8080",
                api -> api.on(
                        "GET " + E + "/instances",
                        page(
                                Things.instance(INSTANCE_2, "ready", ""),
                                Things.instance(INSTANCE_1, "ready", "").replace("\"web\"", "\"db\""))));
        both(
                "port-forward-protected",
                "port-forward " + INSTANCE_1 + " 5432",
                api -> api.on(
                        "POST " + O + "/instances/" + INSTANCE_1 + "/port-forwards",
                        403,
                        problem(
                                403,
                                "protected_env",
                                "a command in a protected environment needs a reason",
                                "add --reason")));
        both(
                "exec-which",
                "exec --process web -- ls",
                two.andThen(api -> api.on(
                        "GET " + E + "/instances",
                        page(Things.instance(INSTANCE_2, "ready", ""), Things.instance(INSTANCE_1, "ready", "")))));
        both("exec-none-ready", "exec --process web -- ls", api -> api.on("GET " + E + "/instances", page()));
        both(
                "exec-not-running",
                "exec " + INSTANCE_1 + " -- ls",
                api -> api.on(
                        "POST " + O + "/instances/" + INSTANCE_1 + "/exec",
                        409,
                        problem(409, "instance_not_running", "the instance is booting, not ready", "wait for it")));
        both(
                "exec-protected",
                "exec " + INSTANCE_1 + " -- ls",
                api -> api.on(
                        "POST " + O + "/instances/" + INSTANCE_1 + "/exec",
                        403,
                        problem(
                                403,
                                "protected_env",
                                "the environment is protected",
                                "ask an admin, and give --reason")));
    }

    private void volumes() {
        String volumes = O + "/volumes";
        String item = volumes + "/" + VOLUME;
        String attached = Things.volume("in_use", Things.attachment());
        String free = Things.volume("available", "null");
        Consumer<StubApi> one = api -> api.on("GET " + volumes, page(attached)).on("GET " + item, attached);
        Consumer<StubApi> loose = api -> api.on("GET " + volumes, page(free)).on("GET " + item, free);
        both("volumes-list", "volumes list", one);
        both("volumes-list-empty", "volumes list", api -> api.on("GET " + volumes, page()));
        both("volumes-describe", "volumes describe shop-prod-data --events 0", one);
        both("volumes-describe-missing", "volumes describe nosuch", one);
        both(
                "volumes-create",
                "volumes create shop-prod-data --size 20Gi --process db --path /var/lib/shop",
                api -> api.on(
                        "POST " + volumes,
                        201,
                        mutation(
                                "volumes.create",
                                "applied",
                                attached,
                                new String[] {
                                    change("create", "volume", "shop-prod-data", "created", false),
                                    change("create", "attachment", "shop-prod-data -> db:/var/lib/shop", "", false)
                                },
                                "volume=" + VOLUME)));
        both(
                "volumes-create-full",
                "volumes create more --size 20Gi",
                api -> api.on(
                        "POST " + volumes,
                        409,
                        problem(
                                409,
                                "pool_low_space",
                                "no storage pool has room for 20Gi",
                                "delete volumes that are not needed, or add a node")));
        both("volumes-create-misuse", "volumes create more --size 20GB");
        both("volumes-create-half", "volumes create more --size 20Gi --process db");
        both(
                "volumes-update",
                "volumes update shop-prod-data --backup false",
                one.andThen(api -> changed(api, "PATCH " + item, "volumes.update", attached, "volume=" + VOLUME)));
        both("volumes-update-nothing", "volumes update shop-prod-data", one);
        both(
                "volumes-resize",
                "volumes resize shop-prod-data --size 40Gi",
                one.andThen(api ->
                        changed(api, "POST " + item + "/resize", "volumes.resize", attached, "volume=" + VOLUME)));
        both(
                "volumes-delete",
                "volumes delete shop-prod-data --yes",
                loose.andThen(api -> api.on(
                        "DELETE " + item, mutation("volumes.delete", "applied", "null", NONE, "volume=" + VOLUME))));
        both("volumes-delete-unconfirmed", "volumes delete shop-prod-data", loose);
        both(
                "volumes-delete-attached",
                "volumes delete shop-prod-data --yes",
                one.andThen(api -> api.on(
                        "DELETE " + item,
                        409,
                        problem(409, "volume_in_use", "the volume is attached", "vt volumes detach " + ATTACHMENT))));
        both("volumes-undelete", "volumes undelete shop-prod-data", api -> {
            api.on("GET " + volumes, page(Things.volume("deleting", "null")));
            changed(api, "POST " + item + "/undelete", "volumes.undelete", free, "volume=" + VOLUME);
        });
        both(
                "volumes-attach",
                "volumes attach shop-prod-data --process db --path /var/lib/shop",
                loose.andThen(api -> api.on(
                        "POST " + E + "/attachments",
                        201,
                        mutation(
                                "attachments.create",
                                "applied",
                                Things.attachment(),
                                new String[] {
                                    change("create", "attachment", "shop-prod-data -> db:/var/lib/shop", "", false)
                                },
                                "attachment=" + ATTACHMENT))));
        both(
                "volumes-detach",
                "volumes detach shop-prod-data --drain --yes",
                one.andThen(api -> api.on(
                        "DELETE " + O + "/attachments/" + ATTACHMENT,
                        mutation("attachments.delete", "applied", "null", NONE, "attachment=" + ATTACHMENT))));
        both("volumes-detach-free", "volumes detach shop-prod-data --yes", loose);
        both(
                "volumes-replace",
                "volumes replace " + ATTACHMENT + " shop-prod-data",
                one.andThen(api -> api.on(
                        "POST " + O + "/attachments/" + ATTACHMENT + "/replace",
                        201,
                        mutation(
                                "attachments.replace",
                                "applied",
                                Things.attachment(),
                                NONE,
                                "attachment=" + ATTACHMENT))));
    }

    private void moves() {
        String volume = O + "/volumes/" + VOLUME;
        Consumer<StubApi> one =
                api -> api.on("GET " + O + "/volumes", page(Things.volume("in_use", Things.attachment())))
                        .on("GET " + O + "/moves", page(Things.move("running", "saving")))
                        .on("GET " + O + "/moves/" + Things.MOVE, Things.move("running", "saving"));
        String to = " --to " + Things.NODE_2;
        both(
                "volumes-move",
                "volumes move shop-prod-data --yes" + to,
                one.andThen(api -> api.on(
                        "POST " + volume + "/move",
                        202,
                        mutation(
                                "volumes.move",
                                "applied",
                                Things.move("running", "copying"),
                                NONE,
                                "volume=" + VOLUME,
                                "move=" + Things.MOVE))));
        both("volumes-move-unconfirmed", "volumes move shop-prod-data" + to, one);
        text(
                "volumes-move-measured",
                "volumes move shop-prod-data" + to,
                api -> api.on(
                        "GET " + O + "/volumes",
                        page(Things.volume("in_use", Things.attachment())
                                .replace(
                                        "\"status_since\"",
                                        "\"recovery\":{\"last_backup_id\":\"" + BACKUP
                                                + "\",\"last_backup_at\":\"2030-01-02T03:04:05Z\",\"backup_seconds\":12,"
                                                + "\"restore_seconds\":30},\"status_since\""))));
        both(
                "volumes-move-there",
                "volumes move shop-prod-data --to " + Things.NODE,
                one.andThen(api -> api.on(
                        "POST " + volume + "/move",
                        mutation("volumes.move", "unchanged", "null", NONE, "volume=" + VOLUME))));
        both(
                "volumes-adopt",
                "volumes adopt shop-prod-data --node " + Things.NODE_2 + " --pool fast",
                one.andThen(api -> api.on(
                        "POST " + volume + "/adopt",
                        mutation(
                                "volumes.adopt",
                                "applied",
                                Things.volume("creating", Things.attachment()),
                                NONE,
                                "volume=" + VOLUME))));
        both("moves-list", "moves list", one);
        text("moves-describe", "moves describe " + Things.MOVE + " --events 0", one);
        both(
                "moves-cancel",
                "moves cancel " + Things.MOVE,
                one.andThen(api -> api.on(
                        "POST " + O + "/moves/" + Things.MOVE + "/cancel",
                        mutation(
                                "moves.cancel",
                                "applied",
                                Things.move("cancelled", "saving"),
                                NONE,
                                "move=" + Things.MOVE))));
    }

    private void vms() {
        String item = "/v1/vms/" + VM;
        String running = Things.vm("running");
        String stopped = Things.vm("stopped");
        Consumer<StubApi> one = api -> api.on("GET /v1/vms", page(running)).on("GET " + item, running);
        both("vms-list", "vms list", one);
        both("vms-list-empty", "vms list", api -> api.on("GET /v1/vms", page()));
        both("vms-describe", "vms describe db --events 0", one);
        both("vms-describe-missing", "vms describe nosuch", one);
        String refused = Things.vm("error")
                .replace(
                        "\"reason_code\":null,\"detail\":null",
                        "\"reason_code\":\"disk_refused\",\"detail\":\"the image has no disk\"");
        Consumer<StubApi> failed = api -> api.on("GET /v1/vms", page(refused))
                .on(
                        "GET /v1/cluster/events",
                        Things.events(Things.event(
                                3,
                                "vm.status_changed",
                                VM,
                                "{\"status\":\"error\",\"reason_code\":\"disk_refused\"}")));
        text("vms-describe-refused", "vms describe db", failed);
        text("wait-vm-refused", "wait vm db", failed);
        both(
                "vms-create",
                "vms create db --image registry.example.com/db:17 --cpu 2 --memory 2Gi --disk 20Gi --label team=shop"
                        + " --start",
                api -> api.on(
                        "POST /v1/vms",
                        201,
                        mutation(
                                "vms.create",
                                "applied",
                                Things.vm("scheduling"),
                                new String[] {change("create", "vm", "db", "", false)},
                                "vm=" + VM)));
        both("vms-create-misuse", "vms create db --image registry.example.com/db:17 --memory 2GB");
        both(
                "vms-update",
                "vms update db --memory 4Gi --protect",
                one.andThen(api -> changed(api, "PATCH " + item, "vms.update", stopped, "vm=" + VM)));
        both("vms-update-nothing", "vms update db", one);
        both(
                "vms-stop",
                "vms stop db --grace 5s",
                one.andThen(api -> changed(api, "POST " + item + "/stop", "vms.stop", running, "vm=" + VM)));
        both(
                "vms-pause-stopped",
                "vms pause db",
                one.andThen(api -> api.on(
                        "POST " + item + "/pause",
                        409,
                        problem(
                                409,
                                "vm_state",
                                "a VM that is stopped cannot pause; it can: start, update, delete",
                                ""))));
        for (String action : List.of("start", "reboot", "resume")) {
            both(
                    "vms-" + action,
                    "vms " + action + " db",
                    one.andThen(
                            api -> changed(api, "POST " + item + "/" + action, "vms." + action, running, "vm=" + VM)));
        }
        both(
                "vms-delete",
                "vms delete db --force --yes",
                one.andThen(api -> changed(api, "DELETE " + item, "vms.delete", "null", "vm=" + VM)));
        both("vms-delete-unconfirmed", "vms delete db", one);
        both(
                "vms-logs",
                "vms logs db --limit 5",
                one.andThen(api -> api.on(
                        "GET " + item + "/logs",
                        page(
                                "{\"type\":\"log\",\"ts\":\"2030-01-02T03:04:05Z\",\"process_type\":\"db\",\"instance_id\":\""
                                        + VM + "\",\"stream\":\"stdout\",\"line\":\"ready\"}"))));
        both("wait-vm", "wait vm db", one);
        disks(item, one);
    }

    private void disks(String item, Consumer<StubApi> vm) {
        String operation = "operation=" + OPERATION;
        Consumer<StubApi> one = vm.andThen(api -> api.on("GET " + item + "/snapshots", page(Things.vmSnapshot()))
                .on("GET /v1/templates", page(Things.template()))
                .on("GET /v1/templates/" + TEMPLATE, Things.template())
                .on("GET /v1/operations", page(Things.operation("running")))
                .on("GET /v1/operations/" + OPERATION, Things.operation("succeeded")));
        both("vms-snapshots", "vms snapshots db", one);
        both(
                "vms-snapshot",
                "vms snapshot db --note before-18",
                one.andThen(api -> changed(
                        api,
                        "POST " + item + "/snapshots",
                        "vm_snapshots.create",
                        Things.vmSnapshot(),
                        "vm=" + VM,
                        "snapshot=" + SNAPSHOT,
                        operation)));
        both(
                "vms-snapshot-busy",
                "vms snapshot db",
                one.andThen(api -> api.on(
                        "POST " + item + "/snapshots",
                        409,
                        problem(
                                409,
                                "vm_busy",
                                "the VM is busy with " + OPERATION + " (clone)",
                                "wait for it: vt wait operation " + OPERATION))));
        both(
                "vms-delete-snapshot",
                "vms delete-snapshot db " + SNAPSHOT + " --yes",
                one.andThen(api -> changed(
                        api, "DELETE " + item + "/snapshots/" + SNAPSHOT, "vm_snapshots.delete", "null", "vm=" + VM)));
        both(
                "vms-revert",
                "vms revert db --yes",
                one.andThen(api -> changed(
                        api, "POST " + item + "/revert", "vms.revert", Things.vm("stopped"), "vm=" + VM, operation)));
        both(
                "vms-clone",
                "vms clone db db2 --start",
                one.andThen(api -> changed(
                        api, "POST " + item + "/clone", "vms.clone", Things.vm("creating"), "vm=" + VM, operation)));
        both(
                "vms-migrate",
                "vms migrate db --to n1",
                one.andThen(api -> changed(
                        api.on("GET /v1/nodes", page(Things.node("active"))),
                        "POST " + item + "/migrate",
                        "vms.migrate",
                        Things.vm("stopped"),
                        "vm=" + VM,
                        operation)));
        both("templates-list", "templates list", one);
        both(
                "templates-create",
                "templates create golden --from db",
                one.andThen(api -> changed(
                        api,
                        "POST /v1/templates",
                        "templates.create",
                        Things.template(),
                        "template=" + TEMPLATE,
                        operation)));
        both(
                "templates-update",
                "templates update golden --protect",
                one.andThen(api -> changed(
                        api,
                        "PATCH /v1/templates/" + TEMPLATE,
                        "templates.update",
                        Things.template(),
                        "template=" + TEMPLATE)));
        both(
                "vms-create-of-a-template",
                "vms create web --template golden --memory 1Gi",
                one.andThen(api ->
                        changed(api, "POST /v1/vms", "vms.create", Things.vm("creating"), "vm=" + VM, operation)));
        both("vms-create-of-nothing", "vms create web", one);
        both("operations-list", "operations list", one);
        both(
                "operations-cancel",
                "operations cancel " + OPERATION,
                one.andThen(api -> changed(
                        api,
                        "POST /v1/operations/" + OPERATION + "/cancel",
                        "operations.cancel",
                        Things.operation("failed"),
                        operation)));
        both("wait-operation", "wait operation " + OPERATION, one);
    }

    private static String lost(@Nullable String backup, int seconds) {
        return "{\"volume_id\":\"" + (backup == null ? VOLUME_2 : VOLUME) + "\",\"org_id\":\"" + ORG
                + "\",\"env_id\":null,"
                + "\"name\":\"data\",\"size_bytes\":1073741824,\"status\":\"in_use\",\"process_type\":\"db\","
                + "\"last_backup_id\":" + (backup == null ? "null" : "\"" + backup + "\"") + ",\"last_backup_at\":"
                + (backup == null ? "null" : "\"2030-01-02T00:34:05Z\"") + ",\"loss_seconds\":"
                + (backup == null ? "null" : Integer.toString(seconds)) + "}";
    }

    private void volumeJobs() {
        both("pools-list", "pools list", api -> api.on("GET /v1/pools", """
                {"items":[
                {"node_id":"%1$s","node_name":"worker","name":"default","kind":"dir","method":"reflink","state":"filling","detail":null,
                 "capacity_bytes":500107862016,"allocated_bytes":429496729600,"free_bytes":81604378112},
                {"node_id":"%1$s","node_name":"worker","name":"slow","kind":"dir","method":"copy","state":"degraded","detail":"io_error",
                 "capacity_bytes":0,"allocated_bytes":0,"free_bytes":null}]}""".formatted(NODE)));
        both(
                "nodes-impact",
                "nodes impact " + NODE,
                api -> api.on("GET /v1/nodes/" + NODE, Things.node("active"))
                        .on(
                                "GET /v1/nodes/" + NODE + "/impact",
                                "{\"node_id\":\"" + NODE + "\",\"volumes\":[" + lost(BACKUP, 9000) + "," + lost(null, 0)
                                        + "]}"));
        String volume = O + "/volumes/" + VOLUME;
        Consumer<StubApi> one =
                api -> api.on("GET " + O + "/volumes", page(Things.volume("in_use", Things.attachment())))
                        .on("GET " + volume + "/snapshots", page(Things.snapshot()))
                        .on("GET " + volume + "/backups", page(Things.backup()))
                        .on("GET " + O + "/snapshots/" + SNAPSHOT, Things.snapshot())
                        .on("GET " + O + "/backups/" + BACKUP, Things.backup())
                        .on("GET " + O + "/restores/" + RESTORE, Things.restore())
                        .on("GET " + O + "/restores", page(Things.restore()));
        both("snapshots-list", "snapshots list --volume shop-prod-data", one);
        both("snapshots-list-misuse", "snapshots list");
        text("snapshots-describe", "snapshots describe " + SNAPSHOT + " --events 0", one);
        both(
                "snapshots-create",
                "snapshots create --volume shop-prod-data --note before-the-change",
                one.andThen(api -> api.on(
                        "POST " + volume + "/snapshots",
                        202,
                        mutation(
                                "snapshots.create",
                                "applied",
                                Things.snapshot(),
                                NONE,
                                "volume=" + VOLUME,
                                "snapshot=" + SNAPSHOT))));
        both(
                "snapshots-create-running",
                "snapshots create --volume shop-prod-data",
                one.andThen(api -> api.on(
                        "POST " + volume + "/snapshots",
                        409,
                        problem(
                                409,
                                "snapshot_in_progress",
                                "another snapshot of the volume is being made",
                                "wait until it has ended"))));
        both(
                "snapshots-delete",
                "snapshots delete " + SNAPSHOT + " --yes",
                one.andThen(api -> api.on(
                        "DELETE " + O + "/snapshots/" + SNAPSHOT,
                        mutation("snapshots.delete", "applied", "null", NONE, "snapshot=" + SNAPSHOT))));
        both("backups-list", "backups list --volume shop-prod-data", one);
        text("backups-describe", "backups describe " + BACKUP + " --events 0", one);
        both(
                "backups-create",
                "backups create --volume shop-prod-data",
                one.andThen(api -> api.on(
                        "POST " + volume + "/backups",
                        202,
                        mutation(
                                "backups.create",
                                "applied",
                                Things.backup(),
                                NONE,
                                "volume=" + VOLUME,
                                "backup=" + BACKUP))));
        both(
                "backups-verify",
                "backups verify " + BACKUP,
                api -> api.on(
                        "POST " + O + "/backups/" + BACKUP + "/verify",
                        202,
                        mutation(
                                "backups.verify",
                                "applied",
                                Things.restore(),
                                new String[] {
                                    change("create", "volume", "drill-01k9ejze95es8r65rzyjka7905", "created", false)
                                },
                                "backup=" + BACKUP,
                                "volume=" + VOLUME_2,
                                "restore=" + RESTORE)));
        both("restores-list", "restores list", one);
        both("restores-list-empty", "restores list", api -> api.on("GET " + O + "/restores", page()));
        text("restores-describe", "restores describe " + RESTORE + " --events 0", one);
        both(
                "restores-create",
                "restores create --backup " + BACKUP + " --name restored",
                api -> api.on(
                        "POST " + O + "/restores",
                        202,
                        mutation(
                                "restores.create",
                                "applied",
                                Things.restore(),
                                new String[] {change("create", "volume", "restored", "created", false)},
                                "backup=" + BACKUP,
                                "volume=" + VOLUME_2,
                                "restore=" + RESTORE)));
        both(
                "restores-create-unusable",
                "restores create --backup " + BACKUP,
                api -> api.on(
                        "POST " + O + "/restores",
                        409,
                        problem(
                                409,
                                "backup_not_usable",
                                "the backup is running",
                                "vt wait backup " + BACKUP + " --for succeeded")));
    }

    private void networks() {
        String item = "/v1/networks/" + Things.NETWORK;
        String member = "{\"vm_id\":\"" + VM + "\",\"ipv6\":\"fd55::1\",\"ipv4\":\"10.9.0.1\"}";
        Consumer<StubApi> one = api -> api.on("GET /v1/networks", page(Things.network(member)))
                .on("GET " + item, Things.network(member))
                .on("GET /v1/vms", page(Things.vm("stopped")));
        both("networks-list", "networks list", one);
        both("networks-describe", "networks describe lan --events 0", one);
        both(
                "networks-create",
                "networks create lan --cidr4 10.9.0.0/24",
                api -> api.on(
                        "POST /v1/networks",
                        201,
                        mutation(
                                "networks.create",
                                "applied",
                                Things.network(""),
                                new String[] {change("create", "network", "lan", "", false)},
                                "network=" + Things.NETWORK)));
        both(
                "networks-update",
                "networks update lan --name wan --span node --mtu 9000",
                one.andThen(api -> changed(
                        api, "PATCH " + item, "networks.update", Things.network(""), "network=" + Things.NETWORK)));
        both("networks-update-of-nothing", "networks update lan", one);
        both(
                "networks-join",
                "networks join lan db --ipv4 10.9.0.1",
                one.andThen(api -> changed(
                        api,
                        "POST " + item + "/vms",
                        "networks.join",
                        Things.network(member),
                        "network=" + Things.NETWORK)));
        both(
                "networks-leave",
                "networks leave lan db",
                one.andThen(api -> changed(
                        api,
                        "DELETE " + item + "/vms/" + VM,
                        "networks.leave",
                        Things.network(""),
                        "network=" + Things.NETWORK)));
        both(
                "networks-delete-used",
                "networks delete lan --yes",
                one.andThen(api -> api.on(
                        "DELETE " + item,
                        409,
                        problem(409, "network_in_use", "VMs are in the network: 1", "vt networks leave lan VM"))));
    }

    private void openings() {
        Consumer<StubApi> one = api -> api.on("GET " + E + "/network-policies", page(Things.networkPolicy()))
                .on("GET " + O + "/network-policies/" + Things.POLICY, Things.networkPolicy());
        both("network-policies-list", "network-policies list", one);
        both(
                "network-policies-list-empty",
                "network-policies list",
                api -> api.on("GET " + E + "/network-policies", page()));
        both(
                "network-policies-create",
                "network-policies create --from prod --port 5432",
                api -> api.on(
                        "POST " + E + "/network-policies",
                        201,
                        mutation(
                                "network_policies.create",
                                "applied",
                                Things.networkPolicy(),
                                new String[] {change("create", "network_policy", "prod -> prod:5432", "created", false)
                                },
                                "network_policy=" + Things.POLICY)));
        both(
                "network-policies-delete",
                "network-policies delete " + Things.POLICY + " --yes",
                one.andThen(api -> api.on(
                        "DELETE " + O + "/network-policies/" + Things.POLICY,
                        mutation(
                                "network_policies.delete",
                                "applied",
                                "null",
                                NONE,
                                "network_policy=" + Things.POLICY))));
        String rule = "{\"cidr\":\"2001:db8::/32\",\"port\":443}";
        both(
                "egress-show",
                "egress show",
                api -> api.on("GET " + E + "/egress", Things.egress("list", rule, "{\"mode\":\"none\",\"rules\":[]}")));
        both(
                "egress-set",
                "egress set list --allow [2001:db8::/32]:443",
                api -> api.on(
                        "PUT " + E + "/egress",
                        mutation(
                                "egress.set",
                                "applied",
                                Things.egress("list", rule, "{\"mode\":\"list\",\"rules\":[" + rule + "]}"),
                                NONE,
                                "env=" + Things.ENV)));
        text("egress-set-misuse", "egress set list --allow 2001:db8::1");
        both("ipv4-status", "ipv4 status", api -> api.on("GET " + E + "/ipv4", Things.ipv4(true)));
        text("ipv4-status-off", "ipv4 status", api -> api.on("GET " + E + "/ipv4", Things.ipv4(false)));
        both(
                "ipv4-enable",
                "ipv4 enable",
                api -> api.on(
                        "PUT " + E + "/ipv4",
                        mutation("ipv4.enable", "applied", Things.ipv4(true), NONE, "env=" + Things.ENV)));
        both(
                "ipv4-enable-exhausted",
                "ipv4 enable",
                api -> api.on(
                        "PUT " + E + "/ipv4",
                        409,
                        problem(
                                409,
                                "ipv4_pool_exhausted",
                                "every IPv4 address of the pool is taken or cools down",
                                "an operator adds some to network.ipv4_pool")));
        both(
                "ipv4-disable",
                "ipv4 disable --yes",
                api -> api.on(
                        "DELETE " + E + "/ipv4",
                        mutation("ipv4.disable", "applied", Things.ipv4(false), NONE, "env=" + Things.ENV)));
    }

    private void routes() {
        Consumer<StubApi> one = api -> api.on("GET " + E + "/routes", page(Things.route()))
                .on("GET " + O + "/routes/" + ROUTE, Things.route());
        both("routes-list", "routes list", one);
        both("routes-list-empty", "routes list", api -> api.on("GET " + E + "/routes", page()));
        both("routes-describe", "routes describe shop.example.com", one);
        text("routes-describe-other-spelling", "routes describe Shop.EXAMPLE.com.:443", one);
        both("routes-describe-missing", "routes describe nosuch.example.com", one);
        String create = "routes create --hostname shop.example.com --process web --target-port 8443";
        both(
                "routes-create",
                create,
                api -> api.on(
                        "POST " + E + "/routes",
                        201,
                        mutation(
                                "routes.create",
                                "applied",
                                Things.route(),
                                new String[] {change("create", "route", "shop.example.com:443 -> web:8443", "", false)},
                                "route=" + ROUTE)));
        both(
                "routes-create-taken",
                create,
                api -> api.on(
                        "POST " + E + "/routes",
                        409,
                        problem(
                                409,
                                "hostname_taken",
                                "hostname shop.example.com is already in use",
                                "choose another name, or delete the route that holds it")));
        both("routes-create-misuse", "routes create --hostname shop.example.com");
        both(
                "routes-update",
                "routes update shop.example.com --process api --target-port https --proxy-protocol v2"
                        + " --backend-expects-proxy --max-connections 100 --terminate-on-delete true",
                one.andThen(api -> changed(
                        api, "PATCH " + O + "/routes/" + ROUTE, "routes.update", Things.route(), "route=" + ROUTE)));
        both("routes-update-nothing", "routes update shop.example.com", one);
        both(
                "routes-delete",
                "routes delete shop.example.com --yes",
                one.andThen(api -> api.on(
                        "DELETE " + O + "/routes/" + ROUTE,
                        mutation("routes.delete", "applied", "null", NONE, "route=" + ROUTE))));
        both("routes-delete-unconfirmed", "routes delete shop.example.com", one);
    }

    private void secrets() {
        Consumer<StubApi> two = api -> api.on("GET " + E + "/secrets", Things.secrets(2));
        both("secrets-list", "secrets list", two);
        both("secrets-list-empty", "secrets list", api -> api.on("GET " + E + "/secrets", Things.secrets(0)));
        both(
                "secrets-versions",
                "secrets versions",
                api -> api.on("GET " + E + "/secrets/versions", page(Things.secretVersion())));
        both("secrets-versions-empty", "secrets versions", api -> api.on("GET " + E + "/secrets/versions", page()));
        both(
                "secrets-status",
                "secrets status",
                two.andThen(api -> api.on("GET " + E + "/instances", page(Things.instance(INSTANCE_1, "ready", "")))));
        both(
                "secrets-status-closed",
                "secrets status",
                api -> api.on("GET " + E + "/secrets", Things.secrets(0)).on("GET " + E + "/instances", page()));
        both("secrets-render", "secrets render", two);
        both("secrets-validate", "secrets validate --from -");
        both(
                "secrets-set-stdin",
                "secrets set TOKEN -",
                api -> secretsChanged(api, "PATCH " + E + "/secrets", "secrets.set"));
        both(
                "secrets-set-file",
                "secrets set A=@secret.txt B=@secret.txt --if-version 1",
                api -> secretsChanged(api, "PATCH " + E + "/secrets", "secrets.set"));
        both("secrets-set-prompt", "secrets set TOKEN");
        // SE10
        both("secrets-set-argument", "secrets set DATABASE_URL=postgres");
        both("secrets-set-key", "secrets set database-url=-");
        both(
                "secrets-set-conflict",
                "secrets set A=@secret.txt --if-version 1",
                api -> api.on(
                        "PATCH " + E + "/secrets",
                        412,
                        problem(
                                412,
                                "version_conflict",
                                "the secrets are at another version",
                                "look at them again",
                                "{\"current_version\":2}",
                                "")));
        both(
                "secrets-unset",
                "secrets unset TOKEN",
                api -> secretsChanged(api, "PATCH " + E + "/secrets", "secrets.set"));
        both(
                "secrets-import",
                "secrets import --from -",
                api -> secretsChanged(api, "PUT " + E + "/secrets", "secrets.import"));
        both("secrets-import-no-file", "secrets import --from nosuch.env");
        both("secrets-import-invalid", "secrets import --from bad.env");
        both(
                "secrets-confirm",
                "secrets confirm --none",
                api -> secretsChanged(api, "POST " + E + "/secrets/confirm-none", "secrets.confirm_none"));
        both(
                "secrets-confirm-refused",
                "secrets confirm --none",
                api -> api.on(
                        "POST " + E + "/secrets/confirm-none",
                        409,
                        problem(409, "invalid_state", "the environment has variables", "unset them first")));
        both(
                "secrets-rotate",
                "secrets rotate TOKEN --generate 32",
                api -> secretsChanged(api, "POST " + E + "/secrets/rotate", "secrets.rotate"));
        both("secrets-rotate-misuse", "secrets rotate TOKEN");
        both(
                "secrets-rollback",
                "secrets rollback --to 1",
                api -> secretsChanged(api, "POST " + E + "/secrets/rollback", "secrets.rollback"));
        both(
                "secrets-diff",
                "secrets diff 1 --exit-code",
                api -> api.on(
                        "GET " + E + "/secrets/diff",
                        "{\"added\":[\"A\"],\"removed\":[],\"changed\":[\"B\"],\"same\":[\"C\"],\"restarts\":[]}"));
        both(
                "secrets-preview",
                "secrets preview --from -",
                api -> api.on(
                        "POST " + E + "/secrets/preview",
                        "{\"added\":[\"A\"],\"removed\":[],\"changed\":[\"B\"],\"same\":[],\"restarts\":[\"web\"]}"));
    }

    private static void secretsChanged(StubApi api, String call, String operation) {
        api.on(
                call,
                mutation(
                        operation,
                        "applied",
                        Things.secrets(2),
                        NONE,
                        "env=" + ENV,
                        "secret_bundle=" + Things.SECRETS));
    }

    private void work() {
        both("launch", "launch --image registry.example.com/shop:1 --name shop --project web --dir new");
        both("launch-there", "launch --image registry.example.com/shop:1 --name shop --project web");
        both(
                "launch-starter",
                "launch --image registry.example.com/shop:1 --name shop --project web --starter wbe --dir new");
        both("plan", "plan", api -> api.on("POST " + E + "/plan", Things.plan(changes())));
        both("plan-exit-code", "plan --exit-code", api -> api.on("POST " + E + "/plan", Things.plan(changes())));
        both("plan-empty", "plan --exit-code", api -> api.on("POST " + E + "/plan", Things.plan()));
        text(
                "plan-verbose",
                "plan --verbose",
                api -> api.on("POST " + E + "/plan", Things.plan(change("same", "process", "web", "", false))));
        text(
                "plan-values",
                "plan --show-values",
                api -> api.on("POST " + E + "/plan", Things.plan(changes()))
                        .on("GET " + E + "/processes", page(Things.process(2, 2, 0, "")))
                        .on("GET " + O + "/releases/" + RELEASE_12, Things.release(RELEASE_12, 12, "low")));
        both("deploy", "deploy", api -> deployed(deployable(api)));
        text("deploy-ids", "deploy --format ids", api -> deployed(deployable(api)));
        both("deploy-dry-run", "deploy --dry-run", api -> api.on("POST " + E + "/plan", Things.plan(changes())));
        both(
                "deploy-same",
                "deploy",
                api -> deployable(api)
                        .on("POST " + E + "/plan", Things.plan())
                        .on(
                                "POST " + E + "/deploys",
                                mutation(
                                        "deploys.create",
                                        "unchanged",
                                        Things.deploy(DEPLOY_2, RELEASE_12, "succeeded", ""),
                                        NONE,
                                        "env=" + ENV,
                                        "release=" + RELEASE_12,
                                        "deploy=" + DEPLOY_2)));
        both("deploy-gate", "deploy", api -> api.on("GET " + E + "/secrets", Things.secrets(0)));
        both("deploy-destructive", "deploy", api -> deployable(api).on("POST " + E + "/plan", destructive()));
        both("deploy-destructive-yes", "deploy --yes", api -> deployable(api).on("POST " + E + "/plan", destructive()));
        both(
                "deploy-destructive-allowed",
                "deploy --yes --allow-destructive",
                api -> deployed(deployable(api)).on("POST " + E + "/plan", destructive()));
        both(
                "deploy-protected",
                "deploy",
                api -> deployable(api).on("GET " + O + "/apps/" + APP + "/envs", page(Things.env(ENV, "prod", true))));
        both(
                "deploy-stale",
                "deploy --yes",
                api -> deployed(deployable(api))
                        .on("POST " + E + "/plan", Things.plan(changes()))
                        .then(
                                "POST " + E + "/plan",
                                200,
                                Things.plan(change("update", "process", "web", "release only; replaces 2", false)))
                        .on(
                                "POST " + E + "/deploys",
                                409,
                                problem(409, "plan_stale", "the plan is another one by now", "look at it again"))
                        .then("POST " + E + "/deploys", 202, deployAnswer()));
        both(
                "deploy-plan-hash",
                "deploy --plan-hash sha256:00",
                api -> deployable(api)
                        .on(
                                "POST " + E + "/deploys",
                                409,
                                problem(409, "plan_stale", "the plan is another one by now", "look at it again")));
        both("deploy-no-manifest", "deploy --manifest nosuch.toml");
        both("deploy-bad-manifest", "deploy --manifest bad.toml");
        both(
                "deploy-no-release",
                "deploy --release v13",
                api -> deployable(api).on("GET " + O + "/apps/" + APP + "/releases", page()));
        both("deploy-both-sources", "deploy --release v12 --image x/y:1");
        both("rollback", "rollback", api -> rolledBack(api));
        both(
                "rollback-to",
                "rollback --to 11",
                api -> rolledBack(api)
                        .on("GET " + O + "/apps/" + APP + "/releases", page(Things.releaseSummary(RELEASE_11, 11))));
        both("rollback-never", "rollback", api -> api.on("GET " + E + "/deploys", page()));
        both(
                "rollback-none",
                "rollback",
                api -> api.on("GET " + E + "/deploys", page(Things.deploy(DEPLOY_1, RELEASE_11, "succeeded", ""))));
        both("scale", "scale web=3", GoldenCases::scaled);
        both(
                "scale-same",
                "scale web=3",
                api -> api.on(
                        "PATCH " + E + "/scale", mutation("scale.set", "unchanged", scale(3), NONE, "env=" + ENV)));
        both("scale-misuse", "scale web=many");
        both(
                "scale-unknown",
                "scale wbe=3",
                api -> api.on(
                        "PATCH " + E + "/scale",
                        409,
                        problem(
                                409,
                                "unknown_process_type",
                                "the environment runs no process type wbe; did you mean web?",
                                "",
                                "{\"process_types\":[\"web\",\"worker\"]}",
                                "")));
        both(
                "restart",
                "restart --process web",
                api -> api.on(
                        "POST " + E + "/restarts",
                        202,
                        mutation("restarts.create", "applied", scale(2), NONE, "env=" + ENV)));
        Consumer<StubApi> running =
                api -> api.on("GET " + E + "/processes", page(Things.process(2, 1, 1, "no_capacity")))
                        .on(
                                "GET " + E + "/instances",
                                page(
                                        Things.instance(INSTANCE_1, "ready", ""),
                                        Things.instance(INSTANCE_2, "booting", "pulling_image")))
                        .on("GET " + E + "/endpoints", page(Things.endpoint("serving", "")))
                        .on("GET " + E + "/deploys", page(Things.deploy(DEPLOY_2, RELEASE_12, "rolling", "")));
        both("status", "status", running);
        both(
                "status-empty",
                "status",
                api -> api.on("GET " + E + "/processes", page())
                        .on("GET " + E + "/instances", page())
                        .on("GET " + E + "/endpoints", page())
                        .on("GET " + E + "/deploys", page()));
    }

    private static String destructive() {
        return Things.plan(
                change("update", "process", "web", "memory 256Mi -> 512Mi", false),
                change("delete", "route", "old.example.com:443", "", true));
    }

    private static StubApi deployable(StubApi api) {
        return api.on("GET " + E + "/secrets", Things.secrets(2))
                .on("POST " + E + "/plan", Things.plan(changes()))
                .on(
                        "POST " + O + "/apps/" + APP + "/releases",
                        201,
                        mutation(
                                "releases.create",
                                "applied",
                                Things.release(RELEASE_12, 12, "low"),
                                NONE,
                                "release=" + RELEASE_12));
    }

    private static StubApi deployed(StubApi api) {
        return api.on("POST " + E + "/deploys", 202, deployAnswer());
    }

    private static String deployAnswer() {
        return mutation(
                "deploys.create",
                "applied",
                Things.deploy(DEPLOY_2, RELEASE_12, "queued", ""),
                changes(),
                "env=" + ENV,
                "release=" + RELEASE_12,
                "deploy=" + DEPLOY_2);
    }

    private static StubApi rolledBack(StubApi api) {
        return api.on(
                        "GET " + E + "/deploys",
                        page(
                                Things.deploy(DEPLOY_2, RELEASE_12, "failed", "unhealthy"),
                                Things.deploy(DEPLOY_1, RELEASE_11, "succeeded", "")))
                .on("GET " + O + "/releases/" + RELEASE_11, Things.release(RELEASE_11, 11, "high"))
                .on(
                        "POST " + O + "/deploys/" + DEPLOY_2 + "/rollbacks",
                        202,
                        mutation(
                                "rollbacks.create",
                                "applied",
                                Things.deploy("dep_01k9ejzeaae4ma4jz41b93y213", RELEASE_11, "queued", ""),
                                NONE,
                                "env=" + ENV,
                                "release=" + RELEASE_11,
                                "deploy=dep_01k9ejzeaae4ma4jz41b93y213"));
    }

    private static StubApi scaled(StubApi api) {
        return api.on("PATCH " + E + "/scale", mutation("scale.set", "applied", scale(3), NONE, "env=" + ENV));
    }

    private static String scale(int desired) {
        return "{\"env_id\":\"" + ENV + "\",\"org_id\":\"" + ORG
                + "\",\"resource_version\":4,\"processes\":[{\"process_type\":\"web\",\"desired\":" + desired
                + ",\"wanted\":" + desired
                + ",\"min\":1,\"max\":5}]}";
    }

    private void waiting() {
        Consumer<StubApi> rolling = api -> deployed(deployable(api))
                .on(
                        "GET " + O + "/events/stream",
                        "{\"type\":\"event\",\"ts\":\"2030-01-02T03:04:05Z\",\"event_id\":48214}\n")
                .on("GET " + E + "/processes", page(Things.process(2, 1, 1, "")))
                .then("GET " + E + "/processes", 200, page(Things.process(2, 2, 0, "")))
                .on("GET " + E + "/instances", page(Things.instance(INSTANCE_2, "booting", "")));
        both(
                "deploy-wait",
                "deploy --wait",
                rolling.andThen(api -> api.on(
                                "GET " + O + "/deploys/" + DEPLOY_2, Things.deploy(DEPLOY_2, RELEASE_12, "rolling", ""))
                        .then(
                                "GET " + O + "/deploys/" + DEPLOY_2,
                                200,
                                Things.deploy(DEPLOY_2, RELEASE_12, "succeeded", ""))));
        text(
                "deploy-wait-ndjson",
                "deploy --wait --progress json",
                rolling.andThen(api -> api.on(
                        "GET " + O + "/deploys/" + DEPLOY_2, Things.deploy(DEPLOY_2, RELEASE_12, "succeeded", ""))));
        both(
                "deploy-wait-failed",
                "deploy --wait",
                rolling.andThen(api -> api.on(
                                "GET " + O + "/deploys/" + DEPLOY_2,
                                Things.deploy(DEPLOY_2, RELEASE_12, "failed", "web does not get healthy"))
                        .on("GET " + E + "/logs", page(Things.log("panic: no database")))));
        both(
                "deploy-wait-timeout",
                "deploy --wait --wait-timeout 0s",
                rolling.andThen(api -> api.on(
                        "GET " + O + "/deploys/" + DEPLOY_2, Things.deploy(DEPLOY_2, RELEASE_12, "rolling", ""))));
        both(
                "scale-wait",
                "scale web=3 --wait",
                api -> scaled(api).on("GET " + E + "/processes", page(Things.process(3, 3, 0, ""))));
        both(
                "scale-wait-timeout",
                "scale web=3 --wait --wait-timeout 0s",
                api -> scaled(api)
                        .on("GET " + E + "/processes", page(Things.process(3, 2, 0, "no_capacity")))
                        .on("GET " + E + "/instances", page(Things.instance(INSTANCE_2, "allocated", "no_capacity"))));
        both(
                "wait-deploy",
                "wait deploy " + DEPLOY_2,
                rolling.andThen(api -> api.on(
                        "GET " + O + "/deploys/" + DEPLOY_2, Things.deploy(DEPLOY_2, RELEASE_12, "succeeded", ""))));
        both(
                "wait-deploy-superseded",
                "wait deploy " + DEPLOY_2,
                rolling.andThen(api -> api.on(
                        "GET " + O + "/deploys/" + DEPLOY_2,
                        Things.deploy(DEPLOY_2, RELEASE_12, "superseded", "superseded by a newer deploy"))));
        both("wait-env", "wait env prod", api -> api.on("GET " + E + "/processes", page(Things.process(2, 2, 0, ""))));
        both(
                "wait-instance",
                "wait instance " + INSTANCE_1,
                api -> api.on("GET " + O + "/instances/" + INSTANCE_1, Things.instance(INSTANCE_1, "ready", "")));
        both(
                "wait-instance-stopped",
                "wait instance " + INSTANCE_1,
                api -> api.on("GET " + O + "/instances/" + INSTANCE_1, Things.instance(INSTANCE_1, "stopped", "")));
        both("wait-gone", "wait instance " + INSTANCE_2 + " --for gone");
        both(
                "wait-node-timeout",
                "wait node n1 --wait-timeout 0s",
                api -> api.on("GET /v1/nodes", page(Things.node("draining"))));
    }

    private void streams() {
        String gap = "{\"type\":\"gap\",\"count\":12}";
        both(
                "logs",
                "logs --timestamps",
                api -> api.on("GET " + E + "/logs", page(Things.log("hello\\u001b[31m"), gap)));
        both("logs-empty", "logs query --process web --since 10m", api -> api.on("GET " + E + "/logs", page()));
        text(
                "logs-partial",
                "logs",
                api -> api.on("GET " + E + "/logs", page("{\"type\":\"partial\",\"node_id\":\"" + NODE + "\"}")));
        both(
                "logs-denied",
                "logs",
                api -> api.on("GET " + E + "/logs", 404, problem(404, "not_found", "there is no such thing", "")));
        Consumer<StubApi> events = api -> api.on(
                "GET " + O + "/events",
                Things.events(
                        Things.event(1, "deploy.created", DEPLOY_2, "{\"release_id\":\"" + RELEASE_12 + "\"}"),
                        Things.event(2, "instance.status_changed", INSTANCE_1, "{\"status\":\"ready\"}")));
        both("events-query", "events query", events);
        both("events-query-since", "events query --since 2030-01-02T03:02:00Z", events);
        both("events-query-after", "events query --after 0 --limit 1", events);
        both("events-query-empty", "events query --type deploy.");
        both("events-bad-resource", "events query --resource nonsense");
        both("events-bad-since", "events query --since yesterday", events);
        both("events-tail-denied", "events tail", api -> {});
    }

    private void cluster() {
        Consumer<StubApi> node = api ->
                api.on("GET /v1/nodes", page(Things.node("active"))).on("GET /v1/nodes/" + NODE, Things.node("active"));
        both("nodes-list", "nodes list", node);
        both("nodes-list-empty", "nodes list", api -> api.on("GET /v1/nodes", page()));
        both("nodes-describe", "nodes describe n1 --events 0", node);
        both("nodes-describe-missing", "nodes describe n2", api -> api.on("GET /v1/nodes", page()));
        for (String action : List.of("drain", "activate", "disable", "revoke", "fence")) {
            text(
                    "nodes-" + action,
                    "nodes " + action + " n1 --yes --reason maintenance",
                    node.andThen(api -> changed(
                            api,
                            "POST /v1/nodes/" + NODE + "/" + action,
                            "nodes." + action,
                            Things.node("draining"),
                            "node=" + NODE)));
        }
        both("nodes-revoke-unconfirmed", "nodes revoke n1", node);
        both(
                "nodes-label",
                "nodes label n1 zone=b rack-",
                node.andThen(api -> changed(
                        api, "PATCH /v1/nodes/" + NODE, "nodes.update", Things.node("active"), "node=" + NODE)));
        both(
                "nodes-rotate-key",
                "nodes rotate-key n1",
                node.andThen(api -> changed(
                        api,
                        "POST /v1/nodes/" + NODE + "/rotate-key",
                        "nodes.rotate_key",
                        Things.node("active"),
                        "node=" + NODE)));
        both("nodes-label-misuse", "nodes label n1 zone", node);
        both(
                "nodes-delete",
                "nodes delete n1 --force --yes",
                node.andThen(api -> changed(api, "DELETE /v1/nodes/" + NODE, "nodes.delete", "null", "node=" + NODE)));
        both("nodes-delete-unconfirmed", "nodes delete n1", node);
        both(
                "nodes-delete-used",
                "nodes delete n1 --yes",
                node.andThen(api -> api.on(
                        "DELETE /v1/nodes/" + NODE,
                        409,
                        problem(409, "in_use", "the node has instances or volumes", "vt nodes drain"))));
        Consumer<StubApi> edge = api ->
                api.on("GET /v1/edges", page(Things.edge("active"))).on("GET /v1/edges/" + EDGE, Things.edge("active"));
        both("edges-list", "edges list", edge);
        both("edges-list-empty", "edges list", api -> api.on("GET /v1/edges", page()));
        text("edges-describe", "edges describe e1 --events 0", edge);
        text(
                "edges-drain",
                "edges drain e1",
                edge.andThen(api -> changed(
                        api,
                        "POST /v1/edges/" + EDGE + "/drain",
                        "edges.drain",
                        Things.edge("draining"),
                        "edge=" + EDGE)));
        Consumer<StubApi> reserved = api -> api.on("GET /v1/hostname-reservations", page(Things.reservation()));
        both("hostname-reservations-list", "hostname-reservations list", reserved);
        both(
                "hostname-reservations-list-empty",
                "hostname-reservations list",
                api -> api.on("GET /v1/hostname-reservations", page()));
        text("hostname-reservations-describe", "hostname-reservations describe shop.example.com", reserved);
        text("hostname-reservations-delete-unconfirmed", "hostname-reservations delete shop.example.com", reserved);
        both(
                "hostname-reservations-delete",
                "hostname-reservations delete shop.example.com --yes",
                reserved.andThen(api -> api.on(
                        "DELETE /v1/hostname-reservations/shop.example.com",
                        mutation("hostname_reservations.lift", "applied", "null", NONE, "hostname=shop.example.com"))));
        Consumer<StubApi> addresses = api -> api.on("GET /v1/ipam", page(Things.address()));
        both("ipam-list", "ipam list", addresses);
        both("ipam-list-empty", "ipam list", api -> api.on("GET /v1/ipam", page()));
        text("ipam-describe", "ipam describe fd00:0:0:0:101::4 --events 0", addresses);
        both(
                "ipam-leaks",
                "ipam leaks",
                api -> api.on(
                        "GET /v1/ipam/leaks",
                        "{\"items\":[{\"address\":\"fd00:0:0:0:101::4\",\"kind\":\"leak\",\"owner_id\":\"inst_01k9ejze95es8r65rzyjka7903\","
                                + "\"node_id\":\"node_01k9ejze95es8r65rzyjka7901\",\"since\":\"2030-01-02T03:00:00Z\"}]}"));
        both(
                "ipam-reclaim",
                "ipam reclaim fd00:0:0:0:101::4",
                api -> api.on(
                        "POST /v1/ipam/fd00:0:0:0:101::4/reclaim",
                        mutation("ipam.reclaim", "applied", "null", NONE, "address=fd00:0:0:0:101::4")));
        both("tokens-list", "tokens list", api -> api.on("GET /v1/enrollment-tokens", page(Things.enrollmentToken())));
        both("tokens-list-empty", "tokens list", api -> api.on("GET /v1/enrollment-tokens", page()));
        both(
                "tokens-create",
                "tokens create --kind node --label zone=a",
                api -> api.on(
                                "POST /v1/enrollment-tokens",
                                201,
                                Things.withSecret(
                                        "enrollment_tokens.create",
                                        "applied",
                                        Things.enrollmentToken(),
                                        NONE,
                                        "vt_enr_once",
                                        "enrollment_token=" + TOKEN))
                        .on("GET /v1/cluster", ledBy("srv-1")));
        text(
                "tokens-create-ids",
                "tokens create --kind node --format ids",
                api -> api.on(
                        "POST /v1/enrollment-tokens",
                        201,
                        Things.withSecret(
                                "enrollment_tokens.create",
                                "applied",
                                Things.enrollmentToken(),
                                NONE,
                                "vt_enr_once",
                                "enrollment_token=" + TOKEN)));
        both(
                "tokens-delete",
                "tokens delete " + TOKEN + " --yes",
                api -> api.on("GET /v1/enrollment-tokens/" + TOKEN, Things.enrollmentToken())
                        .on(
                                "DELETE /v1/enrollment-tokens/" + TOKEN,
                                mutation(
                                        "enrollment_tokens.revoke",
                                        "applied",
                                        "null",
                                        NONE,
                                        "enrollment_token=" + TOKEN)));
        String nodes =
                "{\"conditions\":[{\"code\":\"ipam_low\",\"detail\":\"88 % of the IPv4 pool is taken or cools down\"}],"
                        + "\"nodes\":[{\"node_id\":\"node_01k9ejze95es8r65rzyjka7901\",\"name\":\"one\",\"overlay_ipv6\":\"fd00::1\","
                        + "\"device\":\"userspace\",\"problem\":null,\"observed_at\":\"2030-01-02T03:00:00Z\",\"peers\":["
                        + "{\"node_id\":\"node_01k9ejze95es8r65rzyjka7902\",\"name\":\"two\",\"state\":\"up\",\"rtt_micros\":1234,"
                        + "\"handshake_age_s\":17,\"endpoint\":\"[fd99::2]:51820\",\"received_bytes\":1000,\"sent_bytes\":2000}]},"
                        + "{\"node_id\":\"node_01k9ejze95es8r65rzyjka7902\",\"name\":\"two\",\"overlay_ipv6\":\"fd00::2\","
                        + "\"device\":null,\"problem\":null,\"observed_at\":null,\"peers\":[]}]}";
        both("overlay-matrix", "overlay matrix", api -> api.on("GET /v1/overlay/matrix", nodes));
        both(
                "explain-path",
                "explain-path inst_01k9ejze95es8r65rzyjka7903 inst_01k9ejze95es8r65rzyjka7904 8080 --org acme",
                api -> api.on(
                        "GET " + O + "/explain-path",
                        "{\"from\":\"inst_01k9ejze95es8r65rzyjka7903\",\"to\":\"inst_01k9ejze95es8r65rzyjka7904\",\"port\":8080,\"allowed\":false,\"rule\":\"p2\",\"meaning\":\"another"
                                + " environment\",\"node_id\":\"node_01k9ejze95es8r65rzyjka7901\"}"));
        both(
                "cluster-status",
                "cluster status",
                api -> api.on(
                        "GET /v1/cluster",
                        "{\"id\":\"cl_01k9ejze95es8r65rzyjka7900\",\"name\":\"home\",\"server_id\":\"srv_01k9ejze95es8r65rzyjka7905\",\"mode\":\"direct\",\"head_event_id\":48213,\"ipv6_prefix\":\"fd00::/48\",\"feature_level\":1,\"leader_id\":\"srv-1\",\"leader_epoch\":2,\"recovery_epoch\":0,\"ca_fingerprint\":\"ab12\",\"conditions\":[{\"code\":\"membership_stuck\",\"detail\":\"Promote[id=srv-2]:"
                                + " refused\",\"server_id\":\"srv_01k9ejze95es8r65rzyjka7905\"}]}"));
        both(
                "cluster-servers",
                "cluster servers",
                api -> api.on(
                        "GET /v1/servers",
                        page(
                                "{\"id\":\"srv_01k9ejze95es8r65rzyjka7905\",\"name\":\"s1\",\"addresses\":[\"[::1]:8441\"],\"version\":\"0.1.0\","
                                        + "\"member\":\"voter\",\"voter_eligible\":true,\"state\":\"online\",\"conditions\":[{\"code\":\"membership_stuck\",\"detail\":\"\"}],\"created_at\":\"2030-01-02T03:00:00Z\","
                                        + "\"updated_at\":\"2030-01-02T03:00:00Z\",\"resource_version\":1}")));
        clusterBackups();
        servers();
        String view =
                "{\"name\":\"routes\",\"kind\":\"core\",\"code_version\":1,\"last_event_id\":48213,\"tables\":[\"routes\"]}";
        both("cluster-views", "cluster views", api -> api.on("GET /v1/cluster/views", page(view)));
        both("cluster-rebuild", "cluster rebuild routes", api -> api.on("POST /v1/cluster/views/routes/rebuild", view));
        both(
                "cluster-verify",
                "cluster verify",
                api -> api.on(
                        "POST /v1/cluster/verify",
                        "{\"server_id\":\"srv_01k9ejze95es8r65rzyjka7905\",\"clean\":true,\"head_event_id\":48213,\"chain_hash\":\"ab\","
                                + "\"digests\":{\"routes\":\"cd\"},\"differences\":[]}"));
        both(
                "cluster-verify-different",
                "cluster verify",
                api -> api.on(
                        "POST /v1/cluster/verify",
                        "{\"server_id\":\"srv_01k9ejze95es8r65rzyjka7905\",\"clean\":false,\"head_event_id\":48213,\"chain_hash\":\"ab\",\"digests\":{},\"differences\":[\"routes:"
                                + " 1 row\"]}"));
        both(
                "cluster-events",
                "cluster events query --limit 5",
                api -> api.on(
                        "GET /v1/cluster/events",
                        Things.events(Things.event(1, "node.enrolled", NODE, "{\"name\":\"n1\"}"))));
    }

    private void clusterBackups() {
        String settled = "{\"step\":\"settled\",\"fingerprint\":\"ab12\",\"other_fingerprint\":null,"
                + "\"certificates\":\"-----BEGIN CERTIFICATE-----\\nAA==\\n-----END CERTIFICATE-----\\n\",\"next_step_at\":null,\"awaited\":[]}";
        String trusting = settled.replace("settled", "trusting")
                .replace("\"other_fingerprint\":null", "\"other_fingerprint\":\"cd34\"")
                .replace("\"next_step_at\":null", "\"next_step_at\":\"2030-01-03T03:04:05Z\"")
                .replace("[]", "[{\"kind\":\"node\",\"id\":\"" + NODE + "\",\"name\":\"n1\"}]");
        String authority = "/v1/cluster/authority";
        both("cluster-authority-show", "cluster authority show", api -> api.on("GET " + authority, trusting));
        text("cluster-authority-settled", "cluster authority show", api -> api.on("GET " + authority, settled));
        text("cluster-authority-pem", "cluster authority show --pem", api -> api.on("GET " + authority, settled));
        both(
                "cluster-authority-rotate",
                "cluster authority rotate",
                api -> changed(
                        api, "POST " + authority + "/rotate", "cluster.authority.rotate", trusting, "cluster=cls_1"));
        both(
                "cluster-authority-advance",
                "cluster authority advance",
                api -> changed(
                        api,
                        "POST " + authority + "/advance",
                        "cluster.authority.advance",
                        trusting.replace("trusting", "issuing"),
                        "cluster=cls_1"));
        text(
                "cluster-authority-advance-unconfirmed",
                "cluster authority advance --force",
                api -> api.on("GET /v1/cluster", ledBy("srv-1")));
        String id = "cbak_01k9ejze95es8r65rzyjka7940";
        String times =
                "\"created_at\":\"2030-01-02T03:00:00Z\",\"updated_at\":\"2030-01-02T03:00:00Z\",\"resource_version\":1}";
        String requested = "{\"id\":\"" + id + "\",\"status\":\"requested\",\"note\":\"weekly\"," + times;
        String made = "{\"id\":\"" + id
                + "\",\"status\":\"succeeded\",\"server_id\":\"srv_01k9ejze95es8r65rzyjka7905\",\"size_bytes\":4096,"
                + "\"sha256\":\"ab\",\"last_event_id\":48213,\"chain_hash\":\"cd\",\"events\":48213,\"side_records\":17,"
                + times;
        both("cluster-backups-list", "cluster backups list", api -> api.on("GET /v1/cluster/backups", page(made)));
        both(
                "cluster-backups-create",
                "cluster backups create --note weekly",
                api -> api.on(
                        "POST /v1/cluster/backups",
                        202,
                        mutation("cluster.backups.create", "applied", requested, NONE, "cluster_backup=" + id)));
        String verify = "{\"server_id\":\"srv_01k9ejze95es8r65rzyjka7905\",\"backup_id\":\"" + id
                + "\",\"clean\":true,\"last_event_id\":48213,\"chain_hash\":\"cd\",\"differences\":[]}";
        both(
                "cluster-backups-verify",
                "cluster backups verify " + id,
                api -> api.on("POST /v1/cluster/backups/" + id + "/verify", verify));
        both(
                "cluster-backups-verify-broken",
                "cluster backups verify " + id,
                api -> api.on(
                        "POST /v1/cluster/backups/" + id + "/verify",
                        verify.replace("true", "false").replace("[]", "[\"the file is not the one that was made\"]")));
    }

    private void servers() {
        String id = "srv_01k9ejze95es8r65rzyjka7905";
        String path = "/v1/servers/" + id;
        String server = "{\"id\":\"" + id
                + "\",\"name\":\"s1\",\"addresses\":[],\"version\":\"0.1.0\",\"member\":\"observer\",\"voter_eligible\":true,"
                + "\"state\":\"online\",\"conditions\":[],\"created_at\":\"2030-01-02T03:00:00Z\",\"updated_at\":\"2030-01-02T03:00:00Z\","
                + "\"resource_version\":2}";
        String cluster = ledBy(id);
        Consumer<StubApi> list = api -> api.on("GET /v1/servers", page(server));
        for (String action : List.of("promote", "demote")) {
            both(
                    "cluster-" + action,
                    "cluster " + action + " s1",
                    list.andThen(api ->
                            changed(api, "POST " + path + "/" + action, "servers." + action, server, "server=" + id)));
        }
        both(
                "cluster-promote-same",
                "cluster promote " + id,
                list.andThen(api -> api.on(
                        "POST " + path + "/promote",
                        mutation("servers.promote", "unchanged", server, NONE, "server=" + id))));
        both(
                "cluster-zone",
                "cluster zone s1 rack-1",
                list.andThen(api -> changed(api, "PATCH " + path, "servers.update", server, "server=" + id)));
        transferLeadership();
        Consumer<StubApi> removes =
                list.andThen(api -> changed(api, "DELETE " + path, "servers.remove", "null", "server=" + id));
        both("cluster-remove", "cluster remove s1 --yes", removes);
        both("cluster-remove-unconfirmed", "cluster remove s1", removes);
        both("cluster-remove-missing", "cluster remove s9 --yes", list);
        both(
                "cluster-remove-unsafe",
                "cluster remove s1 --yes",
                list.andThen(api -> api.on(
                        "DELETE " + path,
                        409,
                        problem(409, "quorum_unsafe", "the voters that would be left are no majority", "look again"))));
        Consumer<StubApi> self = api -> api.on("GET /v1/cluster", cluster).on("GET " + path, server);
        both("server-status", "server status", self);
        both(
                "cluster-snapshot",
                "cluster snapshot",
                self.andThen(api ->
                        api.on("POST " + path + "/snapshot", "{\"server_id\":\"" + id + "\",\"raft_index\":4711}")));
        both(
                "cluster-snapshot-direct",
                "cluster snapshot",
                self.andThen(api -> api.on(
                        "POST " + path + "/snapshot",
                        501,
                        problem(501, "not_supported", "in direct mode there is no Raft log", ""))));
        String stuck = server.replace(
                "\"conditions\":[]", "\"conditions\":[{\"code\":\"membership_stuck\",\"detail\":\"refused\"}]");
        both("server-status-stuck", "server status", self.andThen(api -> api.on("GET " + path, stuck)));
        both(
                "server-leave",
                "server leave --yes",
                self.andThen(api -> changed(api, "POST " + path + "/leave", "servers.leave", "null", "server=" + id)));
        both("server-leave-unconfirmed", "server leave", self);
    }

    /** The cluster as the server that {@link #servers} is about shows it. */
    private static String ledBy(String leader) {
        return "{\"id\":\"cl_01k9ejze95es8r65rzyjka7900\",\"name\":\"home\",\"server_id\":\"srv_01k9ejze95es8r65rzyjka7905\","
                + "\"mode\":\"raft\",\"head_event_id\":48213,\"ipv6_prefix\":\"fd00::/48\",\"feature_level\":1,"
                + "\"leader_id\":\"" + leader
                + "\",\"leader_epoch\":2,\"recovery_epoch\":0,\"ca_fingerprint\":\"ab12\",\"conditions\":[]}";
    }

    private void transferLeadership() {
        String id = "srv_01k9ejze95es8r65rzyjka7906";
        String path = "POST /v1/servers/" + id + "/transfer-leadership";
        String server = "{\"id\":\"" + id
                + "\",\"name\":\"s2\",\"addresses\":[],\"version\":\"0.1.0\",\"member\":\"voter\",\"voter_eligible\":true,"
                + "\"state\":\"online\",\"conditions\":[],\"created_at\":\"2030-01-02T03:00:00Z\",\"updated_at\":\"2030-01-02T03:00:00Z\","
                + "\"resource_version\":2}";
        Consumer<StubApi> list = api -> api.on("GET /v1/servers", page(server));
        both(
                "cluster-transfer-leadership",
                "cluster transfer-leadership s2",
                list.andThen(api -> changed(api, path, "servers.transfer_leadership", server, "server=" + id)));
        both(
                "cluster-transfer-leadership-any",
                "cluster transfer-leadership",
                list.andThen(api -> changed(
                        api.on("GET /v1/cluster", ledBy("srv-1")),
                        path,
                        "servers.transfer_leadership",
                        server,
                        "server=" + id)));
        both(
                "cluster-transfer-leadership-nobody",
                "cluster transfer-leadership",
                list.andThen(api -> api.on("GET /v1/cluster", ledBy(id))));
        both(
                "cluster-transfer-leadership-lagging",
                "cluster transfer-leadership s2",
                list.andThen(api -> api.on(
                        path,
                        409,
                        problem(409, "server_lagging", "the server lacks more than 1000 entries", "wait for it"))));
    }

    private void kernel(String path, String id, String config) {
        String node = Things.node("active").replace("\"flapping\"", """
                "observed":{"kernel":{"wanted":"vtk-6.1.2","in_use":"vtk-6.1.2","boots":31,"failed_boots":1,
                "bundles":{"vtk-6.1.1":"ready","vtk-6.1.2":"ready","vtk-6.1.3":"unsigned"}}},"flapping\"""");
        Consumer<StubApi> cluster = api -> api.on("GET " + path, config)
                .on("GET /v1/nodes", page(node))
                .on("PUT " + path, mutation("config.set", "applied", config, NONE, "config=" + id));
        both("kernel-list", "kernel list", cluster);
        both("kernel-set-default", "kernel set-default vtk-6.1.1", cluster);
        both("kernel-set-default-lacking", "kernel set-default vtk-6.1.3", cluster);
        text("kernel-set-default-forced", "kernel set-default vtk-6.1.3 --force", cluster);
        both("kernel-rollback", "kernel rollback", cluster);
    }

    private void config() {
        String id = "cls_01k9ejze95es8r65rzyjka792h";
        String author = "usr_01k9ejze95es8r65rzyjka7901";
        String config = "{\"id\":\"" + id
                + "\",\"created_at\":\"2030-01-02T03:00:00Z\",\"updated_at\":\"2030-01-02T03:00:00Z\",\"resource_version\":7,"
                + "\"comment\":null,\"author_type\":\"user\",\"author_id\":\"" + author
                + "\",\"document\":{\"raft\":{\"desired_voters\":5}},\"advice\":[]}";
        String path = "/v1/cluster/config";
        String set = "config set --file config.json --if-revision 6";
        kernel(
                path,
                id,
                config.replace("{\"raft\"", "{\"kernel\":{\"bundle\":\"vtk-6.1.2\",\"fallback\":\"own\"},\"raft\""));
        both("config-get", "config get", api -> api.on("GET " + path, config));
        both(
                "config-set",
                set + " --comment more",
                api -> api.on("PUT " + path, mutation("config.set", "applied", config, NONE, "config=" + id)));
        both(
                "config-set-same",
                set,
                api -> api.on("PUT " + path, mutation("config.set", "unchanged", config, NONE, "config=" + id)));
        both(
                "config-set-conflict",
                set,
                api -> api.on(
                        "PUT " + path,
                        412,
                        problem(412, "version_conflict", "the resource has changed since it was read", "")));
        both(
                "config-set-invalid",
                set,
                api -> api.on(
                        "PUT " + path,
                        422,
                        problem(422, "config_invalid", "raft.desired_voters must be from 1 to 7", "")));
        both(
                "config-set-keys",
                "config set raft.desired_voters=5 scheduler.strategy=binpack logs.forwarders=[\"a=file\"]",
                api -> api.on("GET " + path, config)
                        .on("PUT " + path, mutation("config.set", "applied", config, NONE, "config=" + id)));
        both("config-set-no-key", "config set desired_voters=5", api -> api.on("GET " + path, config));
        both("config-set-without-revision", "config set --file -");
        both("config-set-malformed", "config set --file vt.toml --if-revision 6");
        both("config-set-no-file", "config set --file nosuch.json --if-revision 6");
        both(
                "config-validate",
                "config validate --file config.json",
                api -> api.on(
                        "POST " + path + "/validate",
                        "{\"valid\":true,\"violations\":[],\"advice\":[{\"code\":\"even_voters\",\"path\":\"raft.desired_voters\",\"message\":\"4"
                                + " voters survive no more failures than"
                                + " 3\"}],\"diff\":[{\"path\":\"raft.desired_voters\",\"old\":3,\"new\":4}]}"));
        both(
                "config-validate-invalid",
                "config validate --file config.json",
                api -> api.on(
                        "POST " + path + "/validate",
                        "{\"valid\":false,\"violations\":[{\"code\":\"unknown_key\",\"path\":\"raft.desired_voter\",\"message\":\"is"
                                + " not a key\",\"nearest\":\"raft.desired_voters\"}],\"advice\":[],\"diff\":[]}"));
        String revision = ",\"author_type\":\"user\",\"author_id\":\"" + author
                + "\",\"created_at\":\"2030-01-02T03:04:05.678Z\",\"event_id\":9,";
        both(
                "config-versions",
                "config versions",
                api -> api.on(
                        "GET " + path + "/versions",
                        page(
                                "{\"revision\":2,\"comment\":null,\"to_revision\":null" + revision
                                        + "\"changed_keys\":[\"raft.desired_voters\"]}",
                                "{\"revision\":3,\"comment\":\"back\",\"to_revision\":1" + revision
                                        + "\"changed_keys\":[]}")));
        both("config-versions-empty", "config versions", api -> api.on("GET " + path + "/versions", page()));
        both(
                "config-diff",
                "config diff 1 2",
                api -> api.on(
                        "GET " + path + "/diff",
                        "{\"from\":1,\"to\":2,\"changes\":[{\"path\":\"raft.desired_voters\",\"old\":3,\"new\":5}]}"));
        both(
                "config-diff-none",
                "config diff",
                api -> api.on("GET " + path + "/diff", "{\"from\":1,\"to\":2,\"changes\":[]}"));
        both(
                "config-rollback",
                "config rollback 1 --if-revision 2",
                api -> api.on(
                        "POST " + path + "/rollback",
                        mutation("config.rollback", "applied", config, NONE, "config=" + id)));
        both(
                "config-status",
                "config status",
                api -> api.on(
                        "GET " + path + "/status",
                        "{\"revision\":7,\"components\":[{\"kind\":\"server\",\"id\":\"srv_01k9ejze95es8r65rzyjka7920\",\"name\":\"a\",\"revision\":7,\"lags\":true,\"restart_keys\":[\"raft.heartbeat_ms\"]},{\"kind\":\"server\",\"id\":\"srv_01k9ejze95es8r65rzyjka7921\",\"name\":\"b\",\"revision\":null,\"lags\":false,\"restart_keys\":[]}]}"));
    }

    private void errors() {
        both(
                "error-quota",
                "scale web=9",
                api -> api.on(
                        "PATCH " + E + "/scale",
                        409,
                        problem(
                                409,
                                "quota_exceeded",
                                "the org may not have so many instances",
                                "ask an operator for more",
                                "{\"dimension\":\"instances\",\"limit\":10,\"current_usage\":8,\"requested_delta\":7}",
                                "")));
        both(
                "error-forbidden",
                "projects create x",
                api -> api.on(
                        "POST " + O + "/projects",
                        403,
                        problem(
                                403,
                                "insufficient_scope",
                                "the token may not do this",
                                "use a token with more rights",
                                "{\"scope\":\"projects:write\"}",
                                "")));
        both(
                "error-limited-once",
                "orgs list",
                api -> api.on(
                                "GET /v1/orgs",
                                429,
                                problem(429, "rate_limited", "too many calls", "", "{}", ",\"retry_after_seconds\":0"))
                        .then("GET /v1/orgs", 200, page(Things.org())));
        both(
                "error-commit-unknown",
                "projects create x",
                api -> api.on(
                        "POST " + O + "/projects",
                        503,
                        problem(
                                503,
                                "commit_unknown",
                                "nobody can say yet whether this was done",
                                "repeat it with the same key",
                                "{}",
                                ",\"retry_after_seconds\":0")));
        both(
                "error-internal",
                "orgs list",
                api -> api.on("GET /v1/orgs", 500, problem(500, "internal", "a defect in the server", "")));
        both(
                "error-replayed",
                "projects create x --idempotency-key once-and-only",
                api -> api.on(
                        "POST " + O + "/projects",
                        201,
                        mutation("projects.create", "replayed", Things.project(), NONE, "project=" + PROJECT)));
        both(
                "error-fields",
                "projects create x",
                api -> api.on(
                        "POST " + O + "/projects",
                        400,
                        problem(
                                400,
                                "invalid_argument",
                                "1 field is wrong",
                                "",
                                "{\"errors\":[{\"code\":\"invalid\",\"path\":\"/name\",\"message\":\"is too short\"}]}",
                                "")));
    }
}
