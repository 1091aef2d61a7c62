package dev.vt.control.network.hostname;

import java.util.List;

/** TXT records from a name server. */
public record DnsTxtRecords(DnsResolver resolver) implements TxtRecords {
    /** Of the name servers in {@code /etc/resolv.conf}. */
    public static DnsTxtRecords ofSystem() {
        return new DnsTxtRecords(DnsResolver.ofSystem());
    }

    @Override
    public List<String> of(String name) {
        return resolver.texts(name);
    }
}
