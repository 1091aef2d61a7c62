package dev.vt.control.apps.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.images.RegistryHost;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RegistryHostsTest {
    private static RegistryHosts listeningOn(String address, String... servers) {
        return new RegistryHosts(
                new InetSocketAddress(InetAddress.ofLiteral(address), 8440),
                new RegistrySettings("vt.example", "", List.of("vt.example", "Host1"), Set.of(), Set.of()),
                () -> Stream.of(servers).map(RegistryHost::parse).toList(),
                () -> Optional.of("shared.example"));
    }

    private static List<String> builtIn(RegistryHosts hosts, String... candidates) {
        return Stream.of(candidates)
                .filter(host -> hosts.contains(RegistryHost.parse(host)))
                .toList();
    }

    @Test
    void theSharedNameOfTheApiIsBuiltInWhereverItResolves() {
        assertThat(builtIn(listeningOn("::"), "shared.example:8440", "shared.example:5000"))
                .containsExactly("shared.example:8440");
    }

    @Test
    void everyNameAndSpellingOfTheApiPortIsTheBuiltInRegistry() {
        String[] own = {"[fd99::1]:8440", "[FD99:0::0:1]:8440", "vt.example:8440", "host1:8440", "localhost:8440"};
        RegistryHosts hosts = listeningOn("fd99::1");
        assertThat(builtIn(hosts, own)).containsExactly(own);
        assertThat(builtIn(hosts, "[fd99::1]:5000", "vt.example", "[fd99::2]:8440"))
                .isEmpty();
    }

    @Test
    void aServerOnAllAddressesAsksItselfOverLoopbackAndSendsNodesToTheAddressTheyKnow() {
        RegistryHosts hosts = listeningOn("::");
        assertThat(builtIn(hosts, "127.0.0.1:8440", "[::1]:8440", "[fd99::2]:8440"))
                .containsExactly("127.0.0.1:8440", "[::1]:8440");
        assertThat(hosts.local()).hasToString("[::1]:8440");
        assertThat(hosts.portOnAllAddresses()).hasValue(8440);
        assertThat(hosts.forNodes()).map(RegistryHost::toString).containsExactly("vt.example:8440");
    }

    @Test
    void otherServersAreTheBuiltInRegistryToo() {
        RegistryHosts hosts = listeningOn("fd99::1", "[fd99::1]:8440", "[fd99:0:0:0:0:0:0:2]:9440");
        assertThat(builtIn(hosts, "[fd99::2]:9440", "[fd99::2]:8440")).containsExactly("[fd99::2]:9440");
        assertThat(hosts.forNodes()).map(RegistryHost::toString).containsExactly("[fd99::1]:8440", "[fd99::2]:9440");
    }
}
