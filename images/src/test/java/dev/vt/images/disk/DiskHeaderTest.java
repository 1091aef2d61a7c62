package dev.vt.images.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskHeaderTest {
    @ParameterizedTest
    @CsvSource({
        "0, 1f8b08, gzip",
        "0, fd377a585a00, xz",
        "0, 28b52ffd, zstd",
        "0, 425a68, bzip2",
        "0, 504b0304, ZIP",
        "257, 7573746172, OVA",
        "32769, 4344303031, ISO image",
        "0, 3c48544d4c3e, web page",
        "0, 4b444d56, data in other files",
        "0, 636f6e6563746978, backing file",
        "64, 7f10dabe, backing file",
        "1080, 53ef, no bootable disk"
    })
    void namesWhatAFileIsInsteadOfTakingItAsRaw(int offset, String magic, String cause) {
        byte[] head = empty().put(offset, HexFormat.of().parseHex(magic)).array();
        assertThatThrownBy(() -> DiskHeader.format(head))
                .isInstanceOf(DiskException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void theFirmwareFollowsFromThePartitionsAndTheBootCode() {
        BootRecord uefi = BootRecord.of(gpt().array());
        assertThat(uefi.firmware()).isEqualTo("uefi");
        assertThatThrownBy(() -> uefi.requireBootsWith("bios")).hasMessageContaining("no BIOS boot code");

        BootRecord both = BootRecord.of(gpt().put(0, (byte) 0xeb).array());
        assertThat(both.firmware()).isEqualTo("uefi");
        both.requireBootsWith("bios");

        BootRecord bios =
                BootRecord.of(gpt().put(0, (byte) 0xeb).putLong(1024, 7).array());
        assertThat(bios.firmware()).isEqualTo("bios");
        assertThatThrownBy(() -> bios.requireBootsWith("uefi")).hasMessageContaining("no EFI partition");

        assertThatThrownBy(() -> BootRecord.of(gpt().putLong(1024, 7).array())).hasMessageContaining("not bootable");
    }

    @Test
    void aDiskThatEndsWithinAPartitionIsTruncated() {
        BootRecord boot = BootRecord.of(gpt().array());
        boot.requireComplete(4096 * 512);
        assertThatThrownBy(() -> boot.requireComplete(4095 * 512)).hasMessageContaining("truncated");
    }

    @Test
    void anyHeaderIsAcceptedOrRefused() {
        Random random = new Random(1);
        List<String> magics = List.of("QFI\u00fb", "KDMV", "conectix", "");
        for (int i = 0; i < 2000; i++) {
            ByteBuffer changed = gpt().put(0, magics.get(i % 4).getBytes(ISO_8859_1));
            for (int field : new int[] {12, 28, 36, 584, 592, 1064}) {
                changed.putLong(field, random.nextLong() >> random.nextInt(64));
            }
            byte[] head = new byte[random.nextInt(i % 3 == 0 ? DiskHeader.BYTES : 2000)];
            changed.get(0, head, 0, Math.min(head.length, changed.limit()));
            for (Runnable parser : List.<Runnable>of(() -> DiskHeader.format(head), () -> BootRecord.of(head))) {
                Throwable thrown = catchThrowable(parser::run);
                if (thrown != null) {
                    assertThat(thrown).isInstanceOf(DiskException.class);
                }
            }
        }
    }

    private static ByteBuffer empty() {
        return ByteBuffer.allocate(DiskHeader.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** A GPT without boot code whose EFI partition ends with sector 4095. */
    private static ByteBuffer gpt() {
        return empty().putShort(510, (short) 0xaa55)
                .put(512, "EFI PART".getBytes(ISO_8859_1))
                .putLong(584, 2)
                .putInt(592, 128)
                .putInt(596, 128)
                .put(1024, HexFormat.of().parseHex("28732ac11ff8d211ba4b00a0c93ec93b"))
                .putLong(1064, 4095);
    }
}
