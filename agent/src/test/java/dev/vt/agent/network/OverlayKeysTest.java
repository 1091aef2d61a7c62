package dev.vt.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.NodeNetwork.OwnKey;
import dev.vt.overlay.wireguard.KeyPair;
import dev.vt.overlay.wireguard.PublicKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OverlayKeysTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    @TempDir
    Path dataDir;

    private PublicKey first;

    @BeforeEach
    void enroll() throws Exception {
        KeyPair pair = KeyPair.generate();
        Files.write(dataDir.resolve("wg.key"), pair.fileContent());
        first = pair.publicKey();
    }

    private OverlayKeys keys() {
        return OverlayKeys.load(dataDir).orElseThrow();
    }

    private PublicKey activeKey(OwnKey plan, Instant now) {
        return keys().activeKey(plan, now).publicKey();
    }

    @Test
    void aRotatedKeyIsCreatedOnceAndActivatedAtItsStartTime() throws Exception {
        OwnKey asked = new OwnKey(first.toString(), 1, 2, null);
        keys().prepare(new OwnKey(first.toString(), 1, 1, null));
        assertThat(keys().next()).isEmpty();

        keys().prepare(asked);

        PublicKey next = keys().next().orElseThrow();
        keys().prepare(asked);
        assertThat(keys().next()).as("the same after a restart").contains(next);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(dataDir.resolve("wg.next.key"))))
                .isEqualTo("rw-------");
        assertThat(activeKey(asked, NOW)).isEqualTo(first);
        OwnKey active = new OwnKey(next.toString(), 2, 2, NOW.toString());
        assertThat(activeKey(active, NOW.minusMillis(1))).isEqualTo(first);
        assertThat(activeKey(active, NOW)).isEqualTo(next);
        assertThat(activeKey(active, NOW)).as("and stays").isEqualTo(next);
        assertThat(dataDir.resolve("wg.next.key")).doesNotExist();
    }

    @Test
    void aCrashBetweenTheTwoWritesOfASwitchLeavesNoOldKeyForTheNextTime() throws Exception {
        Files.copy(dataDir.resolve("wg.key"), dataDir.resolve("wg.next.key"));
        OverlayKeys keys = keys();

        keys.prepare(new OwnKey(first.toString(), 2, 3, NOW.toString()));

        assertThat(keys.next()).isPresent().get().isNotEqualTo(first);
    }
}
