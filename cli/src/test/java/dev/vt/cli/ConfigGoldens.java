package dev.vt.cli;

import static dev.vt.cli.Fixtures.mutation;
import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.Fixtures.problem;

import java.util.function.Consumer;
import java.util.function.Function;

/** Golden cases for the cluster configuration. */
final class ConfigGoldens extends GoldenCases {
    @Override
    void define() {
        config();
    }

    private void kernel(String path, String id, String config) {
        String node = Fixtures.node("active").replace("\"flapping\"", """
                "observed":{"kernel":{"wanted":"vtk-6.1.2","in_use":"vtk-6.1.2","boots":31,"failed_boots":1,
                "bundles":{"vtk-6.1.1":"ready","vtk-6.1.2":"ready","vtk-6.1.3":"unsigned"}}},"flapping\"""");
        Consumer<StubApi> cluster = api -> api.on("GET " + path, config)
                .on("GET /v1/nodes", page(node))
                .on("PUT " + path, mutation("config.set", "applied", config, NONE, "config=" + id));
        both("kernel-list", "cluster kernel list", cluster);
        both("kernel-set-default", "cluster kernel set-default vtk-6.1.1", cluster);
        both("kernel-set-default-lacking", "cluster kernel set-default vtk-6.1.3", cluster);
        text("kernel-set-default-forced", "cluster kernel set-default vtk-6.1.3 --force", cluster);
        both("kernel-rollback", "cluster kernel rollback", cluster);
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
        both("config-get", "config show", api -> api.on("GET " + path, config));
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
        String tracked = config.replace("5}},", "5,\"heartbeat_ms\":400}},\"set_keys\":[\"raft.desired_voters\"],");
        String unset = tracked.replace("[\"raft.desired_voters\"]", "[]");
        Function<String, Consumer<StubApi>> becomes = after -> api -> api.on("GET " + path, tracked)
                .on("PUT " + path, mutation("config.set", "applied", after, NONE, "config=" + id));
        both("config-get-set", "config show --set", api -> api.on("GET " + path, tracked));
        text("config-get-set-old-server", "config show --set", api -> api.on("GET " + path, config));
        text("config-set-default-value", "config set raft.heartbeat_ms=400", becomes.apply(tracked));
        both("config-unset", "config unset raft.desired_voters", becomes.apply(unset));
        text("config-unset-during-upgrade", "config unset raft.desired_voters", becomes.apply(tracked));
        text("config-unset-unknown", "config unset raft.voters", api -> api.on("GET " + path, tracked));
        text(
                "config-diff-unset",
                "config diff",
                api -> api.on(
                        "GET " + path + "/diff",
                        "{\"from\":1,\"to\":2,\"changes\":[],\"set_keys\":[],\"unset_keys\":[\"raft.heartbeat_ms\"]}"));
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
}
