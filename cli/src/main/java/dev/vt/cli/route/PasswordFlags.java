package dev.vt.cli.route;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.kernel.Digests;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that set or remove the password of HTTP routes. The server receives only its hash. */
public final class PasswordFlags {
    private static final int PASSWORD_BYTES = 16;

    @Option(
            names = "--new-password",
            description = "Protect the route with a new random password, which is printed only once")
    private boolean newPassword;

    @Option(names = "--no-password", description = "Remove the password")
    private boolean noPassword;

    private String password = "";

    /** Returns the hash of a new password, an empty string to remove the password, or null to leave it unchanged. */
    public @Nullable String hash() {
        return HttpOptionFlags.switched(
                "--new-password", newPassword ? generatePassword() : null, "--no-password", noPassword);
    }

    /** Returns the response with the new password as its secret, which a receipt in JSON includes. */
    public Doc addTo(Doc response) {
        if (password.isEmpty()) {
            return response;
        }
        Map<String, Object> members = new LinkedHashMap<>(response.members());
        members.put("secret", password);
        return new Doc(members);
    }

    public void print(Session session) {
        if (!password.isEmpty() && !session.globals().isJson()) {
            (session.globals().isIds() ? session.err() : session.out())
                    .println("password: " + password + " (with any user name; it is not shown again)");
        }
    }

    /** Returns its hash. */
    private String generatePassword() {
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        password = HexFormat.of().formatHex(random);
        return Digests.sha256Hex(password.getBytes(StandardCharsets.US_ASCII));
    }
}
