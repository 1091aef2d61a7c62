package dev.vt.overlay.name;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.api.node.NodeNetwork.Member;
import dev.vt.overlay.Networks;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.translate.Uplink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** The addresses that a guest receives, by the node's uplink and the records of the name. */
class ResolverTest {
    private static final String CLIENT = "fd00:0:0:0:101::1";
    private static final String ALIAS = "100.64.8.1";
    private static final String PEER = "db.e.a.o.vt.internal.";
    private static final Ipv6Prefix PROVIDER = Ipv6Prefix.parse("2001:db8:64::/96");
    private static final Map<String, Uplink> UPLINKS = Map.of(
            "both",
            Uplink.BOTH,
            "ipv4",
            Uplink.IPV4_ONLY,
            "ipv6",
            Uplink.ipv6Only(Optional.empty()),
            "nat64",
            Uplink.ipv6Only(Optional.of(PROVIDER)));
    private static final Map<String, List<String>> UPSTREAM = Map.of(
            "four.test.", List.of("192.0.2.4"),
            "six.test.", List.of("2001:db8::6"),
            "dual.test.", List.of("192.0.2.46", "2001:db8::46"),
            "ipv4only.arpa.", List.of("2001:db8:64::c000:aa"));

    private final DatagramSocket upstream = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    private final Resolver resolver = new Resolver(
            List.of((InetSocketAddress) upstream.getLocalSocketAddress()), (guest, host) -> Optional.of(ALIAS));

    ResolverTest() throws IOException {
        Thread.ofVirtual().start(this::serve);
    }

    @AfterEach
    void stop() {
        upstream.close();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # uplink, IPv4 egress, name, A, AAAA
            both,  true,  four.test., 192.0.2.4,  64:ff9b::c000:204
            both,  true,  dual.test., 192.0.2.46, 2001:db8::46
            both,  true,  six.test.,  100.64.8.1, 2001:db8::6
            both,  false, four.test., 192.0.2.4,  ''
            both,  false, dual.test., 100.64.8.1, 2001:db8::46
            ipv4,  true,  four.test., 192.0.2.4,  64:ff9b::c000:204
            ipv4,  true,  dual.test., 192.0.2.46, 64:ff9b::c000:22e
            ipv4,  true,  six.test.,  '',         2001:db8::6
            ipv6,  true,  four.test., 192.0.2.4,  ''
            ipv6,  true,  dual.test., 100.64.8.1, 2001:db8::46
            nat64, true,  four.test., 192.0.2.4,  64:ff9b::c000:204
            nat64, true,  dual.test., 192.0.2.46, 2001:db8::46
            both,  true,  none.test., '',         ''
            """)
    void eachFamilyGetsAnAddressThatLeadsToTheHost(String uplink, boolean ipv4, String name, String a, String aaaa)
            throws IOException {
        resolver.use(zone(ipv4), UPLINKS.getOrDefault(uplink, Uplink.BOTH), true);

        assertThat(ask(CLIENT, true, name, Type.A)).isEqualTo(a);
        assertThat(ask(CLIENT, true, name, Type.AAAA)).isEqualTo(aaaa);
    }

    @Test
    void aMemberHasAnIpv4AddressOnlyForClientsThatCanUseIt() throws IOException {
        resolver.use(zone(true), Uplink.BOTH, true);
        assertThat(ask(CLIENT, true, "instances." + PEER, Type.A)).isEqualTo("100.64.32.7");
        assertThat(ask(CLIENT, true, PEER, Type.A)).isEqualTo("242.174.135.121");
        assertThat(ask("100.64.16.1", true, PEER, Type.A)).isEqualTo("242.174.135.121");
        assertThat(ask(CLIENT, false, PEER, Type.A)).as("an older init").isEmpty();
        assertThat(ask(CLIENT, false, "six.test.", Type.A)).as("an older init").isEmpty();
        assertThat(resolver.admit(InetAddress.ofLiteral("192.0.2.1"), true)).isEmpty();

        resolver.use(zone(true), Uplink.BOTH, false);
        assertThat(ask(CLIENT, true, PEER, Type.A)).as("no translator").isEmpty();
        assertThat(ask(CLIENT, true, "four.test.", Type.AAAA))
                .as("no translator")
                .isEmpty();
    }

    @Test
    void theProvidersNat64IsDiscoveredAndRetainedWhileUpstreamIsDown() {
        assertThat(resolver.providerNat64(Optional.empty())).contains(PROVIDER);
        assertThat(new Resolver(List.of(), (guest, host) -> Optional.empty()).providerNat64(Optional.of(PROVIDER)))
                .contains(PROVIDER);
    }

    private static Zone zone(boolean ipv4) {
        List<Member> members = List.of(
                new Member("inst_a", "web", CLIENT, true, List.of()),
                new Member("inst_b", "db", "fd00:0:0:0:102::7", true, List.of()));
        return Zone.of(
                Networks.of(List.of(new Environment("env_a", "e.a.o", true, true, null, ipv4, members)), List.of()));
    }

    private String ask(String from, boolean dualStack, String name, int type) throws IOException {
        Message query = Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
        Resolver.Client client =
                resolver.admit(InetAddress.ofLiteral(from), dualStack).orElseThrow();
        Message answer = new Message(
                resolver.isOurs(client, query.getQuestion())
                        ? resolver.answer(client, query, false)
                        : resolver.forward(client, query, query.toWire(), false));
        assertThat(answer.getHeader().getID()).isEqualTo(query.getHeader().getID());
        return String.join(
                " ",
                answer.getSection(Section.ANSWER).stream()
                        .map(Record::rdataToString)
                        .map(text ->
                                type == Type.A ? text : Ipv6Prefix.parse(text).address())
                        .toList());
    }

    private void serve() {
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[1500], 1500);
                upstream.receive(packet);
                Message query = new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
                Record asked = query.getQuestion();
                List<String> addresses = UPSTREAM.getOrDefault(asked.getName().toString(), List.of());
                Message answer = QueryAnswers.reply(query, addresses.isEmpty() ? Rcode.NXDOMAIN : Rcode.NOERROR);
                addresses.stream()
                        .map(address -> address.contains(":")
                                ? QueryAnswers.aaaa(asked.getName(), address, 300)
                                : QueryAnswers.a(asked.getName(), address, 300))
                        .filter(record -> record.getType() == asked.getType())
                        .forEach(record -> answer.addRecord(record, Section.ANSWER));
                byte[] bytes = answer.toWire();
                upstream.send(new DatagramPacket(bytes, bytes.length, packet.getSocketAddress()));
            }
        } catch (IOException e) {
            if (!upstream.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
