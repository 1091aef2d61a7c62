package dev.vt.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.WorkloadSpec.Health;
import dev.vt.runtime.channel.ExecRequest;
import dev.vt.runtime.channel.ExecSession;
import dev.vt.runtime.channel.GuestChannel;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class CommandProbeTest {
    private static final int OPEN_PORT = 5432;

    private final BlockingQueue<String> frames = new LinkedBlockingQueue<>();
    private final List<List<String>> started = new ArrayList<>();
    private int closed;

    private Optional<String> check(int port, int timeoutSeconds, String... command) throws InterruptedException {
        ExecSession session = new ExecSession() {
            @Override
            public Optional<byte[]> receive() throws InterruptedException {
                return Optional.of(frames.take().getBytes(StandardCharsets.UTF_8));
            }

            @Override
            public void send(byte[] frame) {
                throw new UnsupportedOperationException("send");
            }

            @Override
            public void close() {
                closed++;
            }
        };
        GuestChannel channel = (GuestChannel) Proxy.newProxyInstance(
                GuestChannel.class.getClassLoader(), new Class<?>[] {GuestChannel.class}, (_, _, arguments) -> {
                    started.add(((ExecRequest) arguments[0]).argv());
                    return session;
                });
        Health check = new Health("command", port, null, 60, timeoutSeconds, 0, 1, 1, Map.of(), List.of(command));
        return new CommandProbe(
                        (_, health, _) -> health.port() == OPEN_PORT ? Optional.empty() : Optional.of("refused"))
                .check(NetworkProbeTest.spec(), check, Optional.of(channel));
    }

    @Test
    void theExitCodeDecidesAndTheOutputIsDropped() throws InterruptedException {
        frames.addAll(List.of("\u0011{\"exit_code\":0}", "\u0003password=secret", "\u0011{\"exit_code\":2}"));

        assertThat(check(0, 60, "pg_isready", "-q")).isEmpty();
        assertThat(check(OPEN_PORT, 60, "false")).contains("exit code 2");
        assertThat(started).containsExactly(List.of("pg_isready", "-q"), List.of("false"));
    }

    @Test
    void theCommandWaitsForThePort() throws InterruptedException {
        assertThat(check(80, 60, "pg_isready")).contains("refused");
        assertThat(started).isEmpty();
    }

    @Test
    void aCommandThatHangsIsEnded() throws InterruptedException {
        assertThat(check(0, 1, "sleep")).contains("timeout");
        assertThat(closed).isEqualTo(1);
    }
}
