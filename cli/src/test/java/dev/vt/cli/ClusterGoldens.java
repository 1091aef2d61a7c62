package dev.vt.cli;

import static dev.vt.cli.Fixtures.EDGE;
import static dev.vt.cli.Fixtures.NODE;
import static dev.vt.cli.Fixtures.TOKEN;
import static dev.vt.cli.Fixtures.mutation;
import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.Fixtures.problem;

import java.util.List;
import java.util.function.Consumer;

/** Golden cases for nodes, edges and servers. */
final class ClusterGoldens extends GoldenCases {
    @Override
    void define() {
        cluster();
    }

    private void cluster() {
        Consumer<StubApi> node = api -> api.on("GET /v1/nodes", page(Fixtures.node("active")))
                .on("GET /v1/nodes/" + NODE, Fixtures.node("active"));
        both("nodes-list", "nodes list", node);
        both("nodes-list-empty", "nodes list", api -> api.on("GET /v1/nodes", page()));
        both("nodes-describe", "nodes describe n1 --events 0", node);
        both("nodes-describe-missing", "nodes describe n2", api -> api.on("GET /v1/nodes", page()));
        for (String action : List.of("drain", "activate", "disable", "revoke", "fence")) {
            text(
                    "nodes-" + action,
                    "nodes " + action + " n1 --yes --reason maintenance",
                    node.andThen(api -> changed(
                            api.on("GET /v1/nodes/" + NODE + "/drain-status", PlacementGoldens.drainStatus("")),
                            "POST /v1/nodes/" + NODE + "/" + action,
                            "nodes." + action,
                            Fixtures.node("draining"),
                            "node=" + NODE)));
        }
        both("nodes-revoke-unconfirmed", "nodes revoke n1", node);
        both(
                "nodes-label",
                "nodes label n1 zone=b rack-",
                node.andThen(api -> changed(
                        api, "PATCH /v1/nodes/" + NODE, "nodes.update", Fixtures.node("active"), "node=" + NODE)));
        both(
                "nodes-set-address",
                "nodes set-address n1 192.0.2.7",
                node.andThen(api -> changed(
                        api, "PATCH /v1/nodes/" + NODE, "nodes.update", Fixtures.node("active"), "node=" + NODE)));
        both(
                "nodes-rotate-key",
                "nodes rotate-key n1",
                node.andThen(api -> changed(
                        api,
                        "POST /v1/nodes/" + NODE + "/rotate-key",
                        "nodes.rotate_key",
                        Fixtures.node("active"),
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
        Consumer<StubApi> edge = api -> api.on("GET /v1/edges", page(Fixtures.edge("active")))
                .on("GET /v1/edges/" + EDGE, Fixtures.edge("active"));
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
                        Fixtures.edge("draining"),
                        "edge=" + EDGE)));
        Consumer<StubApi> reserved = api -> api.on("GET /v1/hostname-reservations", page(Fixtures.reservation()));
        both("hostname-reservations-list", "routes reservations list", reserved);
        both(
                "hostname-reservations-list-empty",
                "routes reservations list",
                api -> api.on("GET /v1/hostname-reservations", page()));
        text("hostname-reservations-describe", "routes reservations describe shop.example.com", reserved);
        text("hostname-reservations-delete-unconfirmed", "routes reservations delete shop.example.com", reserved);
        both(
                "hostname-reservations-delete",
                "routes reservations delete shop.example.com --yes",
                reserved.andThen(api -> api.on(
                        "DELETE /v1/hostname-reservations/shop.example.com",
                        mutation("hostname_reservations.lift", "applied", "null", NONE, "hostname=shop.example.com"))));
        Consumer<StubApi> addresses = api -> api.on("GET /v1/ipam", page(Fixtures.address()));
        both("ipam-list", "cluster ipam list", addresses);
        both("ipam-list-empty", "cluster ipam list", api -> api.on("GET /v1/ipam", page()));
        text("ipam-describe", "cluster ipam describe fd00:0:0:0:101::4 --events 0", addresses);
        both(
                "ipam-leaks",
                "cluster ipam leaks",
                api -> api.on(
                        "GET /v1/ipam/leaks",
                        "{\"items\":[{\"address\":\"fd00:0:0:0:101::4\",\"kind\":\"leak\",\"owner_id\":\"inst_01k9ejze95es8r65rzyjka7903\","
                                + "\"node_id\":\"node_01k9ejze95es8r65rzyjka7901\",\"since\":\"2030-01-02T03:00:00Z\"}]}"));
        both(
                "ipam-reclaim",
                "cluster ipam reclaim fd00:0:0:0:101::4",
                api -> api.on(
                        "POST /v1/ipam/fd00:0:0:0:101::4/reclaim",
                        mutation("ipam.reclaim", "applied", "null", NONE, "address=fd00:0:0:0:101::4")));
        both(
                "tokens-list",
                "nodes tokens list",
                api -> api.on("GET /v1/enrollment-tokens", page(Fixtures.enrollmentToken())));
        both("tokens-list-empty", "nodes tokens list", api -> api.on("GET /v1/enrollment-tokens", page()));
        both(
                "tokens-create",
                "nodes tokens create --kind node --label zone=a",
                api -> api.on(
                                "POST /v1/enrollment-tokens",
                                201,
                                Fixtures.withSecret(
                                        "enrollment_tokens.create",
                                        "applied",
                                        Fixtures.enrollmentToken(),
                                        NONE,
                                        "vt_enr_once",
                                        "enrollment_token=" + TOKEN))
                        .on("GET /v1/servers", page())
                        .on("GET /v1/cluster", ledBy("srv-1")));
        text(
                "tokens-create-ids",
                "nodes tokens create --kind node --format ids",
                api -> api.on(
                        "POST /v1/enrollment-tokens",
                        201,
                        Fixtures.withSecret(
                                "enrollment_tokens.create",
                                "applied",
                                Fixtures.enrollmentToken(),
                                NONE,
                                "vt_enr_once",
                                "enrollment_token=" + TOKEN)));
        both(
                "tokens-delete",
                "nodes tokens revoke " + TOKEN + " --yes",
                api -> api.on("GET /v1/enrollment-tokens/" + TOKEN, Fixtures.enrollmentToken())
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
        both("overlay-matrix", "cluster overlay matrix", api -> api.on("GET /v1/overlay/matrix", nodes));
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
                        Fixtures.events(Fixtures.event(1, "node.enrolled", NODE, "{\"name\":\"n1\"}"))));
    }

    private void clusterBackups() {
        String settled = "{\"step\":\"settled\",\"fingerprint\":\"ab12\",\"other_fingerprint\":null,"
                + "\"certificates\":\"-----BEGIN CERTIFICATE-----\\nAA==\\n-----END CERTIFICATE-----\\n\",\"next_step_at\":null,\"awaited\":[]}";
        String trusting = settled.replace("settled", "trusting")
                .replace("\"other_fingerprint\":null", "\"other_fingerprint\":\"cd34\"")
                .replace("\"next_step_at\":null", "\"next_step_at\":\"2030-01-03T03:04:05Z\"")
                .replace("[]", "[{\"kind\":\"node\",\"id\":\"" + NODE + "\",\"name\":\"n1\"}]");
        both("cluster-members", "cluster members", api -> api.on("GET /v1/cluster/members", """
                {"server_id":"srv_1","ignored_members":0,"rejected_datagrams":0,"items":[
                {"id":"srv_1","name":"first","kind":"server","state":"alive","address":"192.0.2.1:7403","version":"0.1.0"},
                {"id":"node_1","name":"one","kind":"node","state":"unknown"}]}"""));
        both(
                "cluster-confirm-time",
                "cluster confirm-time --yes",
                api -> api.on("POST /v1/cluster/clock/confirm", mutation("clock.confirm", "applied", "null", NONE)));
        both("cluster-doctor", "cluster doctor", api -> api.on("GET /v1/cluster/doctor", """
                {"server_id":"srv_1","items":[{"name":"voters","verdict":"ok","text":"3 voters","fix":""},
                {"name":"nodes","verdict":"fail","text":"node one is offline","fix":"vt nodes describe one"}]}"""));
        String gossipKeys = "/v1/cluster/gossip-keys";
        String installing = """
                {"revision":2,"stage":"installing","items":[{"id":1,"primary":true},{"id":2,"primary":false}],"awaited":["one"]}""";
        both("cluster-gossip-keys-list", "cluster gossip-keys list", api -> api.on("GET " + gossipKeys, installing));
        both(
                "cluster-gossip-keys-rotate",
                "cluster gossip-keys rotate",
                api -> changed(
                        api,
                        "POST " + gossipKeys + "/rotate",
                        "cluster.gossip_keys.rotate",
                        installing,
                        "cluster=cls_1"));
        text("cluster-gossip-keys-rotate-wait", "cluster gossip-keys rotate --wait", api -> {
            changed(api, "POST " + gossipKeys + "/rotate", "cluster.gossip_keys.rotate", installing, "cluster=cls_1");
            api.on("GET " + gossipKeys, """
                    {"revision":4,"stage":"settled","items":[{"id":2,"primary":true}],"awaited":[]}""");
        });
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
        both(
                "cluster-backups-status",
                "cluster backups status",
                api -> api.on("GET /v1/cluster/continuous-backup", """
                {"state":"behind","store":"main","lag_seconds":95,"last_event_id":48200,"head_event_id":48213,
                 "full_at":"2026-01-05T03:00:00Z","stored_at":"2026-01-05T09:30:00Z","segments":12,"blobs_queued":0,
                 "blobs_unavailable":0,"error":"the directory /srv/vt-backups does not exist"}"""));
        String restore = """
 {"node_id":"%s","name":"n1","deleted":true,"items":[
  {"kind":"database","id":"pg_1","name":"main","status":"restored","data_time":"2030-01-02T00:34:05Z"},
  {"kind":"volume","id":"vol_1","name":"data","status":"failed","detail":"its backup was not restored: store_unreachable"},
  {"kind":"vm","id":"vm_1","name":"scratch","status":"no_backup"}]}""".formatted(Fixtures.NODE);
        both(
                "nodes-restore",
                "nodes restore n1 --yes",
                api -> changed(
                        api.on("GET /v1/nodes", Fixtures.page())
                                .on("GET /v1/cluster/deleted-nodes", """
 {"nodes":[{"id":"%s","name":"n1","region":"","labels":{}}]}""".formatted(Fixtures.NODE))
                                .on("GET /v1/nodes/" + Fixtures.NODE + "/restore", restore),
                        "POST /v1/nodes/" + Fixtures.NODE + "/restore",
                        "node_restores.create",
                        restore,
                        "node=" + Fixtures.NODE));
        text("backups-setup-without-credentials", "backups setup s3:https://s3.example.com/backups");
        both(
                "backups-setup",
                "backups setup dir:/mnt/nas",
                api -> api.on("GET /v1/backup-status", Fixtures.page())
                        .on(
                                "POST /v1/cluster/backup-store",
                                Fixtures.mutation(
                                                "backup_store.setup",
                                                "applied",
                                                "{\"location\":\"dir:/mnt/nas\"}",
                                                NONE)
                                        .replaceFirst("\\{", "{\"secret\":\"" + CANARY + "\",")));
        both("cluster-recovery-status", "cluster recovery status", api -> api.on("GET /v1/cluster/recovery", """
                {"in_progress":true,"orphans":1,"nodes":[{"node_id":"node_01k9ejze95es8r65rzyjka7901","name":"n1","state":"waiting"}]}"""));
        String orphanId = "orph_01k9ejze95es8r65rzyjka7907";
        String orphan = "{\"id\":\"" + orphanId
                + "\",\"kind\":\"vm\",\"resource_id\":\"vm_01k9ejze95es8r65rzyjka7908\",\"name\":\"db\","
                + "\"node_id\":\"node_01k9ejze95es8r65rzyjka7901\",\"reason\":\"moved\",\"deleting\":false,\"status\":\"running\","
                + times;
        both(
                "orphans-list",
                "cluster orphans list",
                api -> api.on("GET /v1/orphans", page(orphan)).on("GET /v1/nodes", page()));
        both(
                "orphans-adopt",
                "cluster orphans adopt db",
                api -> api.on("GET /v1/orphans", page(orphan))
                        .on(
                                "POST /v1/orphans/" + orphanId + "/adopt",
                                mutation("orphans.adopt", "applied", orphan, NONE, "orphan=" + orphanId)));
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

    /** The cluster document as returned by the server of {@link #servers}. */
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
}
