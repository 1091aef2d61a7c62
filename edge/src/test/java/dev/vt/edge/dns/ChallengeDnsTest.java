package dev.vt.edge.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.api.edge.EdgeCertificates.Zone;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.PortUnreachableException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class ChallengeDnsTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final String NAME = "_acme-challenge.apps.test";

    private static List<Zone> zone(String... texts) {
        return List.of(new Zone(NAME, "ns.apps.test", List.of(texts), List.of("127.0.0.1", "edge.example.test")));
    }

    private static byte[] query(String name, int type) {
        return Message.newQuery(Record.newRecord(Name.fromConstantString(name + "."), type, DClass.IN))
                .toWire();
    }

    private static Message answer(String name, int type) throws IOException {
        return new Message(ZoneAnswers.answer(zone("a", "b"), query(name, type)).orElseThrow());
    }

    private static List<String> values(Message response) {
        return response.getSection(Section.ANSWER).stream()
                .map(Record::rdataToString)
                .toList();
    }

    private static List<String> ask(int port) throws IOException {
        try (DatagramSocket client = new DatagramSocket(0, LOOPBACK)) {
            client.setSoTimeout(30_000);
            client.connect(LOOPBACK, port);
            byte[] query = query(NAME, Type.TXT);
            client.send(new DatagramPacket(query, query.length));
            DatagramPacket response = new DatagramPacket(new byte[512], 512);
            client.receive(response);
            return values(new Message(Arrays.copyOf(response.getData(), response.getLength())));
        }
    }

    @Test
    void answersAreAuthoritativeAndRepeatTheCaseOfTheQuestion() throws IOException {
        Message response = answer("_aCMe-ChallengE.Apps.tesT", Type.TXT);

        assertThat(values(response)).containsExactly("\"a\"", "\"b\"");
        assertThat(response.getQuestion().getName()).hasToString("_aCMe-ChallengE.Apps.tesT.");
        assertThat(response.getHeader().getFlag(Flags.AA)).isTrue();
        assertThat(response.getHeader().getFlag(Flags.RA)).isFalse();
        assertThat(values(answer(NAME, Type.NS))).containsExactly("ns.apps.test.");
    }

    @Test
    void otherTypesAreEmptyNamesBelowAreMissingAndOtherNamesAreRefused() throws IOException {
        Message empty = answer(NAME, Type.A);
        assertThat(empty.getRcode()).isEqualTo(Rcode.NOERROR);
        assertThat(values(empty)).isEmpty();
        assertThat(empty.getSection(Section.AUTHORITY))
                .extracting(Record::getType)
                .containsExactly(Type.SOA);

        assertThat(answer("x." + NAME, Type.TXT).getRcode()).isEqualTo(Rcode.NXDOMAIN);
        assertThat(answer("apps.test", Type.TXT).getRcode()).isEqualTo(Rcode.REFUSED);
    }

    @Test
    void aResponseGetsNoReplyAndADamagedQueryThrowsNothing() throws IOException {
        assertThat(ZoneAnswers.answer(zone("a"), answer(NAME, Type.TXT).toWire()))
                .isEmpty();
        Random random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            byte[] damaged = query(NAME, Type.TXT);
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            byte[] sent = i % 2 == 0 ? damaged : Arrays.copyOf(damaged, random.nextInt(damaged.length));
            ZoneAnswers.answer(zone("a"), sent)
                    .ifPresent(reply -> assertThat(reply).hasSizeLessThan(512));
        }
    }

    @Test
    void aTakenPortIsReportedRetriedSharedWithASuccessorAndClosedWithoutZones() throws IOException {
        DatagramSocket other = new DatagramSocket(0, LOOPBACK);
        int port = other.getLocalPort();
        try (ChallengeDns successor = new ChallengeDns(LOOPBACK, port)) {
            try (ChallengeDns dns = new ChallengeDns(LOOPBACK, port)) {
                dns.serve(zone("first"));
                assertThat(dns.conditions().get(Zone.PORT_UNAVAILABLE)).contains("port " + port + " of 127.0.0.1");

                other.close();
                assertThat(dns.conditions()).isEmpty();
                assertThat(ask(port)).containsExactly("\"first\"");

                successor.serve(zone("second"));
                assertThat(successor.conditions()).isEmpty();
            }
            assertThat(ask(port)).containsExactly("\"second\"");

            successor.serve(List.of());
            assertThatThrownBy(() -> ask(port)).isInstanceOf(PortUnreachableException.class);
        }
    }
}
