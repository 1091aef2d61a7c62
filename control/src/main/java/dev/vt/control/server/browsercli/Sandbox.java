package dev.vt.control.server.browsercli;

import dev.vt.kernel.prompt.PromptProtocol;
import dev.vt.kernel.prompt.SocketRelay;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A running prompt in its sandbox, with the socket that leads to the API. Thread-safe; closing kills it. */
final class Sandbox implements Closeable {
    private static final int MAX_DIAGNOSTIC_BYTES = 1024;
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

    private final Path socket;
    private final SocketRelay relay;
    private final Process process;
    private final DataOutputStream input;
    private final CompletableFuture<String> diagnostics = new CompletableFuture<>();

    private Sandbox(Path socket, SocketRelay relay, Process process) {
        this.socket = socket;
        this.relay = relay;
        this.process = process;
        this.input = new DataOutputStream(process.getOutputStream());
    }

    /**
     * Must be called on a platform thread that outlives the sandbox: bubblewrap dies with its parent by means of
     * {@code PR_SET_PDEATHSIG}, which fires when the parent <em>thread</em> exits.
     */
    static Sandbox start(SandboxCommand command, InetSocketAddress api) throws IOException {
        // Only the server's user can enter the directory.
        Path socket = Files.createTempDirectory("vt-cli").resolve("api.sock");
        SocketRelay relay = null;
        try {
            relay = SocketRelay.start(UnixDomainSocketAddress.of(socket), api);
            ProcessBuilder builder = new ProcessBuilder(command.build(socket));
            builder.environment().clear();
            Sandbox sandbox = new Sandbox(socket, relay, builder.start());
            Thread.ofVirtual().name("browser-cli-stderr").start(sandbox::readDiagnostics);
            return sandbox;
        } catch (IOException e) {
            if (relay != null) {
                relay.close();
            }
            delete(socket);
            throw e;
        }
    }

    /** Blocks while the prompt's input buffer is full. */
    synchronized void send(PromptProtocol.Message message) throws IOException {
        PromptProtocol.write(input, message);
    }

    InputStream output() {
        return process.getInputStream();
    }

    /** Returns the exit code after the end of the output, or -1 if the process does not exit. */
    int exitCode() throws InterruptedException {
        return process.waitFor(EXIT_TIMEOUT) ? process.exitValue() : -1;
    }

    /** Returns the beginning of standard error, after the end of the output. */
    String diagnostics() {
        return diagnostics
                .completeOnTimeout("", EXIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    private void readDiagnostics() {
        try (InputStream errors = process.getErrorStream()) {
            diagnostics.complete(new String(errors.readNBytes(MAX_DIAGNOSTIC_BYTES), StandardCharsets.UTF_8).strip());
            errors.transferTo(OutputStream.nullOutputStream());
        } catch (IOException killed) {
            diagnostics.complete("");
        }
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly();
        relay.close();
        delete(socket);
    }

    private static void delete(Path socket) throws IOException {
        Files.deleteIfExists(socket);
        Files.deleteIfExists(socket.getParent());
    }
}
