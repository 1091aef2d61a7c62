package dev.vt.control.server.console;

import dev.vt.control.framework.http.StaticContent;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Maps request paths to the console's files, which it reads and compresses on first use. Thread-safe. */
public final class ConsoleContent implements StaticContent {
    private static final String INDEX = "/index.html";
    /** One path segment without escapes or a leading dot, so that a request cannot name any other resource. */
    private static final Pattern ASSET = Pattern.compile("/assets/[\\w-][\\w.-]{0,200}\\.\\w{1,8}");

    private static final Pattern ZERO_QUALITY = Pattern.compile(".*;\\s*q=0(\\.0*)?");

    private static final String SECURITY_POLICY = String.join(
            "; ",
            "default-src 'none'",
            // The terminal is a WebAssembly module.
            "script-src 'self' 'wasm-unsafe-eval'",
            "style-src 'self'",
            "img-src 'self'",
            "font-src 'self'",
            "connect-src 'self'",
            "base-uri 'none'",
            "form-action 'self'",
            "frame-ancestors 'none'");

    private final String root;
    /** Holds only files that exist, so the build bounds its size. */
    private final Map<String, ConsoleFile> files = new ConcurrentHashMap<>();

    public ConsoleContent() {
        this("/dev/vt/console");
    }

    /** @param root the classpath directory that contains {@code index.html} and {@code assets/} */
    ConsoleContent(String root) {
        this.root = root;
    }

    /** Returns whether this build includes the console. */
    public boolean isBuilt() {
        return file(INDEX).isPresent();
    }

    @Override
    public Optional<Response> get(String path, Map<String, String> headers) {
        if (path.startsWith("/assets/")) {
            return ASSET.matcher(path).matches()
                    ? file(path).map(asset -> respond(asset, "public, max-age=31536000, immutable", headers))
                    : Optional.empty();
        }
        if (path.equals("/ui") || path.startsWith("/ui/")) {
            return Optional.of(new Response(302, Map.of("Location", "/"), new byte[0]));
        }
        if (path.equals("/") || accepts(headers, "accept", "text/html")) {
            return Optional.of(respond(file(INDEX).orElseThrow(ConsoleContent::notBuilt), "no-cache", headers));
        }
        return Optional.empty();
    }

    private static Response respond(ConsoleFile file, String caching, Map<String, String> requestHeaders) {
        Map<String, String> headers = new HashMap<>(Map.of(
                "Content-Type",
                file.mediaType(),
                "Cache-Control",
                caching,
                "Vary",
                "Accept-Encoding",
                "Content-Security-Policy",
                SECURITY_POLICY,
                "X-Frame-Options",
                "DENY"));
        if (file.compresses() && accepts(requestHeaders, "accept-encoding", "gzip")) {
            headers.put("Content-Encoding", "gzip");
            return new Response(200, headers, file.gzipped());
        }
        return new Response(200, headers, file.plain());
    }

    /** Returns whether an {@code Accept} or {@code Accept-Encoding} header explicitly allows the value. */
    private static boolean accepts(Map<String, String> headers, String name, String value) {
        return Arrays.stream(
                        headers.getOrDefault(name, "").toLowerCase(Locale.ROOT).split(","))
                .map(String::strip)
                .anyMatch(item -> item.split(";", 2)[0].strip().equals(value)
                        && !ZERO_QUALITY.matcher(item).matches());
    }

    private Optional<ConsoleFile> file(String path) {
        return Optional.ofNullable(files.computeIfAbsent(path, this::load));
    }

    private @Nullable ConsoleFile load(String path) {
        try (InputStream in = ConsoleContent.class.getResourceAsStream(root + path)) {
            return in == null ? null : ConsoleFile.of(path, in.readAllBytes());
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the console file " + path, e);
        }
    }

    private static ProblemException notBuilt() {
        return new ProblemException(Problem.of(ErrorCode.NOT_FOUND, "this build of vt does not include the web console")
                .withHint("run ./dev build, then restart the server"));
    }
}
