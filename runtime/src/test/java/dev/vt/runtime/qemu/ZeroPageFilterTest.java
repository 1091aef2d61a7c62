package dev.vt.runtime.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Streams are written in hexadecimal. The tests that restore a template show that QEMU accepts the result. */
class ZeroPageFilterTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String ZERO = number(0x1022) + "00";
    private static final String END = number(0x10) + "7e00000002";
    /** Up to the first page of the memory, which names its block. */
    private static final String HEAD = String.join(
            "",
            "5145564d00000003",
            "07000000" + name("microvm"),
            "0100000002" + name("ram") + number(4),
            number(0x6004) + name("microvm.ram") + number(0x4000) + name("pc.bios") + number(0x2000) + END,
            "0200000002" + number(0x02) + name("microvm.ram") + "00");

    @Test
    void onlyZeroPagesOfTheMemoryAreLeftOut() throws IOException {
        String page = number(0x2028) + ZERO.repeat(455) + "00" + END + "0200000002";
        String firmware = number(0x02) + name("pc.bios") + "00" + ZERO + END;
        String devices = "04" + ZERO;
        assertThat(filtered(HEAD + ZERO + page + ZERO + firmware + devices))
                .isEqualTo(HEAD + page + firmware + devices);
    }

    @Test
    void dataAfterAnUnknownRecordPassesUnchanged() throws IOException {
        String newer = HEAD + number(0x200) + ZERO;
        assertThat(filtered(newer)).isEqualTo(newer);
    }

    @Test
    void aCutStreamIsAFailure() {
        assertThatThrownBy(() -> filtered(HEAD + number(0x2028) + "00")).isInstanceOf(EOFException.class);
    }

    @Test
    void aHarmedStreamLosesWholeRecordsOrEndsEarly() throws IOException {
        Random random = new Random(166);
        for (int i = 0; i < 5000; i++) {
            byte[] stream = HEX.parseHex(HEAD + ZERO + ZERO + END + "00");
            stream[random.nextInt(stream.length)] = (byte) random.nextInt();
            String harmed = HEX.formatHex(stream);
            try {
                assertThat(harmed.length() - filtered(harmed).length())
                        .as(harmed)
                        .isIn(0, ZERO.length(), 2 * ZERO.length());
            } catch (EOFException e) {
                assertThat(e).hasMessageContaining("is truncated");
            }
        }
    }

    private static String filtered(String stream) throws IOException {
        return HEX.formatHex(new ZeroPageFilter(new ByteArrayInputStream(HEX.parseHex(stream))).readAllBytes());
    }

    private static String number(long value) {
        return HEX.toHexDigits(value);
    }

    private static String name(String text) {
        return HEX.toHexDigits((byte) text.length()) + HEX.formatHex(text.getBytes(StandardCharsets.US_ASCII));
    }
}
