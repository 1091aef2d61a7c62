package dev.vt.distribution.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostTest {
    @Test
    void aCommandThatTimesOutIsNamedAndKilledWithItsChildren(@TempDir Path directory) throws Exception {
        String lock = directory.resolve("lock").toString();
        Host impatient = new Host(System.err, Duration.ofSeconds(2));

        // The child of flock inherits the lock, and holds it until it exits.
        assertThatThrownBy(() -> impatient.run("flock", lock, "sleep", "120"))
                .isInstanceOf(IOException.class)
                .hasMessageEndingWith("sleep 120 did not exit in 2 seconds");

        Host.Result locked = new Host(System.err).run("flock", "--timeout", "30", lock, "true");
        assertThat(locked.ok()).isTrue();
    }
}
