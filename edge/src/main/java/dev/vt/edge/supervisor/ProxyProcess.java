package dev.vt.edge.supervisor;

import dev.vt.edge.handoff.ProxyOptions;
import dev.vt.edge.handoff.ProxyReport;
import dev.vt.edge.handoff.ProxyUpdate;
import dev.vt.kernel.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of the HTTP proxy process. Used by the supervisor's thread, except for {@link #kill}. */
final class ProxyProcess implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ProxyProcess.class);
    private static final String MAIN_CLASS = "dev.vt.edge.http.HttpProxyMain";
    /** More options for the proxy's JVM, separated by spaces; they override the defaults. */
    private static final String OPTIONS_VARIABLE = "VT_HTTP_PROXY_JAVA_OPTIONS";

    /** The jars that the proxy needs. Any other jar on the class path would cost memory for its index. */
    private static final Pattern JARS = Pattern.compile(
            "(?:.*/)?(?:netty|jackson|slf4j|logback|edge|api|kernel|native|telemetry|distribution)-[^/]*");

    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(3);
    private static final List<String> JVM_OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-Xms16m",
            "-Xmn6m",
            "-XX:+UseCompactObjectHeaders",
            // Maps the JDK's class archive without copying every page.
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:ArchiveRelocationMode=0",
            "-Xmx512m",
            "-XX:MaxDirectMemorySize=512m",
            "-XX:+ExitOnOutOfMemoryError",
            // Returns the compiler's temporary memory to the system.
            "-XX:TrimNativeHeapInterval=2000",
            "-XX:-UsePerfData",
            // Standard output carries the reports.
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable",
            "-Xlog:all=warning:stderr",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Dio.netty.leakDetection.level=disabled",
            // For channel ids; without it Netty searches the network interfaces, and warns if none has a MAC address.
            "-Dio.netty.machineId=02:00:00:00:00:01",
            "-Dio.netty.jfr.enabled=false");

    private final Process process;
    private final OutputStream updates;
    private final BufferedReader reports;

    ProxyProcess(ProxyOptions options) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command()).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("CLASSPATH", classPath());
        builder.environment().putIfAbsent("MALLOC_ARENA_MAX", "2");
        process = builder.start();
        updates = process.getOutputStream();
        reports = process.inputReader(StandardCharsets.UTF_8);
        preferAsOomVictim();
        // Buffered until the first update.
        writeLine(options);
    }

    private static List<String> command() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JVM_OPTIONS);
        String more = System.getenv().getOrDefault(OPTIONS_VARIABLE, "").strip();
        if (!more.isEmpty()) {
            command.addAll(List.of(more.split("\\s+")));
        }
        command.add(MAIN_CLASS);
        return command;
    }

    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(":"))
                .filter(entry -> !entry.endsWith(".jar") || JARS.matcher(entry).matches())
                .collect(Collectors.joining(":"));
    }

    /** When memory runs out, the kernel should kill the proxy before the edge. */
    private void preferAsOomVictim() {
        try {
            Files.writeString(Path.of("/proc", Long.toString(process.pid()), "oom_score_adj"), "100");
        } catch (IOException e) {
            log.debug("OOM score of the HTTP proxy was not raised", e);
        }
    }

    long pid() {
        return process.pid();
    }

    /**
     * Sends an update and waits for its report; kills a process that does not answer in time.
     *
     * @throws IOException if the process has exited or was killed
     */
    ProxyReport exchange(ProxyUpdate update, Duration timeout) throws IOException {
        CompletableFuture<Void> answered =
                new CompletableFuture<Void>().orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
        answered.whenComplete((none, late) -> {
            if (late != null) {
                log.error("HTTP proxy does not respond, killing it pid={} timeout_s={}", pid(), timeout.toSeconds());
                kill();
            }
        });
        try {
            writeLine(update);
            updates.flush();
            String line = reports.readLine();
            if (line == null) {
                throw new IOException("the process has exited");
            }
            return Json.read(line.getBytes(StandardCharsets.UTF_8), ProxyReport.class);
        } finally {
            answered.complete(null);
        }
    }

    private void writeLine(Object message) throws IOException {
        updates.write(Json.bytes(message));
        updates.write('\n');
    }

    /** Kills through the handle, because {@link Process#destroyForcibly} would wait for the lock of a blocked write. */
    void kill() {
        process.toHandle().destroyForcibly();
    }

    /** The proxy exits at the end of its input. */
    @Override
    public void close() {
        try (reports) {
            updates.close();
            process.waitFor(EXIT_TIMEOUT);
        } catch (IOException e) {
            log.debug("HTTP proxy had closed its input", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            kill();
        }
    }
}
