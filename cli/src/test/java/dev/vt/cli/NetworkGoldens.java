package dev.vt.cli;

import static dev.vt.cli.Fixtures.ROUTE;
import static dev.vt.cli.Fixtures.VM;
import static dev.vt.cli.Fixtures.change;
import static dev.vt.cli.Fixtures.mutation;
import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.Fixtures.problem;

import java.util.function.Consumer;

/** Golden cases for networks, network policies and routes. */
final class NetworkGoldens extends GoldenCases {
    @Override
    void define() {
        networks();
        openings();
        routes();
    }

    private void networks() {
        String item = "/v1/networks/" + Fixtures.NETWORK;
        String member = "{\"vm_id\":\"" + VM + "\",\"ipv6\":\"fd55::1\",\"ipv4\":\"10.9.0.1\"}";
        Consumer<StubApi> one = api -> api.on("GET /v1/networks", page(Fixtures.network(member)))
                .on("GET " + item, Fixtures.network(member))
                .on("GET /v1/vms", page(Fixtures.vm("stopped")));
        both("networks-list", "vms networks list", one);
        both("networks-describe", "vms networks describe lan --events 0", one);
        both(
                "networks-create",
                "vms networks create lan --cidr4 10.9.0.0/24",
                api -> api.on(
                        "POST /v1/networks",
                        201,
                        mutation(
                                "networks.create",
                                "applied",
                                Fixtures.network(""),
                                new String[] {change("create", "network", "lan", "", false)},
                                "network=" + Fixtures.NETWORK)));
        both(
                "networks-update",
                "vms networks update lan --name wan --span node --mtu 9000",
                one.andThen(api -> changed(
                        api, "PATCH " + item, "networks.update", Fixtures.network(""), "network=" + Fixtures.NETWORK)));
        both("networks-update-of-nothing", "vms networks update lan", one);
        both(
                "networks-join",
                "vms networks join lan db --ipv4 10.9.0.1",
                one.andThen(api -> changed(
                        api,
                        "POST " + item + "/vms",
                        "networks.join",
                        Fixtures.network(member),
                        "network=" + Fixtures.NETWORK)));
        both(
                "networks-leave",
                "vms networks leave lan db",
                one.andThen(api -> changed(
                        api,
                        "DELETE " + item + "/vms/" + VM,
                        "networks.leave",
                        Fixtures.network(""),
                        "network=" + Fixtures.NETWORK)));
        both(
                "networks-delete-used",
                "vms networks delete lan --yes",
                one.andThen(api -> api.on(
                        "DELETE " + item,
                        409,
                        problem(409, "network_in_use", "VMs are in the network: 1", "vt vms networks leave lan VM"))));
    }

