package dev.vt.overlay.name;

import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Translation;
import dev.vt.overlay.name.AddressSynthesis.Reach;
import dev.vt.overlay.translate.Uplink;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Answers the queries that a node's {@link NameServer}s receive, from the zone or from upstream. Thread-safe. */
public final class Resolver {
    static final int MAX_UDP = 1232;

    private static final int PLAIN_UDP = 512;
    private static final int NAT64_LENGTH = 96;

    // RFC 7050 section 2.2
    private static final Name IPV4_ONLY_NAME = Name.fromConstantString("ipv4only.arpa.");
    private static final List<String> IPV4_ONLY_ADDRESSES = List.of("192.0.0.170", "192.0.0.171");

    /** Makes an IPv4 address stand for an IPv6 host. May block. */
    @FunctionalInterface
    public interface AliasSource {
        /** @param guest the IPv4 address of the guest that will use it */
        Optional<String> alias(String guest, Ipv6Prefix host);
    }

    /** @param ipv4 present if the client can use IPv4 */
    record Client(Ipv6Prefix address, Optional<String> ipv4) {}

    private record State(Zone zone, Uplink uplink, boolean translating) {}

    private final Upstreams upstreams;
    private final AliasSource aliases;
    private final QueryRateLimiter rate = new QueryRateLimiter();
    private final AtomicInteger rotation = new AtomicInteger();
    private volatile State state = new State(Zone.EMPTY, Uplink.BOTH, false);

    /** @param upstreams the resolvers for names outside the zone, in order; if empty, such queries are refused */
    public Resolver(List<InetSocketAddress> upstreams, AliasSource aliases) {
        this.upstreams = new Upstreams(upstreams);
        this.aliases = aliases;
    }

    /** @param translating whether the translator runs; without it, no answer points to it */
    public void use(Zone zone, Uplink uplink, boolean translating) {
        state = new State(zone, uplink, translating);
    }

    /**
     * Asks upstream for the prefix of the network's NAT64. Blocks for up to 6 s.
     *
     * @param known returned if upstream does not answer
     */
    public Optional<Ipv6Prefix> providerNat64(Optional<Ipv6Prefix> known) {
        Message query = Message.newQuery(Record.newRecord(IPV4_ONLY_NAME, Type.AAAA, DClass.IN));
        Optional<Message> answer = ask(query, false).filter(found -> found.getRcode() != Rcode.SERVFAIL);
        if (answer.isEmpty()) {
            return known;
        }
        return answer.get().getSection(Section.ANSWER).stream()
                .filter(record -> record instanceof AAAARecord aaaa && aaaa.getAddress() instanceof Inet6Address)
                .map(record -> Ipv6Prefix.parse(record.rdataToString()))
                .filter(address -> IPV4_ONLY_ADDRESSES.contains(Translation.extract(address)))
                .map(address -> address.truncated(NAT64_LENGTH))
                .sorted()
                .findFirst();
    }

    /**
     * Identifies the sender of a query, or returns empty if it is to be refused.
     *
     * @param dualStack whether the query came to an address that only guests with IPv4 are given
     */
    Optional<Client> admit(InetAddress from, boolean dualStack) {
        State now = state;
        String text = from.getHostAddress().replaceFirst("%.*", "");
        Optional<Ipv6Prefix> address = from instanceof Inet6Address
                ? Optional.of(Ipv6Prefix.parse(text))
                : now.zone().members().member(text);
        return address.filter(client -> rate.take(client, System.nanoTime()))
                .map(client -> new Client(
                        client, now.zone().members().ipv4(client).filter(_ -> dualStack && now.translating())));
    }

    boolean isOurs(Client client, Record question) {
        return QueryAnswers.isOurs(state.zone(), client.address(), question);
    }

    /** Answers a query for a name in the zone. */
    byte[] answer(Client client, Message query, boolean stream) {
        Message answer = QueryAnswers.answer(
                state.zone(), client.address(), client.ipv4().isPresent(), query, rotation.getAndIncrement());
        return wire(answer, query, stream);
    }

    boolean canForward() {
        return !upstreams.isEmpty();
    }

    /** Answers a query from upstream. Blocks. */
    byte[] forward(Client client, Message query, byte[] bytes, boolean stream) {
        Optional<byte[]> answer = upstreams.ask(bytes, stream);
        if (answer.isEmpty()) {
            return QueryAnswers.reply(query, Rcode.SERVFAIL).toWire();
        }
        State now = state;
        Reach reach = new Reach(
                client.ipv4().isPresent(),
                now.translating() && now.uplink().reachesIpv4() && now.zone().mayReachIpv4(client.address()),
                now.uplink().ipv6());
        return parse(answer.get())
                .flatMap(first -> AddressSynthesis.question(query, first, reach))
                .flatMap(other -> ask(other, stream))
                .flatMap(other -> AddressSynthesis.answer(
                        query, other, host -> client.ipv4().flatMap(guest -> aliases.alias(guest, host))))
                .map(synthesized -> wire(synthesized, query, stream))
                .orElse(answer.get());
    }

    private Optional<Message> ask(Message query, boolean stream) {
        query.addRecord(new OPTRecord(MAX_UDP, 0, 0), Section.ADDITIONAL);
        return upstreams.ask(query.toWire(), stream).flatMap(Resolver::parse);
    }

    private static Optional<Message> parse(byte[] bytes) {
        try {
            return Optional.of(new Message(bytes));
        } catch (IOException malformed) {
            return Optional.empty();
        }
    }

    /** Encodes a response, truncated to the client's UDP size (RFC 6891). The client then retries over TCP. */
    private static byte[] wire(Message answer, Message query, boolean stream) {
        OPTRecord options = query.getOPT();
        if (options != null) {
            answer.addRecord(new OPTRecord(MAX_UDP, 0, 0), Section.ADDITIONAL);
        }
        if (stream) {
            return answer.toWire();
        }
        int limit = options == null ? PLAIN_UDP : Math.clamp(options.getPayloadSize(), PLAIN_UDP, MAX_UDP);
        return answer.toWire(limit);
    }
}
