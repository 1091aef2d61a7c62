package dev.vt.runtime.sim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.BaseSnapshot;
import dev.vt.runtime.channel.Frame;
import dev.vt.runtime.channel.FrameCodec;
import dev.vt.runtime.channel.FrameDecoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Simulates a guest's init on the control channel. One thread per connection reads, and all state is guarded by this
 * object's lock. A workload with the command {@code exit CODE} exits immediately; a forward to an open port
 * responds with HTTP 200.
 */
final class SimGuest {
    private static final Logger log = LoggerFactory.getLogger(SimGuest.class);

    private final String vmId;
    private String instanceId;
    private String bootId;
    /** Restored from a base snapshot, and without an identity yet. */
    private boolean awaitsIdentity;

    /** Each new identity must be preceded by fresh entropy. */
    private boolean reseeded;

    private final GuestScript script;
    private final SimTime time;
    private final Runnable powerOff;

    private @Nullable OutputStream host;
    private boolean hostReady;
    private boolean helloDue;
    private String pendingSync = "";
    private boolean paused;
    private boolean configured;
    private boolean started;
    private boolean ended;
    private Optional<ObjectNode> status = Optional.empty();
    private long nextMessage = 1;
    private int nextStream = 1;
    private int logStream;
    private int clockReads;
    /** Output is held back until the host accepts the log stream with its start position. */
    private boolean logAccepted;

    private int secretStream;
    private final ByteArrayOutputStream secret = new ByteArrayOutputStream();
    private final List<String> lines = new ArrayList<>();
    private final SimExecs execs;
    private List<String> command = List.of();
    private final ByteArrayOutputStream message = new ByteArrayOutputStream();

    SimGuest(String vmId, String bootId, GuestScript script, SimTime time, Runnable powerOff) {
        this.vmId = vmId;
        this.instanceId = vmId;
        this.bootId = bootId;
        this.script = script;
        this.time = time;
        this.powerOff = powerOff;
        this.execs = new SimExecs(script.programs(), this::send);
    }

    synchronized void powerOn() {
        script.hello().ifPresent(delay -> time.after(delay, this::enableHello));
    }

    synchronized int clockReads() {
        return clockReads;
    }

    /** Puts the guest into the paused state of its template. */
    synchronized void restoreFrom(BaseSnapshot snapshot) {
        instanceId = snapshot.guestId();
        bootId = snapshot.guestBootId();
        awaitsIdentity = true;
        paused = true;
        helloDue = script.hello().isPresent();
    }

    /** Returns the guest's state for a snapshot or migration. */
    synchronized ObjectNode save() {
        ObjectNode memory = Json.object();
        memory.put("instance_id", instanceId).put("boot_id", bootId).put("talks", helloDue);
        memory.put("configured", configured).put("started", started).put("next_message", nextMessage);
        memory.put("secrets", secret.toByteArray());
        status.ifPresent(document -> memory.set("status", document.deepCopy()));
        lines.forEach(memory.putArray("lines")::add);
        return memory;
    }

    /** Loads a saved state and leaves the guest paused. */
    synchronized void load(JsonNode memory) throws IOException {
        paused = true;
        instanceId = memory.path("instance_id").asText();
        bootId = memory.path("boot_id").asText();
        helloDue = memory.path("talks").asBoolean();
        configured = memory.path("configured").asBoolean();
        started = memory.path("started").asBoolean();
        nextMessage = memory.path("next_message").asLong();
        secret.writeBytes(memory.path("secrets").binaryValue());
        status = memory.path("status") instanceof ObjectNode document ? Optional.of(document) : Optional.empty();
        memory.path("lines").forEach(line -> lines.add(line.asText()));
    }

    synchronized void pause(boolean on) {
        paused = on;
        if (!on) {
            greet();
        }
    }

    /** The secrets file it was given; empty if none. */
    synchronized byte[] secretsFile() {
        return secret.toByteArray();
    }

    /** The workload writes a line to standard output. */
    synchronized void print(String line) {
        lines.add(line);
        sendLog(lines.size());
    }

    /** Makes the workload exit. */
    synchronized void exit(int code) {
        if (started && !ended) {
            ended = true;
            ObjectNode exited = Json.object();
            exited.put("state", "exited").put("code", code);
            reportStatus(exited);
            time.after(Duration.ofMillis(5), powerOff);
        }
    }

    /** Serves one connection of the host until it ends. */
    void serve(InputStream input, OutputStream output) {
        synchronized (this) {
            host = output;
            hostReady = false;
            execs.clear();
            logStream = 0;
        }
        FrameDecoder decoder = new FrameDecoder();
        byte[] buffer = new byte[8 << 10];
        try {
            for (int n = input.read(buffer, 0, Math.min(buffer.length, decoder.room()));
                    n >= 0;
                    n = input.read(buffer, 0, Math.min(buffer.length, decoder.room()))) {
                decoder.feed(buffer, 0, n);
                for (Frame frame = decoder.next(); frame != null; frame = decoder.next()) {
                    on(frame);
                }
            }
        } catch (IOException e) {
            log.debug("host disconnected vm={}", vmId, e);
        } finally {
            synchronized (this) {
                if (output.equals(host)) {
                    host = null;
                    hostReady = false;
                }
            }
        }
    }

