package dev.vt.control.server.browsercli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import org.jspecify.annotations.Nullable;

/**
 * Why a session ended or was refused; the content of the exit frame.
 *
 * @param exitCode null unless the prompt exited on its own
 * @param detail a message for the user, if the reason does not suffice
 */
record CliEnd(
        String reason, @Nullable Integer exitCode, @Nullable String detail) {
    static final CliEnd DISCONNECTED = of("client_disconnect");

    static CliEnd of(String reason) {
        return new CliEnd(reason, null, null);
    }

    static CliEnd of(String reason, String detail) {
        return new CliEnd(reason, null, detail);
    }

    static CliEnd sandboxUnavailable(String cause) {
        return of("sandbox_unavailable", SandboxFailure.explain(cause));
    }

    ObjectNode json() {
        return Json.object().put("reason", reason).put("exit_code", exitCode).put("detail", detail);
    }
}
