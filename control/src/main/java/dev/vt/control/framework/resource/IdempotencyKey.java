package dev.vt.control.framework.resource;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.eventlog.Actor;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Digests;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The identity of a request for deduplication.
 *
 * @param record the key of the side record: a hash of the scope, the actor, the operation and the client's key
 */
record IdempotencyKey(String record) {
    static Optional<IdempotencyKey> of(Call call, Actor actor) {
        String scope =
                call.endpoint().access() instanceof Access.InOrg ? call.org().orgId() : "cluster";
        return call.idempotencyKey()
                .map(key -> new IdempotencyKey(Digests.sha256Hex(String.join(
                                "\n",
                                scope,
                                actor.type(),
                                actor.id(),
                                call.endpoint().operation(),
                                key)
                        .getBytes(StandardCharsets.UTF_8))));
    }

    /** Hashes the method, path and body. White space and the order of fields in the body do not matter. */
    static String requestHash(Call call) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes((call.endpoint().method() + " " + call.path() + "\n").getBytes(StandardCharsets.UTF_8));
        byte[] body = call.bodyBytes();
        out.writeBytes(body.length == 0 ? body : canonical(call, body));
        return Digests.sha256Hex(out.toByteArray());
    }

    private static byte[] canonical(Call call, byte[] body) {
        try {
            return CanonicalJson.bytes(call.bodyObject());
        } catch (IllegalArgumentException e) {
            // The body contains a fraction. No request allows one, so it is refused later; hash the raw bytes.
            return body;
        }
    }
}
