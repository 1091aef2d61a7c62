package dev.vt.agent.sleep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.SleepStatus;
import dev.vt.api.node.WorkloadSpec;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class Ipv6FrameTest {
    private static final WorkloadSpec.Network NETWORK = new WorkloadSpec.Network(
            "fd00::101:0:0:1",
            "fe80::1",
            1420,
            List.of(),
            List.of(),
            List.of(new WorkloadSpec.Port("http", 8080, "tcp")));
    private static final int SYN = 0x02;
    private static final int ACK = 0x10;

    private static byte[] tcp(String source, int port, int flags, int dataBytes) {
        return ByteBuffer.allocate(74 + dataBytes)
                .putShort(12, (short) 0x86dd)
                .put(20, (byte) 6)
                .put(22, InetAddress.ofLiteral(source).getAddress())
                .putShort(56, (short) port)
                .put(66, (byte) 0x50)
                .put(67, (byte) flags)
                .array();
    }

    private static Optional<SleepStatus.Cause> cause(byte[] frame) {
        return Ipv6Frame.parse(frame).flatMap(parsed -> parsed.wakeCause(NETWORK));
    }

    @Test
    void aNewConnectionOrARequestWakes() {
        assertThat(cause(tcp("fd00::102:0:0:7", 50_000, SYN, 0)))
                .contains(new SleepStatus.Cause(SleepStatus.Source.INSTANCE, "fd00::102:0:0:7", 50_000));
        assertThat(cause(tcp("fd00::2", 8080, ACK, 1)))
                .contains(new SleepStatus.Cause(SleepStatus.Source.EDGE, "fd00::2", 8080));
    }

    @Test
    void repliesAndBareAcknowledgementsDoNot() {
        assertThat(cause(tcp("fd00::2", 40_000, SYN | ACK, 0))).isEmpty();
        assertThat(cause(tcp("fd00::2", 40_000, ACK, 100))).isEmpty();
        assertThat(cause(tcp("fd00::2", 8080, ACK, 0))).isEmpty();
    }

    @Test
    void aTruncatedFrameIsIgnored() {
        for (int length = 0; length < 68; length++) {
            assertThat(cause(Arrays.copyOf(tcp("fd00::2", 8080, SYN, 0), length)))
                    .isEmpty();
        }
    }
}
