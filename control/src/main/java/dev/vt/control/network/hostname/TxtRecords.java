package dev.vt.control.network.hostname;

import java.util.List;

/** Looks up TXT records (RFC 1035 §3.3.14). May block for seconds. Thread-safe. */
@FunctionalInterface
public interface TxtRecords {
    /**
     * Returns the TXT records of a name, or an empty list if the name or record does not exist.
     *
     * @throws DnsLookupException if no name server gave a usable response
     */
    List<String> of(String name);
}
