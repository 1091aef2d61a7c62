package dev.vt.overlay.address;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.api.node.NodeNetwork.Member;
import dev.vt.overlay.Networks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class Ipv4AddressesTest {
    /** Running guests have these addresses, so the function must never change. */
    @Test
    void theAddressFollowsFromTheNodeAndTheInstanceNumber() {
        assertThat(of("fd00:0:0:0:101::1")).contains("100.64.16.1");
        assertThat(of("fd00:0:0:0:102::fff")).contains("100.64.47.255");
        assertThat(of("fd00:0:0:0:102:0:1:1002")).contains("100.64.32.2");
        assertThat(of("fd00:0:0:0:4fe::1")).as("node 1022").contains("100.127.224.1");
        assertThat(of("fd00:0:0:0:4ff::1")).as("node 1023").contains("100.64.16.1");
        assertThat(of("fd00::1")).as("a node").isEmpty();
    }

    @Test
    void membersThatShareAnAddressHaveNone() {
        List<Member> members = Stream.of("1", "1001", "2")
                .map(n -> new Member("inst_" + n, "web", "fd00:0:0:0:101::" + n, true, List.of()))
                .toList();

        Ipv4Addresses addresses = Ipv4Addresses.of(
                Networks.of(List.of(new Environment("env_a", "e.a.o", true, true, members)), List.of()));

        assertThat(addresses.all()).isEqualTo(Map.of(Ipv6Prefix.parse("fd00:0:0:0:101::2"), "100.64.16.2"));
        assertThat(addresses.member("100.64.16.1")).isEmpty();
    }

    @Test
    void aPrefixOfThePlanHasAnIpv4FormIfItCoversIpv4() {
        assertThat(Translation.ipv4(Translation.prefix("192.0.2.77/24"))).contains("192.0.2.0/24");
        assertThat(Translation.ipv4(Translation.prefix("255.255.255.254"))).contains("255.255.255.254/32");
        assertThat(Translation.ipv4(Translation.prefix("::/0"))).contains("0.0.0.0/0");
        assertThat(Translation.ipv4(Translation.prefix("2001:db8::/32"))).isEmpty();
    }

    private static Optional<String> of(String ipv6) {
        return Ipv4Addresses.ofGuest(Ipv6Prefix.parse(ipv6));
    }
}