    private synchronized void enableHello() {
        helloDue = true;
        greet();
    }

    private void greet() {
        if (!helloDue || paused || pendingSync.isEmpty()) {
            return;
        }
        ObjectNode hello = Json.object();
        hello.put("protocol_min", 1).put("protocol_max", 1).put("init_version", "sim");
        hello.put("instance_id", instanceId).put("boot_id", bootId).put("sync", pendingSync);
        hello.put("configured", configured).put("template", awaitsIdentity).put("uptime_ms", 1);
        pendingSync = "";
        nextStream = 1;
        execs.clear();
        send(new Frame(Frame.HELLO, 0, Json.bytes(hello)));
    }

    private synchronized void on(Frame frame) {
        switch (frame.type()) {
            case Frame.SYNC -> {
                pendingSync = HexFormat.of().formatHex(frame.payload());
                greet();
            }
            case Frame.WELCOME -> welcome();
            case Frame.PING -> send(new Frame(Frame.PONG, 0, frame.payload()));
            case Frame.MSG -> onMessagePart(frame);
            case Frame.OPEN -> onOpen(frame.stream(), Json.parse(frame.payload()));
            case Frame.ACCEPT -> onAccept(frame);
            case Frame.DATA -> onData(frame);
            case Frame.FIN -> onFin(frame.stream());
            case Frame.RESET -> {
                execs.remove(frame.stream());
                if (frame.stream() == secretStream && configured && !started) {
                    fail(
                            "secrets_injection_failed",
                            Json.parse(frame.payload()).path("code").asText());
                }
            }
            case Frame.CREDIT ->
                execs.onCredit(frame.stream(), ByteBuffer.wrap(frame.payload()).getInt());
            default -> {
                // The host sends no other frame that needs an answer.
            }
        }
    }

    private void welcome() {
        hostReady = true;
        logStream = open("log");
        logAccepted = false;
        status.ifPresent(this::resend);
    }

    private void onMessagePart(Frame frame) {
        message.writeBytes(frame.payload());
        if (frame.payload().length == FrameCodec.MAX_PAYLOAD) {
            return;
        }
        JsonNode document = Json.parse(message.toByteArray());
        message.reset();
        switch (document.path("type").asText()) {
            case "config" -> onConfig(document);
            case "stop" -> onStop();
            case "reseed" -> reseeded = true;
            case "identity" -> onIdentity(document);
            case "clock_read" -> {
                clockReads++;
                sendMessage(Json.object()
                        .put("type", "ack")
                        .put("id", document.path("id").asLong())
                        .put("ok", true)
                        .put("detail", Long.toString(System.currentTimeMillis())));
            }
            case "activity" ->
                sendMessage(Json.object()
                        .put("type", "ack")
                        .put("id", document.path("id").asLong())
                        .put("ok", true)
                        .put("detail", execs.isEmpty() ? "idle" : "session"));
            case "hold", "fs_grow", "listener", "share" -> acknowledge(document);
            case "fs_freeze" -> {
                if (script.freezes()) {
                    acknowledge(document);
                }
            }
            default -> {
                // Acknowledgements, clock and entropy change nothing here.
            }
        }
    }

    private void acknowledge(JsonNode request) {
        sendMessage(Json.object()
                .put("type", "ack")
                .put("id", request.path("id").asLong())
                .put("ok", true));
    }

    private void onIdentity(JsonNode document) {
        boolean renewable = awaitsIdentity || document.path("restored").asBoolean();
        boolean taken = renewable && reseeded && script.takesIdentity();
        if (taken) {
            awaitsIdentity = false;
            reseeded = false;
            instanceId = document.path("instance_id").asText();
            bootId = document.path("boot_id").asText();
        }
        sendMessage(Json.object()
                .put("type", "ack")
                .put("id", document.path("id").asLong())
                .put("ok", taken));
    }

    private void onConfig(JsonNode document) {
        ObjectNode ack = Json.object();
        ack.put("type", "ack")
                .put("id", document.path("id").asLong())
                .put("ok", script.configError().isEmpty());
        script.configError().ifPresent(text -> ack.put("message", text));
        sendMessage(ack);
        if (script.configError().isPresent()) {
            return;
        }
        configured = true;
        command = document.at("/config/process/argv")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        ObjectNode applied = Json.object();
        reportStatus(applied.put("state", "config_applied"));
        if (document.path("config").path("secrets").asBoolean()) {
            secret.reset();
            secretStream = open("secrets");
        } else {
            proceed();
        }
    }

    private void proceed() {
        time.after(script.start(), this::startWorkload);
    }

