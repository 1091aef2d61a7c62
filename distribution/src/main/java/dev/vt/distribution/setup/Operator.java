package dev.vt.distribution.setup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.cli.Cli;
import dev.vt.cli.config.Credentials;
import dev.vt.cli.shell.Interrupts;
import dev.vt.cli.shell.Shell;
import dev.vt.kernel.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Runs client commands in this process, with root's credentials for the server on this machine. */
final class Operator {
    private final String url;
    private final Path caFile;

    Operator(String url, Path caFile) {
        this.url = url;
        this.caFile = caFile;
    }

    /** Creates the first operator and their org, and makes this server root's current context. */
    void bootstrap(Path codeFile, String email, String org) throws SetupException {
        run(
                Map.of(),
                List.of(
                        "login",
                        url,
                        "--ca-file=" + caFile,
                        "--bootstrap-code-file=" + codeFile,
                        "--email=" + email,
                        "--org=" + org));
    }

    /** Makes this server root's current context. */
    void signIn(String token) throws IOException, SetupException {
        Path file = Files.createTempFile(Path.of("/run"), "vt-setup", ".token");
        try {
            Files.writeString(file, token);
            run(Map.of(), List.of("login", url, "--ca-file=" + caFile, "--token-file=" + file));
        } finally {
            Files.delete(file);
        }
    }

    /** Runs a command that waits, and shows its progress. The caller reads the outcome from the API. */
    void follow(String... arguments) {
        int _ = Cli.run(
                shell(
                        Map.of("VT_SERVER", url, "VT_CA_FILE", caFile.toString()),
                        OutputStream.nullOutputStream(),
                        System.err),
                arguments);
    }

    Optional<String> token() {
        return Credentials.load(shell(Map.of(), new ByteArrayOutputStream(), new ByteArrayOutputStream())
                        .directory("data"))
                .token(url);
    }

    JsonNode call(String... arguments) throws SetupException {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--json", "--yes", "--timeout=2m"));
        return Json.parse(run(Map.of("VT_SERVER", url, "VT_CA_FILE", caFile.toString()), all));
    }

    /** Returns the fingerprint of the cluster's CA, with {@code sha256:}. */
    String fingerprint() throws SetupException {
        return "sha256:"
                + call("api", "GET", "/v1/cluster").findPath("ca_fingerprint").asText();
    }

    String enrollmentToken(String kind) throws SetupException {
        return call("tokens", "create", "--kind=" + kind).findPath("secret").asText();
    }

    private byte[] run(Map<String, String> variables, List<String> arguments) throws SetupException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Cli.run(shell(variables, out, err), arguments.toArray(String[]::new));
        if (exitCode != 0) {
            throw new SetupException(
                    "vt " + arguments.getFirst() + " failed: " + reason(err),
                    exitCode == 3
                            ? "sign root in as an operator, and repeat the command: sudo vt login " + url
                                    + " --ca-file " + caFile
                            : "correct the cause and repeat the command");
        }
        return out.toByteArray();
    }

    private static String reason(ByteArrayOutputStream err) {
        String text = err.toString(StandardCharsets.UTF_8).strip();
        return text.startsWith("{")
                ? Json.parse(err.toByteArray()).findPath("message").asText(text)
                : text;
    }

    private static Shell shell(Map<String, String> variables, OutputStream out, OutputStream err) {
        Map<String, String> env = new HashMap<>(variables);
        env.put("HOME", System.getProperty("user.home"));
        return new Shell(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                InputStream.nullInputStream(),
                env,
                Path.of("/"),
                Clock.systemUTC(),
                () -> UUID.randomUUID().toString(),
                Shell.Terminals.NONE,
                new Interrupts(),
                (role, _) -> {
                    throw new IllegalStateException("the setup does not run the role " + role + " in its process");
                });
    }
}
