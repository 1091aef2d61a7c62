package dev.vt.control.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.iam.auth.Totp;
import dev.vt.kernel.Json;
import java.io.ByteArrayOutputStream;
import java.time.Duration;

/** A TOTP authenticator app that uses the test server's clock. */
public final class TestAuthenticator {
    private final TestServer server;
    private final String secret;

    private TestAuthenticator(TestServer server, String secret) {
        this.server = server;
        this.secret = secret;
    }

    /** Returns an authenticator that has not been confirmed with a code yet. */
    public static TestAuthenticator enrolled(TestServer server, People.Person person) {
        TestReply reply = person.console().send("POST", "/v1/auth/totp", null);
        assertThat(reply.status()).as(reply.toString()).isEqualTo(200);
        String secret = reply.json().path("secret").asText();
        assertThat(reply.json().path("uri").asText())
                .startsWith("otpauth://totp/")
                .contains("secret=" + secret);
        return new TestAuthenticator(server, secret);
    }

    /** Returns a confirmed authenticator. */
    public static TestAuthenticator confirmed(TestServer server, People.Person person) {
        TestAuthenticator made = enrolled(server, person);
        person.renewed(made.confirm(person, made.code()));
        return made;
    }

    public TestReply confirm(People.Person person, String code) {
        return person.console().post("/v1/auth/totp/confirm", Json.object().put("code", code));
    }

    /** Returns the secret as the server displayed it. */
    public String secret() {
        return secret;
    }

    public byte[] secretBytes() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int buffer = 0;
        int bits = 0;
        for (int i = 0; i < secret.length(); i++) {
            buffer = (buffer << 5 | "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(secret.charAt(i))) & 0xfff;
            bits += 5;
            if (bits >= 8) {
                bits -= 8;
                out.write(buffer >> bits);
            }
        }
        return out.toByteArray();
    }

    /** Returns the current code. */
    public String code() {
        return Totp.code(secretBytes(), server.now());
    }

    /** Returns the code of an earlier time. */
    public String code(Duration ago) {
        return Totp.code(secretBytes(), server.now().minus(ago));
    }

    /** Advances the clock by a minute and returns a code that has not been used. */
    public String nextCode() {
        server.advance(Duration.ofSeconds(60));
        return code();
    }
}
