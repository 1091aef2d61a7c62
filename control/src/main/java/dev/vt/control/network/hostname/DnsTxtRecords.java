package dev.vt.control.network.hostname;

import java.util.List;

/** Looks up TXT records with a {@link DnsResolver}. */
public record DnsTxtRecords(DnsResolver resolver) implements TxtRecords {
    /** Uses the name servers in {@code /etc/resolv.conf}. */
    public static DnsTxtRecords ofSystem() {
        return new DnsTxtRecords(DnsResolver.ofSystem());
    }

    @Override
    public List<String> of(String name) {
        return resolver.texts(name);
    }
}
