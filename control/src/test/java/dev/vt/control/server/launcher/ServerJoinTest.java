package dev.vt.control.server.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.control.cluster.store.DataDir;
import dev.vt.control.crypto.ca.ServerIdentity;
import dev.vt.control.testing.RaftServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class ServerJoinTest extends RaftServers {
    private static final ServerAddresses ADDRESSES = ServerAddresses.parse(
                    List.of("http://127.0.0.1:1", "grpc://127.0.0.1:2", "raft://127.0.0.1:3"))
            .orElseThrow();

    /** The files in the order in which a join writes them. */
    private static final List<String> WRITTEN =
            List.of("raft.json", "server-id", "server.key", "server-ca.pem", "server.pem");

    @Test
    void aJoinThatWasBrokenOffAtAnyPointGoesOn() throws Exception {
        Path home = directory.resolve("b");
        Server first = founded("a");
        ServerConfig.Join join = invited("b", first, first.dataDir.resolve("master.key"));
        try (DataDir data = DataDir.open(home)) {
            JoiningKey.of(home);
            Path kept = Files.copy(home.resolve("joining.key"), directory.resolve("kept.key"));
            assertThatThrownBy(() -> ServerJoin.requireCompleted(data)).hasMessageContaining("repeat it");
            ServerJoin.join(data, join, ADDRESSES, "0");
            String id = Files.readString(home.resolve("server-id"));
            ServerIdentity identity = ServerIdentity.load(home).orElseThrow();

            for (int written = 0; written <= WRITTEN.size(); written++) {
                for (String lost : WRITTEN.subList(written, WRITTEN.size())) {
                    Files.delete(home.resolve(lost));
                }
                Files.copy(kept, home.resolve("joining.key"));
                ServerJoin.join(data, join, ADDRESSES, "0");
                assertThat(Files.readString(home.resolve("server-id")))
                        .as("after %d files", written)
                        .isEqualTo(id);
                assertThat(ServerIdentity.load(home)).contains(identity);
                ServerJoin.requireCompleted(data);
                assertThat(home.resolve("joining.key")).doesNotExist();
            }
        }
        assertThat(first.get("/v1/servers?name=b").path("items")).hasSize(1);
    }

    @Test
    void theTokenAloneIsWorthNothingOnceItWasUsed() throws Exception {
        Server first = founded("a");
        ServerConfig.Join join = invited("c", first, first.dataDir.resolve("master.key"));
        try (DataDir data = DataDir.open(directory.resolve("c"))) {
            ServerJoin.join(data, join, ADDRESSES, "0");
        }
        try (DataDir data = DataDir.open(directory.resolve("thief"))) {
            assertThatThrownBy(() -> ServerJoin.join(data, join, ADDRESSES, "0"))
                    .isInstanceOf(JoinException.class)
                    .hasMessageContaining("token_invalid");
        }
    }

    @Test
    void aServerThatDoesNotLeadPassesAJoinOn() throws Exception {
        Server first = founded("a");
        Server follower = joined("b", first);
        ServerConfig.Join byFollower = invited("c", follower, first.dataDir.resolve("master.key"));
        try (DataDir data = DataDir.open(directory.resolve("c"))) {
            ServerJoin.join(data, byFollower, ADDRESSES, "0");
            assertThat(ServerIdentity.load(directory.resolve("c"))).isPresent();
        }
        try (DataDir data = DataDir.open(directory.resolve("thief"))) {
            assertThatThrownBy(() -> ServerJoin.join(data, byFollower, ADDRESSES, "0"))
                    .as("the leader's refusal is reported")
                    .hasMessageContaining("token_invalid");
        }
        ServerConfig.Join namesake = invited("a", follower, first.dataDir.resolve("master.key"));
        try (DataDir data = DataDir.open(directory.resolve("namesake"))) {
            assertThatThrownBy(() -> ServerJoin.join(data, namesake, ADDRESSES, "0"))
                    .as("the first server's name is taken too")
                    .hasMessageContaining("name_taken");
        }
    }
}
