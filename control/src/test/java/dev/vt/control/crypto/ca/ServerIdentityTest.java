package dev.vt.control.crypto.ca;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerIdentityTest {
    private static final List<String> FILES = List.of("server.key", "server-ca.pem", "server.pem");

    @Test
    void aRenewalThatIsInterruptedAtAnyStepLeavesOneWholeIdentity(@TempDir Path root) throws IOException {
        ServerIdentity old = identity();
        ServerIdentity renewed = identity();
        ServerIdentity later = identity();
        renewed.save(root);
        for (int steps = 0; steps <= 6; steps++) {
            Path dataDir = Files.createDirectory(root.resolve("after-" + steps));
            old.save(dataDir);
            for (String name : FILES.subList(0, Math.min(steps, 3))) {
                Files.copy(root.resolve(name), dataDir.resolve(name + ".next"));
            }
            for (String name : FILES.subList(0, Math.max(steps - 3, 0))) {
                Files.move(dataDir.resolve(name + ".next"), dataDir.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            }

            assertThat(ServerIdentity.load(dataDir)).as("after %d steps", steps).contains(steps < 3 ? old : renewed);

            later.save(dataDir);
            assertThat(ServerIdentity.load(dataDir)).contains(later);
            assertThat(dataDir.toFile().list()).containsExactlyInAnyOrderElementsOf(FILES);
        }
    }

    private static ServerIdentity identity() {
        return CertificateAuthority.create(() -> Duration.ofDays(30), Clock.systemUTC())
                .newServer("srv_0000000000000000000000000a", "cls_00000000000000000000000000", List.of("127.0.0.1"));
    }
}
