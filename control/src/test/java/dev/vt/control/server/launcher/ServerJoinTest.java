package dev.vt.control.server.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.control.cluster.store.DataDir;
import dev.vt.control.crypto.ca.ServerIdentity;
import dev.vt.control.fleet.enrollment.MasterKeyGrants;
import dev.vt.control.testing.RaftServers;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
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
    void aJoinResumesAfterAnInterruptionAtAnyStep() throws Exception {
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

    @Test
    void aGrantedTokenFetchesTheMasterKeyOnceAndStillJoins() throws Exception {
        Server first = founded("a");
        Server follower = joined("b", first);
        ServerConfig.Join join = invited("c", follower, directory.resolve("fetched.key"));
        String secret = Files.readString(join.tokenFile());
        assertThatThrownBy(() -> fetch(join, secret)).as("without a grant").hasMessageContaining("token_invalid");

        MasterKeyGrants.grant(follower.dataDir, secret, Instant.now());
        Files.write(join.masterKey(), fetch(join, secret));

        assertThatThrownBy(() -> fetch(join, secret)).as("a second time").hasMessageContaining("token_invalid");
        try (DataDir data = DataDir.open(directory.resolve("c"))) {
            ServerJoin.join(data, join, ADDRESSES, "0");
        }
        MasterKeyGrants.grant(follower.dataDir, secret, Instant.now());
        assertThatThrownBy(() -> fetch(join, secret)).as("a used token").hasMessageContaining("token_invalid");
        assertThat(first.get("/v1/audit?action=enrollment_token.master_key").path("items"))
                .singleElement()
                .asString()
                .contains("127.0.0.0/24");
    }

    @Test
    void aNodesTokenFetchesNoMasterKeyEvenWithAGrant() throws Exception {
        Server first = founded("a");
        ServerConfig.Join join = invited("b", first, directory.resolve("unused.key"));
        String secret = Json.parse(first.send(
                                "POST", "/v1/enrollment-tokens", Json.object().put("kind", "node"))
                        .body())
                .path("secret")
                .asText();
        MasterKeyGrants.grant(first.dataDir, secret, Instant.now());

        assertThatThrownBy(() -> fetch(join, secret)).hasMessageContaining("token_invalid");
    }

    private static byte[] fetch(ServerConfig.Join join, String secret) throws IOException {
        return ServerJoin.fetchMasterKey(join.server(), join.authority(), secret);
    }
}
