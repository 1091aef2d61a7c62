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
 * Whether a bundle may be booted (RT15): {@code bundle.sig} is the Ed25519 signature (RFC 8032) of {@code bundle.json}, whose hashes of the
 * files the drivers compare at first use. Reads a few kilobytes and keeps nothing, so a key that is removed counts at once. Thread-safe.
 */
final class BundleCheck {
    private static final Logger log = LoggerFactory.getLogger(BundleCheck.class);

    /** Its name in lower case is what people are shown. */
    enum State {
        READY,
        MISSING,
        UNSIGNED,
        /** No key of this node has signed it as it is, under this name. */
        SIGNATURE_REJECTED,
        /** Its init does not speak this agent's protocol (RT22). */
        INIT_PROTOCOL,
        /** A file is not there, or not all of it. */
        INCOMPLETE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Path keys;

    /** @param keys a directory of public keys, {@code *.pub} in PEM (RFC 8410); need not exist */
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
            log.debug("kernel bundle not read bundle={}", bundle.getFileName(), e);
            return State.INCOMPLETE;
        }
    }

    private static State ofSigned(Path bundle, JsonNode description) throws IOException {
        // Else an old bundle with a known hole could stand in for a new one.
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
