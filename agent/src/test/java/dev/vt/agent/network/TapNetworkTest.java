package dev.vt.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.boot.TapNames;
import org.junit.jupiter.api.Test;

class TapNetworkTest {
    private static final String ID = "inst_01k9zj3v8q7h2m4n5p6r7s8t9v";

    @Test
    void aTapsNameFitsTheKernelAndEndsAsTheIdDoes() {
        assertThat(TapNames.tapName(ID)).isEqualTo("vtn5p6r7s8t9v");
        assertThat(TapNames.tapName(ID)).hasSizeLessThan(16);
    }

    @Test
    void macIsLocalUnicastAndAlwaysTheSame() {
        assertThat(TapNames.mac(ID)).matches("02(:[0-9a-f]{2}){5}").isEqualTo(TapNames.mac(ID));
        assertThat(TapNames.mac(ID)).isNotEqualTo(TapNames.mac(ID + "x"));
    }
}
