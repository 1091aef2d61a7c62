package dev.vt.agent.health;

import dev.vt.agent.instance.NodeServices;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.kernel.Json;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.ExecRequest;
import dev.vt.runtime.channel.ExecSession;
import dev.vt.runtime.channel.GuestChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs the command of a health check in the instance, once its port accepts connections. The output is dropped, because it may hold secrets. */
public final class CommandProbe implements NodeServices.Probe {
    private static final byte EXIT_FRAME = 0x11;
    private static final int NOT_FOUND = 127;
    private static final Optional<String> NOT_RUN = Optional.of("the command could not be started");

    private final NodeServices.Probe network;

    public CommandProbe(NodeServices.Probe network) {
        this.network = network;
    }

    @Override
    public Optional<String> check(WorkloadSpec spec, WorkloadSpec.Health health, Optional<GuestChannel> channel)
            throws InterruptedException {
        Optional<String> closed = health.port() == 0 ? Optional.empty() : network.check(spec, health, channel);
        if (closed.isPresent() || health.command().isEmpty()) {
            return closed;
        }
        return channel.isEmpty() ? NOT_RUN : run(channel.get(), health);
    }

    private static Optional<String> run(GuestChannel channel, WorkloadSpec.Health health) throws InterruptedException {
        ExecRequest request =
                new ExecRequest(health.command(), false, 80, 24, Map.of(), false, /* substituteSecrets= */ true);
        try (ExecSession session = channel.openExec(request, Duration.ofSeconds(health.timeoutS()))) {
            FutureTask<Optional<String>> result = new FutureTask<>(() -> awaitExit(session));
            Thread.startVirtualThread(result);
            try {
                return result.get(health.timeoutS(), TimeUnit.SECONDS);
            } finally {
                result.cancel(true);
            }
        } catch (TimeoutException e) {
            return Optional.of("timeout");
        } catch (ChannelException | ExecutionException e) {
            return NOT_RUN;
        }
    }

    private static Optional<String> awaitExit(ExecSession session) throws InterruptedException {
        for (Optional<byte[]> next = session.receive(); next.isPresent(); next = session.receive()) {
            byte[] frame = next.get();
            if (frame[0] == EXIT_FRAME) {
                int code = Json.parse(Arrays.copyOfRange(frame, 1, frame.length))
                        .path("exit_code")
                        .asInt(-1);
                return switch (code) {
                    case 0 -> Optional.empty();
                    case NOT_FOUND -> Optional.of("exit code 127: the command is not in the image");
                    default -> Optional.of("exit code " + code);
                };
            }
        }
        return NOT_RUN;
    }
}
