package dev.vt.control.server.browsercli;

import dev.vt.control.framework.http.AccessWatch;
import dev.vt.kernel.prompt.PromptProtocol;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One session, from its token to the token's revocation. A platform thread supervises it and never writes to the
 * browser, so a browser that does not read cannot delay the end. A virtual thread copies the output.
 */
final class CliSession {
    /** The browser's end of a session. Each method may block for as long as the browser does not read. */
    interface Browser {
        void ready();

        void output(byte[] bytes);

        void exit(CliEnd end);
    }

    private static final Logger log = LoggerFactory.getLogger(CliSession.class);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(15);
    private static final Duration EXIT_FRAME_TIMEOUT = Duration.ofSeconds(5);
    private static final int OUTPUT_BUFFER_BYTES = 32 * 1024;
    private static final int EXIT_KILLED = 128 + 9;

    private final CliSessions sessions;
    private final CliToken token;
    private final Browser browser;
    private final PromptProtocol.Resize size;
    private final Map<String, String> target;
    private final Thread supervisor =
            Thread.ofPlatform().name("browser-cli").daemon().unstarted(this::run);
    private final Thread pump = Thread.ofVirtual().name("browser-cli-output").unstarted(this::copyOutput);
    /** Holds the first reason to end; later ones are consequences of it. */
    private final BlockingQueue<CliEnd> end = new ArrayBlockingQueue<>(1);
    /** Completes when the prompt accepts input; with null if it does not start. */
    private final CompletableFuture<@Nullable Sandbox> started = new CompletableFuture<>();

    private volatile boolean ready;
    private volatile long lastActivity = System.nanoTime();

    /** @param target the initial values of {@link PromptProtocol#TARGET_VARIABLES} */
    CliSession(
            CliSessions sessions,
            CliToken token,
            Browser browser,
            PromptProtocol.Resize size,
            Map<String, String> target) {
        this.sessions = sessions;
        this.token = token;
        this.browser = browser;
        this.size = size;
        this.target = Map.copyOf(target);
    }

    String userId() {
        return token.userId();
    }

    void start() {
        supervisor.start();
    }

    /** Passes keystrokes or a size to the prompt. Blocks while the prompt starts or does not read. */
    void send(PromptProtocol.Message message) {
        lastActivity = System.nanoTime();
        Sandbox sandbox = started.join();
        if (sandbox != null) {
            send(sandbox, message);
        }
    }

    /** Ends the session. Does not block. */
    void end(CliEnd reason) {
        boolean _ = end.offer(reason);
    }

    void awaitEnd(Duration limit) throws InterruptedException {
        boolean _ = supervisor.join(limit);
    }

    private void run() {
        try {
            CliEnd reason;
            try {
                CliEnd refusal = sessions.admit(this).orElse(null);
                reason = refusal == null ? runSandbox() : refusal;
            } finally {
                started.complete(null);
                sessions.api().revoke(token);
                sessions.release(this);
            }
            log.info("browser CLI session ended user={} token={} reason={}", userId(), token.id(), reason.reason());
            report(reason);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private CliEnd runSandbox() throws InterruptedException {
        try (AccessWatch _ = sessions.watch(token, cause -> end(CliEnd.of(cause.code())));
                Sandbox sandbox = sessions.startSandbox()) {
            Map<String, String> variables = new HashMap<>(target);
            variables.put("VT_TOKEN", token.secret());
            send(sandbox, new PromptProtocol.Start(size.columns(), size.rows(), variables, sessions.caPem()));
            started.complete(sandbox);
            pump.start();
            return supervise();
        } catch (IOException e) {
            return unavailable(String.valueOf(e.getMessage()));
        }
    }

    private CliEnd supervise() throws InterruptedException {
        while (true) {
            CliEnd reason = end.poll(1, TimeUnit.SECONDS);
            long idle = System.nanoTime() - lastActivity;
            if (reason != null) {
                return reason;
            } else if (idle > IDLE_TIMEOUT.toNanos()) {
                return CliEnd.of("idle");
            } else if (!ready && idle > START_TIMEOUT.toNanos()) {
                return CliEnd.of("timeout", "The CLI did not start within " + START_TIMEOUT.toSeconds() + " seconds.");
            }
        }
    }

    private void copyOutput() {
        Sandbox sandbox = started.join();
        if (sandbox == null) {
            return;
        }
        byte[] buffer = new byte[OUTPUT_BUFFER_BYTES];
        try (InputStream output = sandbox.output()) {
            for (int count = output.read(buffer); count >= 0; count = output.read(buffer)) {
                lastActivity = System.nanoTime();
                if (!ready) {
                    ready = true;
                    browser.ready();
                }
                browser.output(Arrays.copyOf(buffer, count));
            }
            if (ready) {
                end(new CliEnd("exited", sandbox.exitCode(), null));
            } else if (!sandbox.diagnostics().isEmpty()) {
                end(unavailable(sandbox.diagnostics()));
            } else if (sandbox.exitCode() != EXIT_KILLED) {
                end(unavailable("it exited with status " + sandbox.exitCode() + " and no message"));
            }
        } catch (IOException | InterruptedException e) {
            log.debug("browser CLI output failed token={}", token.id(), e);
        } finally {
            end(CliEnd.of("killed"));
        }
    }

    private void send(Sandbox sandbox, PromptProtocol.Message message) {
        try {
            sandbox.send(message);
        } catch (IOException exited) {
            // The end of the output reports why the process has exited.
            log.debug("browser CLI input failed token={}", token.id(), exited);
        }
    }

    private static CliEnd unavailable(String cause) {
        log.error("cannot start the sandbox of the browser CLI cause={}", cause);
        return CliEnd.sandboxUnavailable(cause);
    }

    /** Sends the exit frame. Interrupting a virtual thread that is blocked on a socket closes the socket. */
    private void report(CliEnd reason) throws InterruptedException {
        Thread reporter = Thread.ofVirtual().name("browser-cli-exit").start(() -> browser.exit(reason));
        if (!reporter.join(EXIT_FRAME_TIMEOUT)) {
            pump.interrupt();
            reporter.interrupt();
        }
    }
}
