package dev.vt.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.backup.BackupException.Problem;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ResticProcessTest {
    private static final Duration SHORT = Duration.ofMillis(600);
    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void aCommandThatComputesMayExceedTheIdleLimit() throws IOException {
        try (ResticProcess process = start("while ((SECONDS < 3)); do :; done")) {
            assertThat(process.finishWithin(SHORT, LONG).status()).isZero();
        }
    }

    @Test
    void aCommandThatWaitsIsKilledAsAnUnreachableStore() throws IOException {
        try (ResticProcess process = start("exec sleep 30")) {
            assertThatThrownBy(() -> process.finishWithin(SHORT, LONG))
                    .isInstanceOfSatisfying(
                            BackupException.class, e -> assertThat(e.problem()).isEqualTo(Problem.STORE_UNREACHABLE));
        }
    }

    @Test
    void aCommandThatComputesForeverIsKilledWithoutBlamingTheStore() throws IOException {
        try (ResticProcess process = start("while :; do :; done")) {
            assertThatThrownBy(() -> process.finishWithin(LONG, SHORT))
                    .isInstanceOfSatisfying(
                            BackupException.class, e -> assertThat(e.problem()).isEqualTo(Problem.ENGINE_FAILED));
        }
    }

    private static ResticProcess start(String script) throws IOException {
        return new ResticProcess(new ProcessBuilder("bash", "-c", script).start(), new Cancellation());
    }
}
