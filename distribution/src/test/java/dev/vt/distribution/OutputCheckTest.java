package dev.vt.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputCheckTest {
    @Test
    void aFullDiskFailsTheCommandButAClosedPipeDoesNot(@TempDir Path directory) throws Exception {
        Path full = Path.of("/dev/full");
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(errors, true, UTF_8);
        try (PrintStream out = new PrintStream(Files.newOutputStream(full), false, UTF_8)) {
            assertThat(OutputCheck.exitCode(0, out, full, err)).isZero();
            out.print("a row");

            assertThat(OutputCheck.exitCode(0, out, pipe, err)).isZero();
            assertThat(OutputCheck.exitCode(0, out, full, err)).isOne();
        }
        assertThat(errors.toString(UTF_8)).containsOnlyOnce("cannot write standard output");
    }
}