    private synchronized void startWorkload() {
        if (ended || started) {
            return;
        }
        if (script.failure().isPresent()) {
            fail(script.failure().get().reason(), script.failure().get().detail());
            return;
        }
        started = true;
        ObjectNode document = Json.object();
        document.put("state", "started").putObject("marks").put("network", 1).put("exec", 2);
        reportStatus(document);
        lines.add("started");
        sendLog(lines.size());
        if (command.size() == 2 && command.getFirst().equals("exit")) {
            time.after(Duration.ZERO, () -> exit(Integer.parseInt(command.getLast())));
        }
        script.exit().ifPresent(delay -> time.after(delay, () -> exit(script.exitCode())));
    }

    private void fail(String reason, String detail) {
        if (!ended) {
            ended = true;
            ObjectNode failed = Json.object();
            reportStatus(failed.put("state", "failed").put("reason", reason).put("detail", detail));
            time.after(Duration.ofMillis(5), powerOff);
        }
    }

    private void onStop() {
        script.stop().ifPresent(delay -> time.after(delay, () -> stopped()));
    }

    private synchronized void stopped() {
        if (started) {
            exit(0);
        } else if (!ended) {
            ended = true;
            time.after(Duration.ZERO, powerOff);
        }
    }

    private void onOpen(int stream, JsonNode params) {
        switch (params.path("kind").asText()) {
            case "forward" -> {
                if (started && script.openPorts().contains(params.path("port").asInt())) {
                    send(new Frame(Frame.ACCEPT, stream, Json.bytes(Json.object())));
                } else {
                    reset(stream, "refused");
                }
            }
            case "exec" -> onExec(stream, params);
            case "file" -> {
                send(new Frame(Frame.ACCEPT, stream, Json.bytes(Json.object())));
                send(new Frame(Frame.FIN, stream, new byte[0]));
            }
            default -> reset(stream, "unknown_kind");
        }
    }

    private void onExec(int stream, JsonNode params) {
        if (!started) {
            reset(stream, "not_running");
            return;
        }
        send(new Frame(Frame.ACCEPT, stream, Json.bytes(Json.object())));
        execs.open(stream, params);
    }

    private void onAccept(Frame frame) {
        if (frame.stream() == logStream) {
            logAccepted = true;
            int stored = Json.parse(frame.payload()).path("after_seq").asInt();
            for (int seq = stored + 1; seq <= lines.size(); seq++) {
                sendLog(seq);
            }
        }
    }

    private void onData(Frame frame) {
        grant(frame);
        if (frame.stream() == secretStream) {
            secret.writeBytes(frame.payload());
            return;
        }
        if (execs.has(frame.stream())) {
            execs.onData(frame.stream(), frame.payload());
        } else if (frame.stream() % 2 == 0) {
            String answer = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
            data(frame.stream(), answer.getBytes(StandardCharsets.US_ASCII));
            send(new Frame(Frame.FIN, frame.stream(), new byte[0]));
        }
    }

    private void onFin(int stream) {
        if (stream == secretStream) {
            send(new Frame(Frame.FIN, stream, new byte[0]));
            secretStream = 0;
            proceed();
        }
        execs.remove(stream);
    }

    private void data(int stream, byte[] bytes) {
        send(new Frame(Frame.DATA, stream, bytes));
    }

    private void grant(Frame frame) {
        send(new Frame(
                Frame.CREDIT,
                frame.stream(),
                ByteBuffer.allocate(4).putInt(frame.payload().length).array()));
    }

    private void sendLog(int seq) {
        if (logStream == 0 || !logAccepted || !hostReady) {
            return;
        }
        byte[] line = lines.get(seq - 1).getBytes(StandardCharsets.UTF_8);
        boolean system = seq == 1;
        data(
                logStream,
                ByteBuffer.allocate(12 + line.length)
                        .putLong(seq)
                        .put((byte) (system ? 3 : 1))
                        .put((byte) 0)
                        .putShort((short) line.length)
                        .put(line)
                        .array());
    }

    private int open(String kind) {
        int stream = nextStream;
        nextStream += 2;
        send(new Frame(Frame.OPEN, stream, Json.bytes(Json.object().put("kind", kind))));
        return stream;
    }

    private void reset(int stream, String code) {
        send(new Frame(Frame.RESET, stream, Json.bytes(Json.object().put("code", code))));
    }

    private void reportStatus(ObjectNode document) {
        document.put("type", "status").put("id", nextMessage++);
        status = Optional.of(document);
        resend(document);
    }

    private void resend(ObjectNode document) {
        if (hostReady) {
            sendMessage(document);
        }
    }

    private void sendMessage(ObjectNode document) {
        send(new Frame(Frame.MSG, 0, Json.bytes(document)));
    }

    private void send(Frame frame) {
        OutputStream to = host;
        if (to == null) {
            return;
        }
        try {
            to.write(FrameCodec.encode(frame));
        } catch (IOException e) {
            log.debug("host is not connected vm={}", vmId, e);
        }
    }
}
