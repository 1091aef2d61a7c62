package dev.vt.edge.http;

import dev.vt.edge.handoff.ProxyOptions;
import dev.vt.edge.handoff.ProxyUpdate;
import dev.vt.kernel.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.slf4j.LoggerFactory;

/**
 * The entry point of the HTTP proxy process. It exits when its standard input closes, which also happens if the edge
 * dies.
 */
public final class HttpProxyMain {
    private HttpProxyMain() {}

    @SuppressWarnings("SystemOut")
    public static void main(String[] args) {
        PrintStream reports = System.out;
        System.setOut(System.err);
        // A signal to the whole process group must not abort requests: the edge drains first, and then stops this
        // process.
        Runtime.getRuntime().addShutdownHook(new Thread(new Semaphore(0)::acquireUninterruptibly, "await-edge"));
        int exitCode = 1;
        try {
            serve(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)), reports);
            exitCode = 0;
        } catch (Throwable e) {
            LoggerFactory.getLogger(HttpProxyMain.class).error("HTTP proxy is exiting reason={}", e.toString(), e);
        } finally {
            Runtime.getRuntime().halt(exitCode);
        }
    }

    private static void serve(BufferedReader updates, PrintStream reports) throws IOException {
        try (HttpProxy proxy = new HttpProxy(parse(Objects.requireNonNull(updates.readLine()), ProxyOptions.class))) {
            for (String line = updates.readLine(); line != null; line = updates.readLine()) {
                reports.writeBytes(Json.bytes(proxy.apply(parse(line, ProxyUpdate.class))));
                reports.write('\n');
                reports.flush();
            }
        }
    }

    /** The parser's message is dropped, because it could quote a private key. */
    private static <T> T parse(String line, Class<T> type) throws IOException {
        try {
            return Json.MAPPER.readValue(line, type);
        } catch (IOException e) {
            throw new IOException(
                    "not a " + type.getSimpleName() + ": " + e.getClass().getSimpleName());
        }
    }
}
