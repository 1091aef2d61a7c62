package dev.vt.overlay.filter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.Allowance;
import dev.vt.api.node.NodeNetwork.Destination;
import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.api.node.NodeNetwork.Member;
import dev.vt.overlay.Networks;
import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.ProcessAddress;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.address.Translation;
import dev.vt.overlay.host.HostState;
import dev.vt.overlay.translate.Translator;
import dev.vt.overlay.translate.Uplink;
import dev.vt.runtime.host.NetworkNamespace;
import dev.vt.testkit.host.TestHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends real packets of both families through the filter and the translator. Host 1 is a node with three guests, and
 * host 2 is everything outside. All addresses exist only in these namespaces.
 */
@Tag("slow")
class Ipv4PacketsTest {
    private static final FilterScope SCOPE = FilterScope.of("node_01k9zj3v8q7h2m4n5p6r7s8t9v");
    private static final String PUBLIC = "203.0.113.7";
    private static final String CLUSTER_HOST = "203.0.113.8";
    private static final String LAN = "192.168.50.7";
    private static final String OTHER_LAN = "10.1.1.7";
    private static final String PUBLIC_IPV6 = "2001:db8::1";
    private static final String LAN_IPV6 = "fd50::7";
    private static final Ipv6Prefix PROVIDER_NAT64 = Ipv6Prefix.parse("2001:db8:64::/96");

    private final TestHosts hosts = new TestHosts("vto-p4", 2);
    private final NetworkNamespace node = new NetworkNamespace(hosts.host(1));
    private final TcpProbe probe = new TcpProbe();
    private final PacketFilter filter = new PacketFilter(node, SCOPE, List.of());
    private Translator translator;
    private long revision;

    @BeforeEach
    void setUp(@TempDir Path runDir) throws IOException {
        translator = new Translator(node, "vtnat", SCOPE.translatorGroup(), SCOPE.translatorPrefix(), runDir);
        hosts.run(1, "sysctl", "-qw", "net.ipv6.conf.all.forwarding=1", "net.ipv4.ip_forward=1");
        // The strictest setting that a host can have.
        hosts.run(1, "sysctl", "-qw", "net.ipv4.conf.all.rp_filter=1");
        for (int n = 1; n <= 3; n++) {
            hosts.addGuest(1, "g" + n, ipv6(n), SCOPE.group());
            hosts.addGuestIpv4(1, "g" + n, ipv4(n), Ipv4Addresses.GATEWAY);
        }
        for (String address : List.of(PUBLIC, CLUSTER_HOST, LAN, OTHER_LAN, PUBLIC_IPV6, LAN_IPV6)) {
            hosts.run(2, "ip", "addr", "add", address, "dev", "lo");
        }
        translator.ensure(1420);
    }

    @AfterEach
    void tearDown() throws IOException {
        try (hosts;
                probe) {
            translator.remove();
            assertThat(node.hasDevice("vtnat")).isFalse();
            assertThat(hosts.run(1, "ip", "rule")).doesNotContain("" + SCOPE.translatorGroup());
        }
    }

    @Test
    void bothFamiliesReachTheIpv4InternetAndNothingPrivate() throws Exception {
        ipv4Uplink();
        probe.listen(hosts.command(2), 25, 80);
        probe.listen(hosts.command(1), 80);
        NodeNetwork network = network(List.of(), env("a", null, true, 1), env("b", null, false, 2));
        apply(network);
        List<String> targets =
                bothForms(PUBLIC + "|80", PUBLIC + "|25", CLUSTER_HOST + "|80", LAN + "|80", "198.51.100.1|80");
        targets.add(Ipv4Addresses.GATEWAY + "|80");

        assertThat(reached(network, 1, targets)).containsExactlyInAnyOrderElementsOf(bothForms(PUBLIC + "|80"));
        assertThat(reached(network, 2, targets)).as("IPv4 is disabled").isEmpty();
        assertThat(filter.traffic().get("env_a").flows()).isEqualTo(2);
        assertThat(filter.traffic().get("env_a").receivedBytes()).isPositive();
    }

