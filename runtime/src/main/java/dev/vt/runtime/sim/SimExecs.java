package dev.vt.runtime.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.channel.Frame;
import dev.vt.runtime.channel.FrameCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The exec sessions of a simulated guest, guarded by its lock. The built-in commands are {@code echo}, {@code exit},
 * {@code cat} and {@code sleep}. Any other program reads its input to the end before it writes its output.
 */
final class SimExecs {
    private static final byte STDIN = 0x01;
    private static final byte STDOUT = 0x02;
    private static final byte CONTROL = 0x10;
    private static final byte EXIT = 0x11;

    private static final class Session {
        private final int stream;
        private final boolean echoes;
        private ByteBuffer output = ByteBuffer.allocate(0);
        private int credit = FrameCodec.CREDIT;
        private @Nullable Integer exitCode;

        Session(int stream, boolean echoes) {
            this.stream = stream;
            this.echoes = echoes;
        }
    }

    private final GuestScript.Programs programs;
    private final Consumer<Frame> host;
    private final Map<Integer, Session> sessions = new HashMap<>();

    SimExecs(GuestScript.Programs programs, Consumer<Frame> host) {
        this.programs = programs;
        this.host = host;
    }

    boolean has(int stream) {
        return sessions.containsKey(stream);
    }

    boolean isEmpty() {
        return sessions.isEmpty();
    }

    void remove(int stream) {
        sessions.remove(stream);
    }

    void clear() {
        sessions.clear();
    }

    void open(int stream, JsonNode params) {
        List<String> argv =
                params.path("argv").valueStream().map(JsonNode::asText).toList();
        Session session = new Session(stream, argv.getFirst().equals("cat"));
        sessions.put(stream, session);
        switch (argv.getFirst()) {
            case "echo" -> {
                session.output = UTF_8.encode(String.join(" ", argv.subList(1, argv.size())) + "\n");
                exit(session, 0);
            }
            case "exit" -> exit(session, Integer.parseInt(argv.get(1)));
            case "cat", "sleep" -> {}
            default ->
                programs.run(argv)
                        .ifPresentOrElse(
                                output -> {
                                    session.output = ByteBuffer.wrap(output);
                                    if (!params.path("stdin").asBoolean()) {
                                        exit(session, 0);
                                    }
                                },
                                () -> exit(session, 127));
        }
    }

    void onData(int stream, byte[] packet) {
        Session session = Objects.requireNonNull(sessions.get(stream));
        byte[] content = Arrays.copyOfRange(packet, 1, packet.length);
        if (packet[0] == STDIN && session.echoes) {
            send(session, STDOUT, content);
        } else if (packet[0] == CONTROL) {
            switch (Json.parse(content).path("type").asText()) {
                case "eof", "close" -> exit(session, 0);
                case "signal" -> exit(session, 130);
                default -> {
                    // There is no terminal to resize.
                }
            }
        }
    }

    void onCredit(int stream, int bytes) {
        Session session = sessions.get(stream);
        if (session != null) {
            session.credit += bytes;
            if (session.exitCode != null) {
                exit(session, session.exitCode);
            }
        }
    }

    /** Sends the output and then the exit code. Without enough credit, it continues when the host grants more. */
    private void exit(Session session, int code) {
        session.exitCode = code;
        while (session.credit >= FrameCodec.SLICE) {
            if (!session.output.hasRemaining()) {
                sessions.remove(session.stream);
                send(
                        session,
                        EXIT,
                        Json.bytes(Json.object().put("exit_code", code).put("reason", "exited")));
                host.accept(new Frame(Frame.FIN, session.stream, new byte[0]));
                return;
            }
            byte[] slice = new byte[Math.min(session.output.remaining(), FrameCodec.SLICE - 1)];
            session.output.get(slice);
            send(session, STDOUT, slice);
        }
    }

    private void send(Session session, byte type, byte[] content) {
        byte[] packet =
                ByteBuffer.allocate(content.length + 1).put(type).put(content).array();
        session.credit -= packet.length;
        host.accept(new Frame(Frame.DATA, session.stream, packet));
    }
}
