package dev.vt.agent.network;

import dev.vt.agent.link.NodeIdentity;
import dev.vt.agent.state.StateFiles;
import dev.vt.api.node.NodeNetwork.OwnKey;
import dev.vt.overlay.mesh.Mesh;
import dev.vt.overlay.wireguard.KeyPair;
import dev.vt.overlay.wireguard.PublicKey;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's WireGuard keys: the active key in {@code wg.key} and, during a rotation, the next one in
 * {@code wg.next.key}, both mode 0600. The plan alone determines which is active, so a crash at any point is safe.
 * Thread-safe.
 */
public final class OverlayKeys implements Mesh.Keys {
    private static final Logger log = LoggerFactory.getLogger(OverlayKeys.class);

    private final Path file;
    private final Path nextFile;
    private KeyPair current;
    private @Nullable KeyPair next;

    private OverlayKeys(Path dataDir, KeyPair current) {
        this.file = NodeIdentity.overlayKeyFile(dataDir);
        this.nextFile = dataDir.resolve("wg.next.key");
        this.current = current;
        this.next = StateFiles.read(nextFile, KeyPair::parse).orElse(null);
    }

    /** Loads the keys. Returns empty if the node was enrolled without one. */
    public static Optional<OverlayKeys> load(Path dataDir) {
        return NodeIdentity.overlayKey(dataDir).map(key -> new OverlayKeys(dataDir, key));
    }

    /** Generates the next key if the plan requests a rotation. */
    synchronized void prepare(@Nullable OwnKey wanted) {
        KeyPair made = next;
        if (made != null && made.publicKey().equals(current.publicKey())) {
            // The agent was killed between the two writes of a switch.
            StateFiles.delete(nextFile);
            next = null;
        }
        if (wanted != null && wanted.wantedGeneration() > wanted.generation() && next == null) {
            KeyPair pair = KeyPair.generate();
            StateFiles.write(nextFile, pair.fileContent());
            next = pair;
            log.info("next overlay key generated generation={}", wanted.wantedGeneration());
        }
    }

    /** Returns the next public key, to report to the servers. */
    synchronized Optional<PublicKey> next() {
        return Optional.ofNullable(next).map(KeyPair::publicKey);
    }

    @Override
    public synchronized KeyPair activeKey(@Nullable OwnKey wanted, Instant now) {
        KeyPair made = next;
        if (wanted != null
                && made != null
                && made.publicKey().toString().equals(wanted.publicKey())
                && (wanted.switchAt() == null || !now.isBefore(Instant.parse(wanted.switchAt())))) {
            StateFiles.write(file, made.fileContent());
            StateFiles.delete(nextFile);
            current = made;
            next = null;
            log.info("overlay key changed generation={}", wanted.generation());
        }
        return current;
    }
}