    @Test
    void anAllowedRangeOpensOnlyThatRange() throws Exception {
        ipv4Uplink();
        ipv6Uplink();
        probe.listen(hosts.command(2), 80);
        List<String> targets = bothForms(LAN + "|80", OTHER_LAN + "|80");
        targets.add(LAN_IPV6 + "|80");
        NodeNetwork closed = network(List.of(), env("a", null, true, 1));
        apply(closed);
        assertThat(reached(closed, 1, targets)).isEmpty();

        NodeNetwork open = Networks.allowing(closed, "192.168.50.0/24", "192.168.50.7", "fd00::/8");
        apply(open);

        assertThat(reached(open, 1, targets))
                .containsExactlyInAnyOrder(LAN + "|80", "64:ff9b::" + LAN + "|80", LAN_IPV6 + "|80");
    }

    @Test
    void anAllowlistHoldsForBothFamiliesAndEndsOpenConnections() throws Exception {
        ipv4Uplink();
        probe.listen(hosts.command(2), 80);
        probe.echo(hosts.command(2), 90);
        List<Destination> list =
                List.of(new Destination(Translation.prefix("203.0.113.0/24").toString(), 90));
        NodeNetwork network = network(List.of(), env("a", list, true, 1));
        apply(network);
        assertThat(reached(network, 1, bothForms(PUBLIC + "|80", PUBLIC + "|90")))
                .containsExactlyInAnyOrderElementsOf(bothForms(PUBLIC + "|90"));

        try (TcpProbe.Connection connection = probe.open(hosts.guestCommand("g1"), PUBLIC, 90)) {
            assertThat(connection.isEchoed()).isTrue();
            apply(network(List.of(), env("a", List.of(), true, 1)));
            assertThat(connection.isEchoed()).isFalse();
        }
    }

    /** The node has no uplink, and the guests' servers listen on IPv6. */
    @Test
    void membersReachEachOtherByIpv4WherePolicyAllows() throws Exception {
        probe.echo(hosts.guestCommand("g2"), 90);
        probe.echo(hosts.guestCommand("g3"), 90);
        probe.listen(hosts.guestCommand("g3"), 91);
        Environment[] envs = {env("a", List.of(), false, 1, 2), env("b", null, true, 3)};
        List<String> targets = List.of(ipv4(2) + "|90", ipv4(3) + "|90", ipv4(3) + "|91");
        NodeNetwork isolated = network(List.of(), envs);
        apply(isolated);
        assertThat(reached(isolated, 1, targets)).containsExactly(ipv4(2) + "|90");
        assertThat(reached(isolated, 3, List.of(ipv4(2) + "|90"))).isEmpty();

        NodeNetwork allowed = network(List.of(new Allowance("env_a", "env_b", 90)), envs);
        apply(allowed);
        assertThat(reached(allowed, 1, targets)).containsExactly(ipv4(2) + "|90", ipv4(3) + "|90");

        try (TcpProbe.Connection own = probe.open(hosts.guestCommand("g1"), ipv4(2), 90);
                TcpProbe.Connection other = probe.open(hosts.guestCommand("g1"), ipv4(3), 90)) {
            assertThat(hosts.run(1, "ip", "netns", "exec", "vto-p4-g2", "ss", "-Htn", "state", "established"))
                    .as("the server sees the address of record")
                    .contains(Ipv6Prefix.parse(ipv6(1)).address());
            apply(isolated);
            assertThat(List.of(own.isEchoed(), other.isEchoed())).containsExactly(true, false);
        }
        assertThat(filter.traffic().get("env_a").flows()).as("external flows").isZero();
    }

    @Test
    void theAddressOfAProcessLeadsToItsReadyInstances() throws Exception {
        probe.echo(hosts.guestCommand("g2"), 90);
        probe.echo(hosts.guestCommand("g3"), 90);
        probe.listen(hosts.guestCommand("g2"), 92);
        probe.listen(hosts.guestCommand("g3"), 93);
        NodeNetwork first = network(List.of(), stack(Set.of(2)));
        ProcessAddress db = ProcessAddress.usableBy(first, "env_a").getFirst();
        for (String address : List.of(db.ipv6().address(), db.ipv4())) {
            List<String> ports = List.of(address + "|92", address + "|93");
            apply(first);
            assertThat(TcpProbe.connect(hosts.guestCommand("g1"), "1.5", ports)).containsExactly(address + "|92");

            try (TcpProbe.Connection open = probe.open(hosts.guestCommand("g1"), address, 90)) {
                apply(network(List.of(), stack(Set.of(3))));
                assertThat(TcpProbe.connect(hosts.guestCommand("g1"), "1.5", ports))
                        .containsExactly(address + "|93");
                assertThat(open.isEchoed())
                        .as("a connection to a draining instance")
                        .isTrue();
            }

            apply(network(List.of(), stack(Set.of(2, 3))));
            assertThat(TcpProbe.connect(hosts.guestCommand("g1"), "1.5", ports))
                    .as("two connections go to two instances")
                    .hasSize(2);

            apply(network(List.of(), stack(Set.of())));
            assertThat(TcpProbe.connect(hosts.guestCommand("g1"), "0.5", ports)).isEmpty();
        }
    }

