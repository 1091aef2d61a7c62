package dev.vt.backup.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.BackupStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoveryFileTextTest {
    @Test
    void readsAFileThatAnotherProgramHasSaved(@TempDir Path directory) throws IOException {
        RecoveryFile original = new RecoveryFile(
                RecoveryFile.FORMAT,
                "cl_1",
                "rk_1",
                "a2V5",
                new BackupStore("store", "dir", "/mnt", null, null, null, null, false, null, null, null));
        String text = original.text();
        for (byte[] saved : List.of(
                ("```json\n// production\n" + text.replace("a2V5", " a2V5 ").replace("false", "false,") + "```\n")
                        .getBytes(StandardCharsets.UTF_8),
                ("\ufeff" + text.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_8),
                ("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE),
                text.replace(' ', '\u00a0').replace('"', '”').getBytes(StandardCharsets.UTF_8))) {
            assertThat(RecoveryFile.read(Files.write(directory.resolve("file"), saved)))
                    .isEqualTo(original);
        }
    }
}
