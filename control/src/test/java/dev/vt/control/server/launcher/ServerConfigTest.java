package dev.vt.control.server.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerConfigTest {
    @Test
    void defaultsAreLoopback() throws ServerConfig.InvalidException {
        ServerConfig config = ServerConfig.parse("run", "--data-dir", "/d");

        assertThat(config.command()).isEqualTo(ServerConfig.Command.RUN);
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
        ServerConfig config = ServerConfig.parse(
                "init",
                "--data-dir=/d",
                "--listen",
                "[::1]:1",
                "--grpc-listen=127.0.0.1:2",
                "--postgres-url",
                "postgresql://vt:pw@db:5433/vt",
                "--dev");

        assertThat(config.command()).isEqualTo(ServerConfig.Command.INIT);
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
    void aNewClusterHasThePrefixThatItIsGiven_A1(String said, @Nullable String prefix) throws Exception {
        String flag = "--overlay-prefix=" + said;
        if (prefix == null) {
            assertThatThrownBy(() -> ServerConfig.parse("init", "--data-dir=/d", flag))
                    .hasMessageContaining("prefix_invalid");
        } else {
            assertThat(ServerConfig.parse("init", "--data-dir=/d", flag).overlayPrefix())
                    .isEqualTo(prefix);
        }
    }

    @Test
    void aServerSaysWhereOthersReachIt() throws ServerConfig.InvalidException {
        assertThatThrownBy(() -> ServerConfig.parse("run", "--data-dir=/d", "--mode=raft", "--listen=0.0.0.0:1"))
                .hasMessageContaining("--advertise");
        assertThatThrownBy(() -> ServerConfig.parse(
                        "join",
                        "--data-dir=/d",
                        "--server=192.0.2.1:8441",
                        "--token-file=/t",
                        "--ca=/c",
                        "--master-key=/m",
                        "--name=b"))
                .hasMessageContaining("loopback");

        ServerConfig config = ServerConfig.parse(
                "run",
                "--data-dir=/d",
                "--mode=raft",
                "--listen=0.0.0.0:1",
                "--grpc-listen=[::]:2",
                "--advertise=[2001:db8::7]");

        assertThat(config.addresses().wire())
                .containsExactly("https://[2001:db8::7]:1", "grpc://[2001:db8::7]:2", "raft://[2001:db8::7]:8442");
    }

    @Test
    void everythingWrongIsSaidAtOnce() {
        assertThatThrownBy(() -> ServerConfig.parse(
                        "rnu",
                        "--liste",
                        "--dev",
                        "--listen",
                        "192.0.2.1:80",
                        "--grpc-listen",
                        "x",
                        "--postgres-url",
                        "db"))
                .isInstanceOfSatisfying(
                        ServerConfig.InvalidException.class,
                        e -> assertThat(e.errors())
                                .hasSize(6)
                                .anyMatch(error -> error.contains("did you mean --listen?"))
                                .anyMatch(error -> error.contains("--data-dir"))
                                .anyMatch(error -> error.contains("loopback")));
    }
}