    @Test
    void policiesApplyToTheAddressOfAProcess() throws Exception {
        probe.listen(hosts.guestCommand("g3"), 90, 91);
        Environment[] envs = {env("a", null, true, 1), env("b", null, true, 3)};
        ProcessAddress web =
                ProcessAddress.of(Subnet.parse("fd00::/64"), envs[1]).getFirst();
        List<String> open = List.of(web.ipv6().address() + "|90", web.ipv4() + "|90");
        List<String> targets = new ArrayList<>(open);
        targets.addAll(List.of(web.ipv6().address() + "|91", web.ipv4() + "|91"));
        NodeNetwork isolated = network(List.of(), envs);
        apply(isolated);
        assertThat(reached(isolated, 1, targets)).isEmpty();

        NodeNetwork allowed = network(List.of(new Allowance("env_a", "env_b", 90)), envs);
        apply(allowed);

        assertThat(reached(allowed, 1, targets)).containsExactlyInAnyOrderElementsOf(open);
    }

    @Test
    void anAliasLeadsToAnotherPortOfItsInstance() throws Exception {
        probe.listen(hosts.guestCommand("g3"), 91);
        Member standby =
                new Member("g3", "standby", ipv6(3), true, List.of(), null, new NodeNetwork.Alias("read", 90, 91));
        Environment database = new Environment("env_b", "b.app.org", true, true, List.of(standby));
        ProcessAddress read =
                ProcessAddress.of(Subnet.parse("fd00::/64"), database).getFirst();
        List<String> targets = List.of(read.ipv6().address() + "|90", read.ipv4() + "|90");
        NodeNetwork network = network(
                List.of(new Allowance("env_a", "env_b", 90), new Allowance("env_a", "env_b", 91)),
                env("a", null, true, 1),
                database,
                env("c", null, true, 2));
        apply(network);

        assertThat(reached(network, 1, targets)).containsExactlyInAnyOrderElementsOf(targets);
        assertThat(reached(network, 2, targets)).isEmpty();
    }

    /** Returns an environment in which guest 1 is the process web, and guests 2 and 3 are the process db. */
    private static Environment stack(Set<Integer> ready) {
        List<Member> members = IntStream.rangeClosed(1, 3)
                .mapToObj(n -> new Member("g" + n, n == 1 ? "web" : "db", ipv6(n), ready.contains(n), List.of()))
                .toList();
        return new Environment("env_a", "a.app.org", true, true, members);
    }

    @Test
    void ipv4ClientsOfAnIpv6OnlyNodeUseAliasesAndTheProvidersNat64() throws Exception {
        ipv6Uplink();
        for (String address : List.of(PUBLIC, LAN)) {
            hosts.run(
                    2,
                    "ip",
                    "addr",
                    "add",
                    Translation.embed(PROVIDER_NAT64, address).address(),
                    "dev",
                    "lo");
        }
        probe.listen(hosts.command(2), 25, 80);
        NodeNetwork network = network(List.of(), env("a", null, true, 1, 2));
        assertThat(uplink()).isEqualTo(Uplink.ipv6Only(Optional.of(PROVIDER_NAT64)));
        apply(network);
        assertThat(reached(network, 1, bothForms(PUBLIC + "|80", PUBLIC + "|25", LAN + "|80")))
                .containsExactlyInAnyOrderElementsOf(bothForms(PUBLIC + "|80"));

        String alias = filter.alias(ipv4(1), Ipv6Prefix.parse(PUBLIC_IPV6));
        String closed = filter.alias(ipv4(1), Ipv6Prefix.parse(LAN_IPV6));
        PacketFilter restarted = new PacketFilter(node, SCOPE, List.of());
        restarted.apply(network, uplink(), 9);

        List<String> targets = List.of(alias + "|80", alias + "|25", closed + "|80");
        assertThat(TcpProbe.connect(hosts.guestCommand("g1"), "1.5", targets)).containsExactly(alias + "|80");
        assertThat(TcpProbe.connect(hosts.guestCommand("g2"), "1.5", targets))
                .as("another guest")
                .isEmpty();
        assertThat(restarted.alias(ipv4(1), Ipv6Prefix.parse(LAN_IPV6))).isEqualTo(closed);
    }

