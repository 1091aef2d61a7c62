package dev.vt.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class AddressesTest {
    @Test
    void anAddressKeepsItsCanonicalForm() {
        for (String text : List.of("[fd99::4]:7403", "[::1]:7404", "[fe80::1%1]:7403", "192.0.2.4:7403")) {
            assertThat(Addresses.text(Addresses.parse(text))).isEqualTo(text);
        }
    }
}
