package dev.vt.agent.bundle;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.channel.GuestChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether a kernel bundle may be booted. {@code bundle.sig} must be the Ed25519 signature (RFC 8032) of
 * {@code bundle.json}; the drivers verify the file hashes in it at first use. Each check reads a few kilobytes and
 * caches nothing, so removing a key takes effect immediately. Thread-safe.
 */
final class BundleCheck {
    private static final Logger log = LoggerFactory.getLogger(BundleCheck.class);

    /** The result of a check. Users see the name in lower case. */
    enum State {
        READY,
        MISSING,
        UNSIGNED,
        /** No key on this node has signed this content under this name. */
        SIGNATURE_REJECTED,
        /** The bundle's init does not support this agent's guest protocol. */
        INIT_PROTOCOL,
        /** A file is missing or has the wrong size. */
        INCOMPLETE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Path keys;

    /** @param keys a directory of {@code *.pub} public keys in PEM (RFC 8410); need not exist */
    BundleCheck(Path keys) {
        this.keys = keys;
    }

    State of(Path bundle) {
        if (!Files.isDirectory(bundle)) {
            return State.MISSING;
        }
        if (!Files.exists(bundle.resolve("bundle.sig"))) {
            return State.UNSIGNED;
        }
        try {
            byte[] text = Files.readAllBytes(bundle.resolve("bundle.json"));
            return isSigned(text, Files.readAllBytes(bundle.resolve("bundle.sig")))
                    ? ofSigned(bundle, Json.parse(text))
                    : State.SIGNATURE_REJECTED;
        } catch (IOException | IllegalArgumentException e) {
            log.debug("could not read kernel bundle bundle={}", bundle.getFileName(), e);
            return State.INCOMPLETE;
        }
    }

    private static State ofSigned(Path bundle, JsonNode description) throws IOException {
        // Otherwise an old, vulnerable bundle could be passed off as a new one.
        if (!description.path("name").asText().equals(String.valueOf(bundle.getFileName()))) {
            return State.SIGNATURE_REJECTED;
        }
        JsonNode protocol = description.path("init_protocol");
        if (protocol.path("min").asInt() > GuestChannel.PROTOCOL
                || protocol.path("max").asInt() < GuestChannel.PROTOCOL) {
            return State.INIT_PROTOCOL;
        }
        for (Map.Entry<String, JsonNode> file : description.path("files").properties()) {
            if (Files.size(bundle.resolve(file.getKey()))
                    != file.getValue().path("size_bytes").asLong()) {
                return State.INCOMPLETE;
            }
        }
        return State.READY;
    }

    private boolean isSigned(byte[] text, byte[] signature) throws IOException {
        try (Stream<Path> files = Files.isDirectory(keys) ? Files.list(keys) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(".pub"))
                    .anyMatch(key -> verifies(key, text, signature));
        }
    }

    private static boolean verifies(Path key, byte[] text, byte[] signature) {
        try {
            byte[] der = Base64.getMimeDecoder().decode(Files.readString(key).replaceAll("-----[A-Z ]+-----", ""));
            Signature verifier = Signature.getInstance("Ed25519");
            verifier.initVerify(KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(der)));
            verifier.update(text);
            return verifier.verify(signature);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            log.debug("key or signature is not Ed25519 key={}", key.getFileName(), e);
            return false;
        }
    }
}
