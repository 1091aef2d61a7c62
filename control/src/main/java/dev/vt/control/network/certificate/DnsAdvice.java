package dev.vt.control.network.certificate;

import com.fasterxml.jackson.annotation.JsonValue;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The DNS records that a hostname needs, compared with those that the server found.
 *
 * @param records one for each address of the edges, then those that should be removed
 * @param detail what is wrong and what to change; null if nothing is
 */
record DnsAdvice(
        Status status, List<Entry> records, @Nullable String detail) {
    enum Status {
        OK,
        MISSING,
        /** A record has an address that does not belong to an edge. */
        WRONG,
        /** The records are right, but cover only one of the edges' address families. */
        INCOMPLETE,
        /** The name was not looked up, or the edges' addresses are unknown. */
        UNCHECKED;

        @JsonValue
        String wire() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    record Entry(String type, String name, String value, Status status) {
        private String text() {
            return name + " " + type + " " + value;
        }
    }

    DnsAdvice {
        records = List.copyOf(records);
    }

    /**
     * Pure.
     *
     * @param found the name's addresses; null if it was not looked up
     */
    static DnsAdvice of(String hostname, @Nullable List<String> found, List<String> edgeAddresses) {
        Map<InetAddress, String> wanted = parsed(edgeAddresses);
        Map<InetAddress, String> actual = parsed(found == null ? List.of() : found);
        if (wanted.isEmpty()) {
            return found != null && actual.isEmpty()
                    ? new DnsAdvice(
                            Status.MISSING,
                            List.of(),
                            hostname + " has no A or AAAA record; add one with the public address of an edge")
                    : new DnsAdvice(Status.UNCHECKED, List.of(), null);
        }
        List<Entry> records = new ArrayList<>();
        wanted.forEach((address, text) -> records.add(new Entry(
                type(address),
                hostname,
                text,
                found == null ? Status.UNCHECKED : actual.containsKey(address) ? Status.OK : Status.MISSING)));
        if (found == null) {
            return new DnsAdvice(Status.UNCHECKED, records, null);
        }
        actual.forEach((address, text) -> {
            if (!wanted.containsKey(address)) {
                records.add(new Entry(type(address), hostname, text, Status.WRONG));
            }
        });
        String add = listed(records, Status.MISSING);
        String remove = listed(records, Status.WRONG);
        if (actual.isEmpty()) {
            return new DnsAdvice(Status.MISSING, records, hostname + " has no DNS record; add " + add);
        }
        if (!remove.isEmpty()) {
            return new DnsAdvice(
                    Status.WRONG,
                    records,
                    hostname
                            + " resolves to an address that is not an edge's; unless a load balancer or NAT forwards it, remove "
                            + remove + (add.isEmpty() ? "" : "; add " + add));
        }
        if (families(actual) < families(wanted)) {
            return new DnsAdvice(
                    Status.INCOMPLETE, records, hostname + " has records for only one of IPv4 and IPv6; add " + add);
        }
        return new DnsAdvice(Status.OK, records, null);
    }

    /** Whether nothing is known that would make validation fail. */
    boolean allowsValidation() {
        return status != Status.MISSING && status != Status.WRONG;
    }

    private static String listed(List<Entry> records, Status status) {
        return records.stream()
                .filter(entry -> entry.status() == status)
                .map(entry -> '"' + entry.text() + '"')
                .collect(Collectors.joining(" and "));
    }

    private static long families(Map<InetAddress, String> addresses) {
        return addresses.keySet().stream().map(DnsAdvice::type).distinct().count();
    }

    private static String type(InetAddress address) {
        return address instanceof Inet4Address ? "A" : "AAAA";
    }

    /** By value, since an IPv6 address has many spellings. */
    private static Map<InetAddress, String> parsed(List<String> addresses) {
        Map<InetAddress, String> parsed = new LinkedHashMap<>();
        for (String text : addresses) {
            try {
                parsed.putIfAbsent(InetAddress.ofLiteral(text), text);
            } catch (IllegalArgumentException notAnAddress) {
                // An edge can be enrolled with any text as its address; it cannot be the value of a record.
            }
        }
        return parsed;
    }
}
