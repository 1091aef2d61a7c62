package dev.vt.control.server.launcher;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.ErrorCategory;
import dev.vt.kernel.IoErrors;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.PrintStream;
import java.net.http.HttpResponse;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;

/** Implements {@code vt server reset-password}: creates a recovery code, and exchanges it for a link at the local server. */
public final class ResetPasswordCommand {
    private ResetPasswordCommand() {}

    /** Prints the link, and returns the exit code. */
    public static int run(Path dataDir, String email, PrintStream out, PrintStream err, Clock clock) {
        try {
            LocalApi api = LocalApi.of(dataDir);
            HttpResponse<String> response = api.postWithCode(
                    "/v1/bootstrap/reset-password", Json.object().put("email", email), clock);
            JsonNode body = Json.parse(response.body());
            if (response.statusCode() != 200) {
                return fail(
                        err,
                        response.statusCode() == 404 ? ErrorCategory.NOT_FOUND : ErrorCategory.TRANSIENT,
                        body.path("detail").asText(),
                        body.path("hint").asText("correct the cause and repeat the command"));
            }
            out.println("Choose a new password for " + email + " (the link works once, for seven days):");
            api.externalUrls()
                    .forEach(url -> out.println(
                            "  " + url + "/invite#" + body.path("secret").asText()));
            out.println("That also removes the account's authenticator and ends its console sessions.");
            return 0;
        } catch (AccessDeniedException e) {
            return fail(
                    err,
                    ErrorCategory.AUTH,
                    "only root and the owner of " + dataDir + " can reset a password",
                    "repeat the command with sudo");
        } catch (NoSuchFileException e) {
            return fail(
                    err,
                    ErrorCategory.NOT_FOUND,
                    "no server runs in " + dataDir,
                    "run the command on a server; if its data is elsewhere, add --data-dir DIR");
        } catch (IOException e) {
            return fail(
                    err,
                    ErrorCategory.TRANSIENT,
                    "cannot reach the server of this machine: " + IoErrors.describe(e),
                    "start it: sudo systemctl start vt-server");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    private static int fail(PrintStream err, ErrorCategory category, String message, String fix) {
        err.println("error: " + message + "\n  fix: " + fix);
        return category.exitCode();
    }
}
