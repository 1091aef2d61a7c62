package dev.vt.control.server.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.vt.control.server.launcher.ServerConfig.Command;
import dev.vt.kernel.MachineName;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerConfigTest {
    /** @param flags each in the form {@code --name=value} */
    private static ServerConfig config(Command command, String... flags) throws ServerConfig.InvalidException {
        return ServerConfig.of(
                command,
                Stream.of(flags)
                        .map(flag -> flag.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    }

    @Test
    void aServerThatStartsAClusterIsNamedAfterItsHost() throws Exception {
        assumeFalse(ServerConfig.hostName().isEmpty());
        ServerConfig config = ServerConfig.of(Command.RUN, Map.of("--data-dir", "data"));

        assertThat(ServerMain.self(config, "srv_1", true).name()).isEqualTo(MachineName.of(ServerConfig.hostName()));
    }

    @Test
    void defaultsAreLoopback() throws ServerConfig.InvalidException {
        ServerConfig config = config(Command.RUN, "--data-dir=/d");

        assertThat(config.command()).isEqualTo(Command.RUN);
        assertThat(config.dataDir()).isEqualTo(Path.of("/d"));
        assertThat(config.listen().getAddress().isLoopbackAddress()).isTrue();
        assertThat(config.listen().getPort()).isEqualTo(8440);
        assertThat(config.grpcListen().getAddress().getHostAddress()).isEqualTo("0:0:0:0:0:0:0:1");
        assertThat(config.grpcListen().getPort()).isEqualTo(8441);
        assertThat(config.dev()).isFalse();
        assertThat(config.postgresUrl()).isNull();
    }

    @Test
    void everyFlagIsUnderstood() throws ServerConfig.InvalidException {
        ServerConfig config = config(
                Command.INIT,
                "--data-dir=/d",
                "--listen=[::1]:1",
                "--grpc-listen=127.0.0.1:2",
                "--postgres-url=postgresql://vt:pw@db:5433/vt",
                "--dev=true");

        assertThat(config.command()).isEqualTo(Command.INIT);
        assertThat(config.listen().getPort()).isEqualTo(1);
        assertThat(config.grpcListen().getPort()).isEqualTo(2);
        assertThat(config.postgresUrl()).hasHost("db").hasPort(5433);
        assertThat(config.dev()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "fd12:3456:789a::/48, fd12:3456:789a::/48",
        "2001:db8:0:5600::/56, 2001:db8:0:5600::/56",
        "2001:DB8:0:7::0/64, 2001:db8:0:7::/64",
        "fd12:3456:789a::1/48,",
        "fd12:3456::/32,",
        "fe80::/64,",
        "10.0.0.0/8,",
        "prefix,"
    })
    void aNewClusterHasThePrefixThatItIsGiven(String given, @Nullable String prefix) throws Exception {
        String flag = "--overlay-prefix=" + given;
        if (prefix == null) {
            assertThatThrownBy(() -> config(Command.INIT, "--data-dir=/d", flag))
                    .hasMessageContaining("prefix_invalid");
        } else {
            assertThat(config(Command.INIT, "--data-dir=/d", flag).overlayPrefix())
                    .isEqualTo(prefix);
        }
    }

    @Test
    void aRaftServerNeedsReachableAddresses() throws ServerConfig.InvalidException {
        assertThatThrownBy(() -> config(Command.RUN, "--data-dir=/d", "--mode=raft", "--listen=0.0.0.0:1"))
                .hasMessageContaining("--advertise");
        assertThatThrownBy(() -> config(
                        Command.JOIN,
                        "--data-dir=/d",
                        "--server=192.0.2.1:8441",
                        "--token-file=/t",
                        "--ca=/c",
                        "--master-key=/m",
                        "--name=b"))
                .hasMessageContaining("loopback");

        ServerConfig config = config(
                Command.RUN,
                "--data-dir=/d",
                "--mode=raft",
                "--listen=0.0.0.0:1",
                "--grpc-listen=[::]:2",
                "--advertise=[2001:db8::7]");

        assertThat(config.addresses().wire())
                .containsExactly("https://[2001:db8::7]:1", "grpc://[2001:db8::7]:2", "raft://[2001:db8::7]:8442");
    }

    @Test
    void allErrorsAreReportedTogether() {
        assertThatThrownBy(() -> config(
                        Command.RUN, "--dev=true", "--listen=192.0.2.1:80", "--grpc-listen=x", "--postgres-url=db"))
                .isInstanceOfSatisfying(
                        ServerConfig.InvalidException.class,
                        e -> assertThat(e.errors())
                                .hasSize(4)
                                .anyMatch(error -> error.contains("--data-dir"))
                                .anyMatch(error -> error.contains("loopback")));
    }
}
