package dev.vt.edge.plane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.proto.MemberAddress;
import dev.vt.api.proto.ServerList;
import dev.vt.identity.ServerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownServersTest {
    private static final ServerAddress CONFIGURED = ServerAddress.parse("one.test:8441");
    private static final ServerAddress SECOND = ServerAddress.parse("[fd99::2]:8441");

    @TempDir
    Path directory;

    @Test
    void theOnlyServerIsNotKnownUnderTwoAddresses() {
        KnownServers servers = open();

        servers.learn(CONFIGURED, list("[fd99::1]:8441"));

        assertThat(servers.all()).containsExactly(CONFIGURED);
    }

    @Test
    void addedServersAreStoredAndRemovedOnesForgotten() {
        open().learn(CONFIGURED, list("[fd99::1]:8441", "[fd99::2]:8441", "no port"));
        assertThat(open().all()).containsExactly(CONFIGURED, SECOND);
        assertThat(open().after(SECOND)).isEqualTo(CONFIGURED);

        open().learn(CONFIGURED, list("[fd99::1]:8441"));
        assertThat(open().all()).containsExactly(CONFIGURED);
    }

    @Test
    void aDamagedFileLeavesTheConfiguredServers() throws IOException {
        Files.write(directory.resolve("servers.txt"), new byte[] {(byte) 0xff, 0, 1});

        assertThat(open().all()).containsExactly(CONFIGURED);
    }

    private KnownServers open() {
        return new KnownServers(directory, List.of(CONFIGURED));
    }

    /** Returns a list whose sender has the first address. */
    private static ServerList list(String... addresses) {
        ServerList.Builder list = ServerList.newBuilder().setServerId("srv_0");
        for (int i = 0; i < addresses.length; i++) {
            list.addServers(MemberAddress.newBuilder().setId("srv_" + i).setAddress(addresses[i]));
        }
        return list.build();
    }
}
