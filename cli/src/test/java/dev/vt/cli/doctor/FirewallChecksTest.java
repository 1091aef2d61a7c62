package dev.vt.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.cli.doctor.DoctorCommand.Check;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirewallChecksTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            inet | filter    | forward        | type filter hook forward priority filter; policy drop; | fail | nft insert rule inet filter forward
            inet | own       | forward        | counter drop                                           | fail | nft insert rule inet own forward
            inet | firewalld | filter_FORWARD | reject with icmpx admin-prohibited                     | fail | replace firewalld
            inet | filter    | forward        | ct state invalid drop                                  | ok   | ''
            ip6  | filter    | FORWARD        | type filter hook forward priority filter; policy drop; | ok   | ''
            """)
    void chainsThatDropByDefaultAreNamedUnlessTheAgentHandlesThem(
            String family, String table, String chain, String rule, String verdict, String fix) {
        String chains = """
            {"nftables": [{"metainfo": {}}, {"chain": {"family": "%s", "table": "%s", "name": "%s", "hook": "forward"}}]}""".formatted(family, table, chain);
        List<Check> checks = FirewallChecks.all(argv -> argv.contains("chains") ? chains : rule, false);

        assertThat(checks).extracting(Check::verdict).containsExactly(verdict);
        assertThat(checks.getFirst().fix()).startsWith(fix);
    }

    @Test
    void portsThatUfwBlocksAreNamed() {
        String status = """
                Status: active
                Default: deny (incoming), allow (outgoing), deny (routed)

                To                         Action      From
                80,443/tcp                 ALLOW IN    Anywhere
                8440                       ALLOW IN    192.0.2.0/24
                18441/tcp                  ALLOW IN    Anywhere
                7403:7404/udp              ALLOW IN    Anywhere
                51820/tcp                  ALLOW IN    Anywhere
                """;

        String sockets = """
                udp UNCONN 0 0 192.0.2.1:5353 0.0.0.0:* cgroup:/system.slice/vt-edge.service
                tcp LISTEN 0 4096 [::]:443 [::]:* cgroup:/system.slice/vt-edge.service
                tcp LISTEN 0 50 [::1]:9090 [::]:* cgroup:/system.slice/vt-edge.service
                tcp LISTEN 0 128 0.0.0.0:22 0.0.0.0:* cgroup:/system.slice/ssh.service
                """;

        assertThat(FirewallChecks.all(
                        argv -> argv.contains("ufw") ? status : argv.contains("ss") ? sockets : "{}", true))
                .extracting(Check::fix)
                .containsExactly(
                        "ufw allow 8441/tcp && ufw allow 7410/tcp && ufw allow 51820/udp && ufw allow 5353/udp");
    }

    @Test
    void rulesThatCannotBeReadAreNotReportedAsFine() {
        List<Check> checks = FirewallChecks.all(
                _ -> {
                    throw new UncheckedIOException(new IOException("nft failed"));
                },
                false);

        assertThat(checks).extracting(Check::verdict).containsExactly("warn");
    }
}
