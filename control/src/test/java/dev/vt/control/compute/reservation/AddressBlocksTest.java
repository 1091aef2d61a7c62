package dev.vt.control.compute.reservation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.scheduler.view.FreeAddresses.Range;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AddressBlocksTest {
    private static final String NODE = "fd00::1";

    @Test
    void aYoungNodeAllocatesInSequenceUntilIpv4AddressesWouldRepeat() {
        assertThat(AddressBlocks.from(NODE, 7, Map.of()).ranges()).containsExactly(new Range(7, 4095));
    }

    @Test
    void aNumberIsSkippedWhileAnotherGuestHasItsIpv4Address() {
        Map<String, List<String>> held = Stream.of(
                        "fd00::101:0:0:1", "fd00::101:0:0:2", "fd00::101:0:0:ffe", "fd00::102:0:0:5")
                .collect(Collectors.groupingBy(AddressBlocks::ofGuest));

        assertThat(AddressBlocks.from(NODE, 4095, held).ranges())
                .containsExactly(new Range(4095, 4096), new Range(4099, 8189));
        assertThat(AddressBlocks.from(NODE, 4097, held).ranges())
                .containsExactly(new Range(4099, 8189), new Range(8191, 8192));
    }
}
