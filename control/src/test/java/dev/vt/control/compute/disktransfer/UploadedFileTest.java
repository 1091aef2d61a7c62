package dev.vt.control.compute.disktransfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.kernel.Digests;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class UploadedFileTest {
    private final UploadedFile file = new UploadedFile(6, Duration.ZERO);

    @Test
    void repeatedAndEarlyPartsAreIgnored() throws Exception {
        add(0, 0, 1, 2);
        add(0, 0, 1, 2);
        add(5, 0, 9);
        assertThat(file.received()).isEqualTo(2);
        assertThatThrownBy(() -> add(2, 5)).hasMessageContaining("beyond");
        add(2, 3, 3);
        assertThat(file.readAllBytes()).containsExactly(1, 2, 0, 0, 0, 3);
    }

    @Test
    void acceptsNoPartWhileTheReaderIsBehind() throws Exception {
        int mebibyte = 1 << 20;
        UploadedFile large = new UploadedFile(2L * mebibyte, Duration.ZERO);
        large.part(0, mebibyte, Duration.ZERO).write(7);
        assertThat(large.received()).isEqualTo(mebibyte);
        assertThat(large.read()).isZero();
        large.part(mebibyte, 0, Duration.ZERO).write(7);
        assertThat(large.received()).isEqualTo(mebibyte + 1);
    }

    @Test
    void anUploadThatStopsIsNotACompleteFile() throws Exception {
        add(0, 0, 1);
        assertThatThrownBy(file::readAllBytes).hasMessage("the upload stopped after 1 bytes");
    }

    @Test
    void theEndOfAFileCanBeReadOnlyWithItsLengthAndChecksum() throws Exception {
        byte[] content = {1, 2, 3};
        String sha256 = Digests.sha256Hex(content);
        assertThat(new CheckedFile(new ByteArrayInputStream(content), 3L, sha256).readAllBytes())
                .isEqualTo(content);
        assertThatThrownBy(new CheckedFile(new ByteArrayInputStream(content), 4L, null)::readAllBytes)
                .hasMessageContaining("length");
        assertThatThrownBy(new CheckedFile(new ByteArrayInputStream(new byte[3]), 3L, sha256)::readAllBytes)
                .hasMessageContaining("not " + sha256);
    }

    private void add(long offset, long zeros, int... values) throws IOException {
        byte[] bytes = new byte[values.length];
        for (int i = 0; i < values.length; i++) {
            bytes[i] = (byte) values[i];
        }
        file.part(offset, zeros, Duration.ZERO).write(bytes);
    }
}
