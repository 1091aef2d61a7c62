package dev.vt.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressBlockTest {
    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.1", "192.0.2.0/24", "0.0.0.0/0", "2001:db8::/32", "::1"})
    void addressesAndBlocksAreValid(String text) {
        assertThat(AddressBlock.isValid(text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "localhost",
                "192.0.2",
                "1",
                "192.0.2.0/33",
                "192.0.2.0/",
                "192.0.2.0/-1",
                "::/129",
                "fe80::1%lo"
            })
    void namesShortFormsAndImpossiblePrefixesAreNot(String text) {
        assertThat(AddressBlock.isValid(text)).isFalse();
    }
}
