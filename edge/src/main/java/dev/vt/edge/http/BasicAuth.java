package dev.vt.edge.http;

import dev.vt.kernel.Digests;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;

/** Checks the password of a route (RFC 7617). It is random, so a fast hash is enough. Any user name is accepted. Pure. */
final class BasicAuth {
    static final String CHALLENGE = "Basic realm=\"Restricted\"";

    private static final String SCHEME = "Basic ";

    private BasicAuth() {}

    static boolean matches(HttpHeaders headers, String passwordSha256) {
        String header = headers.get(HttpHeaderNames.AUTHORIZATION, "");
        if (!header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return false;
        }
        String credentials;
        try {
            credentials = new String(
                    Base64.getDecoder().decode(header.substring(SCHEME.length()).strip()), StandardCharsets.ISO_8859_1);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
        int colon = credentials.indexOf(':');
        String given = Digests.sha256Hex(credentials.substring(colon + 1).getBytes(StandardCharsets.ISO_8859_1));
        return colon >= 0
                && MessageDigest.isEqual(
                        given.getBytes(StandardCharsets.US_ASCII), passwordSha256.getBytes(StandardCharsets.US_ASCII));
    }
}
