package dev.vt.control.network.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.config.section.AcmeSection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IssuerTest {
    private static final AcmeSection OWN = new AcmeSection("https://ca.test/dir", "", "", "", 0);

    private static String issuer(AcmeSection acme, boolean development, String hostname) {
        return switch (new Issuer.Policy(
                        new AcmeLimits(acme, Map.of()), development, "ab", Set.of("api.corp.internal"), null)
                .issuer(hostname)) {
            case Issuer.Acme _ -> "acme";
            case Issuer.ClusterCa _ -> "cluster";
            case Issuer.Covered _ -> "covered";
            case Issuer.None none -> none.reasonCode();
        };
    }

    @Test
    void onlyLocalNamesThatNoServerHasComeFromTheClustersCa() {
        for (String local : List.of("a.localhost", "nas.local", "shop.corp.internal", "tv.home.arpa")) {
            assertThat(issuer(OWN, false, local)).as(local).isEqualTo("cluster");
        }
        for (String other : List.of("a.test", "a.example", "a.notlocal", "localhost.example.com", "myhome.arpa")) {
            assertThat(issuer(OWN, true, other)).as(other).isEqualTo("acme");
        }
        assertThat(issuer(OWN, false, "api.corp.internal")).isEqualTo("server_name");
    }

    @Test
    void theDefaultDirectoryIsNotUsedInDevelopmentOrForReservedNames() {
        AcmeSection unset = ClusterConfig.DEFAULT.acme();
        assertThat(issuer(unset, false, "shop.acme.dev")).isEqualTo("acme");
        assertThat(issuer(unset, true, "shop.acme.dev")).isEqualTo("acme_disabled");
        for (String reserved : List.of("a.test", "a.example", "example.com", "shop.example.org", "a.localdomain")) {
            assertThat(issuer(unset, false, reserved)).as(reserved).isEqualTo("name_not_public");
        }
    }

    @Test
    void aWildcardIsOnlyIssuedForALocalDomainWithoutServers() {
        assertThat(issuer(OWN, false, "*.shop.localhost")).isEqualTo("cluster");
        assertThat(issuer(OWN, false, "*.corp.internal")).isEqualTo("server_name");
        assertThat(issuer(OWN, false, "*.shop.test")).isEqualTo("wildcard");
    }
}