    private void openings() {
        Consumer<StubApi> one = api -> api.on("GET " + E + "/network-policies", page(Fixtures.networkPolicy()))
                .on("GET " + O + "/network-policies/" + Fixtures.POLICY, Fixtures.networkPolicy());
        both("network-policies-list", "envs network-policies list", one);
        both(
                "network-policies-list-empty",
                "envs network-policies list",
                api -> api.on("GET " + E + "/network-policies", page()));
        both(
                "network-policies-create",
                "envs network-policies create --from prod --port 5432",
                api -> api.on(
                        "POST " + E + "/network-policies",
                        201,
                        mutation(
                                "network_policies.create",
                                "applied",
                                Fixtures.networkPolicy(),
                                new String[] {change("create", "network_policy", "prod -> prod:5432", "created", false)
                                },
                                "network_policy=" + Fixtures.POLICY)));
        both(
                "network-policies-delete",
                "envs network-policies delete " + Fixtures.POLICY + " --yes",
                one.andThen(api -> api.on(
                        "DELETE " + O + "/network-policies/" + Fixtures.POLICY,
                        mutation(
                                "network_policies.delete",
                                "applied",
                                "null",
                                NONE,
                                "network_policy=" + Fixtures.POLICY))));
        String rule = "{\"cidr\":\"2001:db8::/32\",\"port\":443}";
        both(
                "egress-show",
                "envs egress show",
                api -> api.on(
                        "GET " + E + "/egress", Fixtures.egress("list", rule, "{\"mode\":\"none\",\"rules\":[]}")));
        both(
                "egress-set",
                "envs egress set list --allow [2001:db8::/32]:443",
                api -> api.on(
                        "PUT " + E + "/egress",
                        mutation(
                                "egress.set",
                                "applied",
                                Fixtures.egress("list", rule, "{\"mode\":\"list\",\"rules\":[" + rule + "]}"),
                                NONE,
                                "env=" + Fixtures.ENV)));
        String ipv4Rule = "{\"cidr\":\"64:ff9b::c000:200/120\",\"port\":443}";
        String ipv4List = "{\"mode\":\"list\",\"rules\":[" + ipv4Rule + "]}";
        text(
                "egress-show-ipv4",
                "envs egress show",
                api -> api.on("GET " + E + "/egress", Fixtures.egress("list", ipv4Rule, ipv4List)));
        text(
                "egress-set-ipv4",
                "envs egress set list --allow 192.0.2.0/24:443",
                api -> api.on(
                        "PUT " + E + "/egress",
                        mutation(
                                "egress.set",
                                "applied",
                                Fixtures.egress("list", ipv4Rule, ipv4List),
                                NONE,
                                "env=" + Fixtures.ENV)));
        text("egress-set-misuse", "envs egress set list --allow 2001:db8::1");
        both("ipv4-status", "envs ipv4 status", api -> api.on("GET " + E + "/ipv4", Fixtures.ipv4(true)));
        text("ipv4-status-off", "envs ipv4 status", api -> api.on("GET " + E + "/ipv4", Fixtures.ipv4(false)));
        both(
                "ipv4-enable",
                "envs ipv4 enable",
                api -> api.on(
                        "PUT " + E + "/ipv4",
                        mutation("ipv4.enable", "applied", Fixtures.ipv4(true), NONE, "env=" + Fixtures.ENV)));
        both(
                "ipv4-enable-exhausted",
                "envs ipv4 enable",
                api -> api.on(
                        "PUT " + E + "/ipv4",
                        409,
                        problem(
                                409,
                                "ipv4_pool_exhausted",
                                "every IPv4 address in the pool is allocated or in cooldown",
                                "ask an operator to add addresses to network.ipv4_pool")));
        both(
                "ipv4-disable",
                "envs ipv4 disable --yes",
                api -> api.on(
                        "DELETE " + E + "/ipv4",
                        mutation("ipv4.disable", "applied", Fixtures.ipv4(false), NONE, "env=" + Fixtures.ENV)));
    }

    private void routes() {
        Consumer<StubApi> one = api -> api.on("GET " + E + "/routes", page(Fixtures.route()))
                .on("GET " + O + "/routes/" + ROUTE, Fixtures.route());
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
                                Fixtures.route(),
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
        String endpoints = "GET " + E + "/endpoints";
        Consumer<StubApi> created =
                api -> changed(api, "POST " + E + "/routes", "routes.create", Fixtures.route(), "route=" + ROUTE);
        text(
                "routes-create-wait",
                create + " --wait",
                created.andThen(api -> api.on(endpoints, page(Fixtures.endpoint("pending", "edge_not_applied")))
                        .then(endpoints, 200, page(Fixtures.endpoint("serving", "")))));
        text(
                "routes-create-wait-failed",
                create + " --wait",
                created.andThen(api -> api.on(endpoints, page(Fixtures.endpoint("failed", "bind_failed")))));
        both("routes-create-misuse", "routes create --hostname shop.example.com");
        both(
                "routes-update",
                "routes update shop.example.com --process api --target-port https --proxy-protocol v2"
                        + " --backend-expects-proxy --max-connections 100 --terminate-on-delete true",
                one.andThen(api -> changed(
                        api, "PATCH " + O + "/routes/" + ROUTE, "routes.update", Fixtures.route(), "route=" + ROUTE)));
        both("routes-update-both-passwords", "routes update shop.example.com --new-password --no-password", one);
        text("routes-update-bad-size", "routes update shop.example.com --max-body large", one);
        both("routes-update-nothing", "routes update shop.example.com", one);
        both(
                "routes-delete",
                "routes delete shop.example.com --yes",
                one.andThen(api -> api.on(
                        "DELETE " + O + "/routes/" + ROUTE,
                        mutation("routes.delete", "applied", "null", NONE, "route=" + ROUTE))));
        both("routes-delete-unconfirmed", "routes delete shop.example.com", one);
    }
}
