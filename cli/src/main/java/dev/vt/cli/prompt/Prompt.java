package dev.vt.cli.prompt;

import dev.vt.cli.shell.Shell;
import dev.vt.kernel.prompt.PromptProtocol;
import dev.vt.kernel.prompt.SocketRelay;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The entry point of {@code vt __prompt}. */
public final class Prompt {
    private Prompt() {}

    /**
     * Runs until the user exits or the server closes standard input.
     *
     * @param screen standard output, unbuffered
     */
    public static int run(Shell process, OutputStream screen) throws IOException, InterruptedException {
        DataInputStream server = new DataInputStream(process.in());
        if (!(PromptProtocol.read(server) instanceof PromptProtocol.Start start)) {
            throw new IOException("the first message must contain the settings");
        }
        try (SocketRelay api = SocketRelay.start(
                new InetSocketAddress("127.0.0.1", 0), UnixDomainSocketAddress.of(PromptProtocol.API_SOCKET))) {
            PromptTerminal terminal = new PromptTerminal(screen, start.columns(), start.rows());
            Thread.ofPlatform().name("keyboard").daemon().start(() -> deliver(server, terminal));
            int port = ((InetSocketAddress) api.address()).getPort();
            new PromptLoop(process, terminal, variables(process, start, port)).run();
            return 0;
        }
    }

    private static Map<String, String> variables(Shell process, PromptProtocol.Start start, int port)
            throws IOException {
        Map<String, String> variables = new HashMap<>(process.env());
        variables.putAll(start.variables());
        boolean tls = !start.caPem().isEmpty();
        variables.put("VT_SERVER", (tls ? "https" : "http") + "://127.0.0.1:" + port);
        if (tls) {
            Path file = Files.writeString(process.workingDirectory().resolve("ca.pem"), start.caPem());
            variables.put("VT_CA_FILE", file.toString());
        }
        return variables;
    }

    private static void deliver(DataInputStream server, PromptTerminal terminal) {
        try {
            while (true) {
                switch (PromptProtocol.read(server)) {
                    case PromptProtocol.Keys keys -> terminal.type(keys.bytes());
                    case PromptProtocol.Resize(int columns, int rows) -> terminal.resize(columns, rows);
                    case PromptProtocol.Start _ -> throw new IOException("the settings were sent twice");
                }
            }
        } catch (IOException | InterruptedException disconnected) {
            // Without the server there is no user, and a running command must not continue unattended.
            Runtime.getRuntime().halt(1);
        }
    }
}