    @Test
    void theUplinkFollowsTheDefaultRoutes() {
        assertThat(uplink()).as("no default route").isEqualTo(Uplink.BOTH);
        ipv4Uplink();
        assertThat(uplink()).isEqualTo(Uplink.IPV4_ONLY);
        ipv6Uplink();
        assertThat(uplink()).isEqualTo(Uplink.BOTH);
        hosts.run(1, "ip", "addr", "add", "fd00::1", "dev", "lo");
        hosts.run(1, "ip", "addr", "del", hosts.address(1) + "/64", "dev", "eth0");
        hosts.run(1, "ip", "-6", "route", "replace", "default", "via", "fe80::2", "dev", "eth0");
        assertThat(uplink()).as("a route, but no address").isEqualTo(Uplink.IPV4_ONLY);
    }

    @Test
    void deletedRoutingRulesAreRestored() throws Exception {
        String rules = hosts.run(1, "ip", "rule");
        hosts.run(1, "ip", "rule", "del", "table", "" + SCOPE.translatorGroup());

        assertThat(HostState.read(new NetworkNamespace(hosts.host(1))).restore(translator.hostSettings()))
                .containsExactly("routing rule 4600");

        assertThat(hosts.run(1, "ip", "rule")).isEqualTo(rules);
    }

    /** Connects from a guest, and checks that {@link Paths} predicts the result. */
    private Set<String> reached(NodeNetwork network, int guest, List<String> targets) throws Exception {
        Set<String> reached = TcpProbe.connect(hosts.guestCommand("g" + guest), "1.5", targets);
        for (String target : targets) {
            String[] parts = target.split("\\|");
            Rule rule = new Paths(network)
                    .decide(Ipv6Prefix.parse(ipv6(guest)), Translation.prefix(parts[0]), Integer.parseInt(parts[1]));
            assertThat(reached.contains(target)).as("%s: %s", target, rule).isEqualTo(rule.allows());
        }
        return reached;
    }

    private static List<String> bothForms(String... targets) {
        List<String> out = new ArrayList<>();
        for (String target : targets) {
            out.addAll(List.of(target, "64:ff9b::" + target));
        }
        return out;
    }

    private void apply(NodeNetwork network) {
        filter.apply(network, uplink(), ++revision);
    }

    private Uplink uplink() {
        return Uplink.detect(node, Subnet.parse("fd00::/64"), () -> Optional.of(PROVIDER_NAT64));
    }

    private void ipv4Uplink() {
        hosts.run(1, "ip", "addr", "add", "198.51.100.1/24", "dev", "eth0");
        hosts.run(2, "ip", "addr", "add", "198.51.100.2/24", "dev", "eth0");
        hosts.run(1, "ip", "route", "add", "default", "via", "198.51.100.2");
    }

    private void ipv6Uplink() {
        hosts.run(1, "ip", "-6", "route", "add", "default", "via", hosts.address(2));
    }

    private static NodeNetwork network(List<Allowance> allowances, Environment... envs) {
        return Networks.of(List.of(), List.of(envs), List.of(), allowances, List.of("198.51.100.1", CLUSTER_HOST));
    }

    private static Environment env(String name, @Nullable List<Destination> list, boolean ipv4, int... guests) {
        List<Member> members = new ArrayList<>();
        for (int n : guests) {
            members.add(new Member("g" + n, "web", ipv6(n), true, List.of()));
        }
        return new Environment("env_" + name, name + ".app.org", true, true, list, ipv4, members);
    }

    private static String ipv6(int guest) {
        return "fd00:0:0:0:101::" + guest;
    }

    private static String ipv4(int guest) {
        return Ipv4Addresses.ofGuest(Ipv6Prefix.parse(ipv6(guest))).orElseThrow();
    }
}
