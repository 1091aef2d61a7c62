package dev.vt.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SparseInputTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 4095, 1 << 20, (3 << 20) - 3})
    void returnsTheBytesOfTheFile(int offset, @TempDir Path directory) throws IOException {
        Path path = directory.resolve("disk");
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(3 << 20);
            for (int at : new int[] {offset, 2 << 20}) {
                file.seek(at);
                file.write(new byte[] {1, 2, 3});
            }
        }
        try (SparseInput in = new SparseInput(path)) {
            assertThat(Arrays.mismatch(in.readAllBytes(), Files.readAllBytes(path)))
                    .isEqualTo(-1);
        }
    }
}
