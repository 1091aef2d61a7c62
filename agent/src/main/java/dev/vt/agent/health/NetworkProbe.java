package dev.vt.agent.health;

import dev.vt.agent.instance.NodeServices;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs TCP and HTTP health checks against an instance. An HTTP check sends one request, follows no redirects, reads at
 * most 64 KiB, and passes on status 200 to 399. If the connection is refused, the probe asks the guest whether the port
 * is bound to loopback. Stateless.
 */
public final class NetworkProbe implements NodeServices.Probe {
    private static final Logger log = LoggerFactory.getLogger(NetworkProbe.class);
    private static final int MAX_ANSWER = 64 << 10;
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.\\d (\\d{3})\\b");
    private static final Duration GUEST_TIMEOUT = Duration.ofSeconds(2);

    private final boolean overlay;

    /** @param overlay whether to connect to the instance's overlay address; if not, the probe connects through the guest's init */
    public NetworkProbe(boolean overlay) {
        this.overlay = overlay;
    }

    @Override
    public Optional<String> check(WorkloadSpec spec, WorkloadSpec.Health health, Optional<GuestChannel> channel)
            throws InterruptedException {
        Duration timeout = Duration.ofSeconds(Math.max(1, health.timeoutS()));
        if (!overlay) {
            return channel.map(open -> throughGuest(open, spec, health, timeout))
                    .orElse(Optional.of("refused"));
        }
        try (Socket socket = new Socket()) {
            InetAddress address = InetAddress.getByName(spec.network().address());
            socket.connect(new InetSocketAddress(address, health.port()), Math.toIntExact(timeout.toMillis()));
            socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
            return ask(socket.getInputStream(), socket.getOutputStream(), spec, health);
        } catch (SocketTimeoutException e) {
            return Optional.of("timeout");
        } catch (ConnectException e) {
            return Optional.of(channel.isPresent() ? whyRefused(channel.get(), health.port()) : "refused");
        } catch (IOException e) {
            log.debug("probe failed instance={}", spec.instanceId(), e);
            return Optional.of("refused");
        }
    }

    private static Optional<String> throughGuest(
            GuestChannel channel, WorkloadSpec spec, WorkloadSpec.Health health, Duration timeout) {
        try (ByteChannelPair connection = channel.openForward(health.port(), timeout)) {
            FutureTask<Optional<String>> answer =
                    new FutureTask<>(() -> ask(connection.input(), connection.output(), spec, health));
            Thread.startVirtualThread(answer);
            try {
                return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            } finally {
                answer.cancel(true);
            }
        } catch (TimeoutException e) {
            return Optional.of("timeout");
        } catch (ChannelException e) {
            return Optional.of(e.detail().equals("timeout") ? "timeout" : "refused");
        } catch (IOException | ExecutionException e) {
            return Optional.of("refused");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("timeout");
        }
    }

    private static String whyRefused(GuestChannel channel, int port) throws InterruptedException {
        try {
            return switch (channel.listener(port, GUEST_TIMEOUT)) {
                case IPV4_LOOPBACK -> IPV4_LOOPBACK;
                case IPV6_LOOPBACK -> IPV6_LOOPBACK;
                case NONE, REACHABLE -> "refused";
                case UNKNOWN -> {
                    // An older init does not relay to IPv4 listeners, but can connect to them.
                    channel.openForward(port, GUEST_TIMEOUT).close();
                    yield "listens_ipv4_only";
                }
            };
        } catch (ChannelException | IOException e) {
            return "refused";
        }
    }

    private static Optional<String> ask(
            InputStream input, OutputStream output, WorkloadSpec spec, WorkloadSpec.Health health) throws IOException {
        if (!health.type().equals("http")) {
            return Optional.empty();
        }
        output.write(request(spec, health).getBytes(StandardCharsets.ISO_8859_1));
        output.flush();
        return failure(statusLine(input));
    }

    /** Frameworks such as Django and Rails refuse a request for a host that they do not know. */
    static String request(WorkloadSpec spec, WorkloadSpec.Health health) {
        String hostname = spec.startup() == null ? null : spec.startup().hostname();
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.put(
                "Host",
                Objects.requireNonNullElse(hostname, "[" + spec.network().address() + "]:" + health.port()));
        headers.put("User-Agent", "vt-health");
        headers.put("Accept", "*/*");
        headers.putAll(health.headers());
        headers.put("Connection", "close");
        String path = health.path();
        StringBuilder request =
                new StringBuilder("GET " + (path == null || path.isEmpty() ? "/" : path) + " HTTP/1.1\r\n");
        headers.forEach(
                (name, value) -> request.append(name).append(": ").append(value).append("\r\n"));
        return request.append("\r\n").toString();
    }

    /** Reads the status line and ignores the rest of the response. */
    private static String statusLine(InputStream input) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < MAX_ANSWER; i++) {
            int read = input.read();
            if (read < 0 || read == '\n') {
                break;
            }
            line.append((char) read);
        }
        return line.toString().strip();
    }

    private static Optional<String> failure(String statusLine) {
        Matcher status = STATUS_LINE.matcher(statusLine);
        if (!status.lookingAt()) {
            return Optional.of("status");
        }
        return Optional.of(status.group(1))
                .filter(code -> !code.matches("[23].."))
                .map(code -> "status " + code);
    }
}
