package dev.vt.edge.relay;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FirstBytesTest {
    private static final int HELLO = 8192;

    @Test
    void aHelloByteByByteTakesNoMoreThanTwiceItsSize() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        byte[] hello = new byte[HELLO];
        new Random(1).nextBytes(hello);
        ByteBuffer source = ByteBuffer.wrap(hello);
        // Loads the classes.
        new FirstBytes().append(source, 0, 1);
        long before = threads.getCurrentThreadAllocatedBytes();
        FirstBytes first = new FirstBytes();
        for (int i = 0; i < HELLO; i++) {
            first.append(source, i, 1);
        }
        long taken = threads.getCurrentThreadAllocatedBytes() - before;

        assertThat(taken).isLessThan(2 * HELLO + 1024);
        assertThat(first.view()).isEqualTo(source);
    }

    @Test
    void bytesAfterADroppedHeaderAreRetained() {
        FirstBytes first = new FirstBytes();
        first.append(ByteBuffer.wrap(new byte[] {0, 1, 2, 3, 4}), 1, 4);
        first.dropFirst(3);
        first.append(ByteBuffer.wrap(new byte[] {5, 6}), 0, 2);
        ByteBuffer target = ByteBuffer.allocate(5);
        first.copyTo(target, 2);
        assertThat(target.array()).isEqualTo(new byte[] {0, 0, 4, 5, 6});
        first.clear();
        assertThat(first.isEmpty()).isTrue();
        assertThat(Arrays.asList(first.length(), first.view().remaining())).containsOnly(0);
    }
}
