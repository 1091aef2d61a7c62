package dev.vt.agent.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.MissingAddress;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddressWatchTest {
    private static final String OLD = "192.0.2.1";
    private static final String PUBLIC = "198.51.100.1";

    @TempDir
    Path dataDir;

    @Test
    void newAddressOnSameInterfaceReplacesOldOneAfterRestart() {
        assertThat(check(OLD)).isEmpty();
        assertThat(check("192.0.2.2", "2001:db8::1", "169.254.0.7"))
                .hasValue(new MissingAddress(OLD, "192.0.2.2", PUBLIC));
    }

    @Test
    void addressThatHostNeverHadIsNotReplaced() {
        assertThat(check("10.0.0.2")).hasValue(new MissingAddress(OLD, null, PUBLIC));
    }

    @Test
    void interfaceWithNoAddressOrSeveralOffersNoReplacement() {
        assertThat(check(OLD)).isEmpty();
        assertThat(check()).hasValue(new MissingAddress(OLD, null, PUBLIC));
        assertThat(check("192.0.2.2", "192.0.2.3")).hasValue(new MissingAddress(OLD, null, PUBLIC));
    }

    /** Checks with a new watch, as after a restart of the agent. */
    private Optional<MissingAddress> check(String... onPrivateInterface) {
        InetAddress uplink = InetAddress.ofLiteral(PUBLIC);
        return new AddressWatch(dataDir)
                .check(
                        InetAddress.ofLiteral(OLD),
                        Map.of(
                                "eth0",
                                List.of(uplink),
                                "eth1",
                                Stream.of(onPrivateInterface)
                                        .map(InetAddress::ofLiteral)
                                        .toList()),
                        Optional.of(uplink));
    }
}
