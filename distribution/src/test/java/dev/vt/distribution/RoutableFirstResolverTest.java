package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.vt.images.RegistryCredentials;
import dev.vt.images.RegistryHost;
import dev.vt.images.client.RegistryClient;
import dev.vt.images.client.RegistryOptions;
import dev.vt.images.client.RegistryRoute;
import dev.vt.images.client.RegistryTrust;
import dev.vt.images.client.Retries;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutableFirstResolverTest {
    private static final String NAME = "dual.test";
    private static final InetAddress IPV4 = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress IPV6 = InetAddress.ofLiteral("2001:db8::1");

    @Test
    void onlyAnUnroutableFirstAddressChangesTheOrder() {
        List<InetAddress> both = List.of(IPV4, IPV6);
        assertThat(RoutableFirstResolver.ordered(both, IPV6::equals)).containsExactly(IPV6, IPV4);
        assertThat(RoutableFirstResolver.ordered(both, IPV4::equals)).isEqualTo(both);
        assertThat(RoutableFirstResolver.ordered(both, any -> true)).isEqualTo(both);
        assertThat(RoutableFirstResolver.ordered(both, any -> false)).isEqualTo(both);
    }

    /** Needs root. The host is a new network namespace, which is connected to nothing. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "ip addr add 2001:db8::1/128 dev lo, 2001:db8::1",
        "ip addr add 192.0.2.1/32 dev lo, 192.0.2.1",
        "ip addr add 192.0.2.1/32 dev lo; ip addr add 2001:db8::1/128 dev lo, 192.0.2.1",
        "ip addr add 2001:db8::1/128 dev lo; ip link add v0 type veth peer v1; ip link set v0 up; ip link set v1 up;"
                + " ip addr add 169.254.7.7/32 dev v0; ip route add default dev v0, 2001:db8::1"
    })
    void clientsReachANameWithBothFamiliesByTheOneThatTheHostHas(String setup, String expected, @TempDir Path directory)
            throws Exception {
        Path hosts =
                Files.writeString(directory.resolve("hosts"), "192.0.2.1 " + NAME + "\n2001:db8::1 " + NAME + "\n");
        Path output = directory.resolve("output");
        Process host = new ProcessBuilder(
                        "unshare",
                        "--net",
                        "--mount",
                        "sh",
                        "-ec",
                        "mount --bind \"$0\" /etc/hosts; ip link set lo up; " + setup + "; exec \"$@\"",
                        hosts.toString(),
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Clients.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(host.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(output)
                    .content()
                    .contains("reached " + InetAddress.ofLiteral(expected).getHostAddress() + " of 2");
        } finally {
            host.destroyForcibly();
        }
    }

    /** Connects by name with a plain socket and with the JDK's HTTP client, on which all of vt's clients are built. */
    static final class Clients {
        public static void main(String[] args) throws Exception {
            HttpServer server = HttpServer.create(new InetSocketAddress(0), 0);
            server.createContext("/", exchange -> exchange.sendResponseHeaders(200, -1));
            server.start();
            int port = server.getAddress().getPort();
            try (Socket socket = new Socket(NAME, port);
                    RegistryClient registry =
                            new RegistryClient(RegistryOptions.withPlainHttp(Set.of()), Retries.brief(wait -> {}))) {
                registry.verifyLogin(
                        RegistryHost.of(NAME, port),
                        RegistryCredentials.anonymous(),
                        RegistryRoute.unguarded(true, RegistryTrust.SYSTEM));
                System.out.println("reached " + socket.getInetAddress().getHostAddress() + " of "
                        + InetAddress.getAllByName(NAME).length);
            } finally {
                server.stop(0);
            }
        }
    }
}
