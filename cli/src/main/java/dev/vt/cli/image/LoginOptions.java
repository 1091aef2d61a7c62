package dev.vt.cli.image;

import dev.vt.cli.core.SecretPrompt;
import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.images.client.RegistryTrust;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for logging in to an external registry. No flag takes the password itself. */
final class LoginOptions {
    private static final int MAX_BYTES = 1 << 20;

    @Option(
            names = {"-u", "--username"},
            paramLabel = "USER",
            description = "Registry username")
    @Nullable
    String username;

    @Option(names = "--password-stdin", description = "Read the password or token from stdin instead of prompting")
    boolean passwordStdin;

    @Option(names = "--ca-file", paramLabel = "FILE", description = "PEM file with the registry's CA certificate")
    @Nullable
    String caFile;

    /** Empty if there is no username. */
    Optional<String> password(Session session) throws IOException {
        if (username == null || username.isEmpty()) {
            if (passwordStdin) {
                throw invalid("--password-stdin needs a username", "add --username USER");
            }
            return Optional.empty();
        }
        Optional<String> typed = SecretPrompt.read(session, "Password for " + username + ": ");
        String password;
        if (typed.isPresent()) {
            password = typed.get();
        } else if (passwordStdin) {
            password = new String(session.shell().in().readNBytes(MAX_BYTES), StandardCharsets.UTF_8)
                    .replaceFirst("\r?\n\\z", "");
        } else {
            throw invalid("there is no terminal to prompt for the password", "pipe it in and add --password-stdin");
        }
        if (password.isEmpty()) {
            throw invalid("the password is empty", "pipe in the password or access token of " + username);
        }
        return Optional.of(password);
    }

    Optional<String> caPem(Session session) throws IOException {
        return caFile == null ? Optional.empty() : Optional.of(certificates(session, caFile));
    }

    static String certificates(Session session, String file) throws IOException {
        Path path = session.shell().workingDirectory().resolve(file);
        try (InputStream in = Files.newInputStream(path)) {
            String pem = new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
            if (pem.contains("PRIVATE KEY")) {
                throw new IllegalArgumentException("it contains a private key");
            }
            var _ = RegistryTrust.certificates(pem);
            return pem;
        } catch (IllegalArgumentException e) {
            throw invalid(
                    "cannot use the CA file " + file + ": " + e.getMessage(),
                    "specify a PEM file with only the CA's certificate");
        }
    }

    static CliException invalid(String message, String fix) {
        return new CliException(CliError.usage("invalid_argument", message, fix));
    }
}
