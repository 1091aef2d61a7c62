package dev.vt.kernel.prompt;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The messages that a server writes to the standard input of a prompt. Both run the same version of vt. */
public final class PromptProtocol {
    /** The hidden command that runs the prompt. */
    public static final String COMMAND = "__prompt";

    /** The path, in the sandbox, of the socket that leads to the server's API. */
    public static final String API_SOCKET = "/run/vt/api.sock";

    /** The variables that the user may set, from the outermost scope to the innermost. */
    public static final List<String> TARGET_VARIABLES = List.of("VT_ORG", "VT_PROJECT", "VT_APP", "VT_ENV");

    private static final int START = 1;
    private static final int KEYS = 2;
    private static final int RESIZE = 3;

    /** A message from the server. */
    public sealed interface Message {}

    /**
     * The first message.
     *
     * @param variables the environment of commands, including {@code VT_TOKEN}
     * @param caPem the cluster's CA certificates; empty if the API uses plain HTTP
     */
    public record Start(int columns, int rows, Map<String, String> variables, String caPem) implements Message {
        public Start {
            variables = Map.copyOf(variables);
        }

        @Override
        public String toString() {
            return "Start[redacted]";
        }
    }

    /** Keyboard input. */
    @SuppressWarnings("ArrayRecordComponent")
    public record Keys(byte[] bytes) implements Message {}

    /** A new size of the terminal. */
    public record Resize(int columns, int rows) implements Message {}

    private PromptProtocol() {}

    public static void write(DataOutputStream out, Message message) throws IOException {
        switch (message) {
            case Start(int columns, int rows, Map<String, String> variables, String caPem) -> {
                out.write(START);
                out.writeInt(columns);
                out.writeInt(rows);
                out.writeInt(variables.size());
                for (Map.Entry<String, String> variable : variables.entrySet()) {
                    out.writeUTF(variable.getKey());
                    out.writeUTF(variable.getValue());
                }
                out.writeUTF(caPem);
            }
            case Keys(byte[] bytes) -> {
                out.write(KEYS);
                out.writeInt(bytes.length);
                out.write(bytes);
            }
            case Resize(int columns, int rows) -> {
                out.write(RESIZE);
                out.writeInt(columns);
                out.writeInt(rows);
            }
        }
        out.flush();
    }

    /** @throws java.io.EOFException if the server has closed the stream */
    public static Message read(DataInputStream in) throws IOException {
        int type = in.readUnsignedByte();
        return switch (type) {
            case START -> new Start(in.readInt(), in.readInt(), readVariables(in), in.readUTF());
            case KEYS -> new Keys(in.readNBytes(in.readInt()));
            case RESIZE -> new Resize(in.readInt(), in.readInt());
            default -> throw new IOException("unknown message type " + type);
        };
    }

    private static Map<String, String> readVariables(DataInputStream in) throws IOException {
        Map<String, String> variables = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            variables.put(in.readUTF(), in.readUTF());
        }
        return variables;
    }
}
