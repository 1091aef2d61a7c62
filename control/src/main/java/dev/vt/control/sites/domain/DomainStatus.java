package dev.vt.control.sites.domain;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the host last reported about a domain. */
@Ref("SiteDomainStatus")
record DomainStatus(
        @Doc("Whether every address of the hostname leads to the site's host.")
        Dns dns,

        Tls tls,

        @Doc("Why DNS is wrong, why there is no certificate, or that the certificate expires soon.") @Nullable
        String problem,

        @Doc("The DNS records that lead to the host.") List<DnsRecord> records,
        @Nullable Certificate certificate) {
    enum Dns {
        UNKNOWN,
        WRONG,
        CORRECT
    }

    enum Tls {
        PENDING,
        ACTIVE,
        FAILED,
        DISABLED
    }

    @Ref("SiteDnsRecord")
    record DnsRecord(String type, String name, String value) {}

    @Ref("SiteCertificate")
    record Certificate(
            String issuer, Instant expiresAt, @Nullable Instant issuedAt) {}

    static DomainStatus unchecked(boolean tls) {
        return new DomainStatus(Dns.UNKNOWN, tls ? Tls.PENDING : Tls.DISABLED, null, List.of(), null);
    }

    boolean wantsTls() {
        return tls != Tls.DISABLED;
    }

    /** Whether visitors can use the domain as it was requested. */
    boolean ready() {
        return dns == Dns.CORRECT && (tls == Tls.ACTIVE || tls == Tls.DISABLED);
    }
}
