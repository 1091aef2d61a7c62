package dev.vt.runtime.firecracker.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.UnixChannel;
import dev.vt.runtime.firecracker.fake.ApiTable.Phase;
import dev.vt.runtime.sim.StandaloneGuest;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/**
 * {@code firecracker --id ID --api-sock PATH …}. A file {@code /double/faults} with lines {@code METHOD PATH WHAT} makes it misbehave: {@code
 * refuse}, {@code hang}, {@code die} or {@code garble} that call. One thread per connection; state changes under this object's lock.
 */
public final class FakeFirecracker {
    private static final Path FAULTS = Path.of("/double/faults");
    private static final long RETRY_NANOS = 10_000_000;

    private final ApiTable table = ApiTable.load();
    private final Map<String, JsonNode> devices = new TreeMap<>();
    private final Map<String, RandomAccessFile> drives = new HashMap<>();
    private Phase phase = Phase.FRESH;
    private Optional<StandaloneGuest> guest = Optional.empty();
    private Optional<UnixChannel> line = Optional.empty();

    private FakeFirecracker() throws IOException {}

    @SuppressWarnings("SystemOut")
    public static void main(String[] args) throws IOException {
        Map<String, String> options = new HashMap<>();
        for (int i = 0; i + 1 < args.length; i += 2) {
            options.put(args[i], args[i + 1]);
        }
        FakeFirecracker vmm = new FakeFirecracker();
        if (fault("seccomp").isEmpty()) {
            Seccomp.install();
        }
        Path socket = Path.of(options.get("--api-sock"));
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            while (true) {
                UnixChannel connection = new UnixChannel(server.accept());
                Thread.ofVirtual().start(() -> vmm.serve(connection));
            }
        }
    }

    private static Optional<String> fault(String call) throws IOException {
        return Files.exists(FAULTS)
                ? Files.readAllLines(FAULTS).stream()
                        .filter(line -> line.startsWith(call + " "))
                        .map(line -> line.substring(call.length() + 1))
                        .findFirst()
                : Optional.empty();
    }

    // ---- HTTP

    private void serve(UnixChannel connection) {
        try (connection) {
            InputStream in = new BufferedInputStream(connection.input());
            for (String request = readLine(in); !request.isEmpty(); request = readLine(in)) {
                String[] words = request.split(" ");
                int length = 0;
                for (String field = readLine(in); !field.isEmpty(); field = readLine(in)) {
                    if (field.startsWith("Content-Length: ")) {
                        length = Integer.parseInt(field.substring(16));
                    }
                }
                byte[] body = in.readNBytes(length);
                connection.output().write(answer(words[0], words[1], body));
            }
        } catch (IOException e) {
            // The client has closed the connection.
            return;
        }
    }

    private static String readLine(InputStream in) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int c = in.read(); c >= 0 && c != '\n'; c = in.read()) {
            text.append((char) c);
        }
        return text.toString().strip();
    }

    private byte[] answer(String method, String path, byte[] body) throws IOException {
        switch (fault(method + " " + path).orElse("")) {
            case "refuse" -> {
                return encode(400, Json.object().put("fault_message", "as the test wishes"));
            }
            case "hang" -> LockSupport.park();
            case "die" -> Runtime.getRuntime().halt(3);
            case "garble" -> {
                return "SSH-2.0-OpenSSH_9.2\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
            }
            default -> {}
        }
        try {
            JsonNode document = body.length == 0 ? Json.object() : Json.parse(body);
            Optional<JsonNode> result = handle(method, path, document);
            return result.isPresent() ? encode(200, result.get()) : encode(204, Json.object());
        } catch (Refusal e) {
            return encode(400, Json.object().put("fault_message", e.getMessage()));
        }
    }

    private static byte[] encode(int status, JsonNode body) {
        String content = status == 204 ? "" : body.toString();
        return ("HTTP/1.1 " + status + " \r\nServer: Firecracker API\r\nConnection: keep-alive\r\n"
                        + (status == 204
                                ? ""
                                : "Content-Type: application/json\r\nContent-Length: " + content.length() + "\r\n")
                        + "\r\n" + content)
                .getBytes(StandardCharsets.US_ASCII);
    }

    private static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Refusal(String message) {
            super(message);
        }
    }

    // ---- the machine

    private synchronized Optional<JsonNode> handle(String method, String path, JsonNode body) throws IOException {
        table.refusal(method, path, body, phase).ifPresent(why -> {
            throw new Refusal(why);
        });
        if (method.equals("GET")) {
            String state = phase == Phase.RUNNING ? "Running" : phase == Phase.PAUSED ? "Paused" : "Not started";
            return Optional.of(Json.object()
                    .put("state", state)
                    .put("vmm_version", "1.17.0")
                    .put("id", "x"));
        }
        switch (path) {
            case "/logger" -> say(body.path("log_path").asText(), "logging begins\n");
            case "/metrics" -> say(body.path("metrics_path").asText(), "{\"api_server\":{\"sync_vmm_fails\":1}}\n");
            case "/actions" -> boot();
            case "/vm" -> pause(body.path("state").asText().equals("Paused"));
            case "/snapshot/create" -> save(body);
            case "/snapshot/load" -> load(body);
            default -> configure(method, path, body);
        }
        return Optional.empty();
    }

    private static void say(String pipe, String text) throws IOException {
        Files.writeString(Path.of(pipe), text, StandardOpenOption.WRITE);
    }

    private void configure(String method, String path, JsonNode body) throws IOException {
        if (path.startsWith("/drives/")) {
            boolean readOnly = method.equals("PUT")
                    ? body.path("is_read_only").asBoolean()
                    : devices.get(path).path("is_read_only").asBoolean();
            open(path, body.path("path_on_host").asText(), readOnly);
        } else if (path.startsWith("/network-interfaces/")) {
            requireTap(body.path("host_dev_name").asText());
        } else if (path.equals("/boot-source")) {
            for (String file : List.of("kernel_image_path", "initrd_path")) {
                if (!Files.isReadable(Path.of(body.path(file).asText()))) {
                    throw new Refusal("The kernel file cannot be opened: " + body.path(file));
                }
            }
        }
        if (method.equals("PUT")) {
            devices.put(path, body);
            phase = Phase.CONFIGURED;
        }
    }

    private void open(String drive, String file, boolean readOnly) throws IOException {
        try {
            RandomAccessFile before = drives.put(drive, new RandomAccessFile(file, readOnly ? "r" : "rw"));
            if (before != null) {
                before.close();
            }
        } catch (IOException e) {
            throw new Refusal("Unable to open the block device's backing file: " + e.getMessage());
        }
    }

    private static void requireTap(String name) throws IOException {
        if (Files.readAllLines(Path.of("/proc/net/dev")).stream()
                .noneMatch(line -> line.strip().startsWith(name + ":"))) {
            throw new Refusal("Cannot create network device: Open tap device failed: " + name);
        }
    }

    @SuppressWarnings("SystemOut")
    private void boot() {
        JsonNode source = devices.get("/boot-source");
        if (source == null) {
            throw new Refusal("Start microvm error: Cannot start microvm without kernel configuration.");
        }
        Map<String, String> words = new HashMap<>();
        for (String word : source.path("boot_args").asText().split(" ")) {
            words.put(word.replaceFirst("=.*", ""), word.replaceFirst("^[^=]*=?", ""));
        }
        StandaloneGuest booted = new StandaloneGuest(words.get("vt.id"), words.get("vt.boot"), FakeFirecracker::reset);
        guest = Optional.of(booted);
        phase = Phase.RUNNING;
        System.out.println("a simulated guest boots");
        booted.powerOn("1".equals(words.get("vt.template")));
        startCalling(booted);
    }

    /** A guest reset makes Firecracker exit. */
    private static void reset() {
        Runtime.getRuntime().halt(0);
    }

    private void pause(boolean on) {
        phase = on ? Phase.PAUSED : Phase.RUNNING;
        guest.orElseThrow().pause(on);
        notifyAll();
    }

    private void save(JsonNode body) throws IOException {
        ObjectNode state = Json.object();
        state.set("guest", guest.orElseThrow().save());
        devices.forEach(state.putObject("devices")::set);
        Files.write(Path.of(body.path("snapshot_path").asText()), Json.bytes(state));
        Files.write(Path.of(body.path("mem_file_path").asText()), new byte[1 << 20]);
        // The device notifies its driver that all connections are closed.
        if (line.isPresent()) {
            line.get().close();
        }
    }

    private void load(JsonNode body) throws IOException {
        JsonNode state =
                Json.parse(Files.readAllBytes(Path.of(body.path("snapshot_path").asText())));
        if (!Files.isReadable(
                Path.of(body.path("mem_backend").path("backend_path").asText()))) {
            throw new Refusal("Load snapshot error: Cannot open the memory file");
        }
        Map<String, String> taps = new HashMap<>();
        body.path("network_overrides")
                .forEach(tap -> taps.put(
                        tap.path("iface_id").asText(), tap.path("host_dev_name").asText()));
        for (var device : state.path("devices").properties()) {
            JsonNode saved = device.getValue();
            devices.put(device.getKey(), saved);
            if (saved.has("drive_id")) {
                open(
                        device.getKey(),
                        saved.path("path_on_host").asText(),
                        saved.path("is_read_only").asBoolean());
            } else if (saved.has("iface_id")) {
                requireTap(taps.getOrDefault(
                        saved.path("iface_id").asText(),
                        saved.path("host_dev_name").asText()));
            }
        }
        StandaloneGuest loaded = StandaloneGuest.load(state.path("guest"), FakeFirecracker::reset);
        guest = Optional.of(loaded);
        phase = Phase.PAUSED;
        startCalling(loaded);
    }

    // ---- vsock: the guest connects to port 5161 of its host, and reconnects when the connection closes

    private void startCalling(StandaloneGuest caller) {
        Path host = Path.of(devices.get("/vsock").path("uds_path").asText() + "_5161");
        Thread.ofVirtual().start(() -> {
            while (awaitRunning()) {
                try (UnixChannel call = UnixChannel.connect(host)) {
                    synchronized (this) {
                        line = Optional.of(call);
                    }
                    caller.serve(call.input(), call.output());
                } catch (IOException e) {
                    LockSupport.parkNanos(RETRY_NANOS);
                }
            }
        });
    }

    private synchronized boolean awaitRunning() {
        try {
            while (phase != Phase.RUNNING) {
                wait();
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
