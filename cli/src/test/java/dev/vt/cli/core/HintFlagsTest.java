package dev.vt.cli.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HintFlagsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            vt status                             | vt status --org acme
            vt status, then try again             | vt status --org acme, then try again
            check it: vt status. Then try again   | check it: vt status --org acme. Then try again
            vt sites list: it shows the state     | vt sites list --org acme: it shows the state
            vt image push . shop:1                | vt image push . shop:1 --org acme
            vt orgs list                          | vt orgs list
            vt orgs members list                  | vt orgs members list --org acme
            vt nodes tokens create                | vt nodes tokens create
            restart vt on the node                | restart vt on the node
            """)
    void targetFlagsGoToTheEndOfTheCommandAndNotIntoProse(String hint, String completed) {
        assertThat(Hints.complete(hint, Map.of("org", "acme"))).isEqualTo(completed);
    }
}
