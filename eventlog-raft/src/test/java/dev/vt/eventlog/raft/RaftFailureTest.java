package dev.vt.eventlog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.store.EventStore;
import dev.vt.testkit.TestDatabase;
import dev.vt.testkit.log.Shop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ratis can stop on its own, without a callback. The engine must report that. */
class RaftFailureTest {
    private interface Fault {
        void inject(RaftServer server, RaftServer.Division division) throws IOException;
    }

    @TempDir
    private Path directory;

    @Test
    void noProcessPauseIsLongEnoughToCloseTheServer() throws IOException {
        TimeDuration threshold = RaftServerConfigKeys.closeThreshold(RaftSettings.of(alone()));

        assertThat(threshold).isGreaterThan(TimeDuration.ONE_DAY.multiply(3650));
    }

    @Test
    void aClosedServerIsAFailure() throws Exception {
        assertThat(failureAfter((server, division) -> server.close())).contains("closed unexpectedly");
    }

    @Test
    void aClosedDivisionIsAFailure() throws Exception {
        assertThat(failureAfter((server, division) -> division.close())).contains("closed unexpectedly");
    }

    @Test
    void aLogThatCannotBeWrittenIsAFailure() throws Exception {
        String failure = failureAfter((server, division) ->
                division.getStateMachine().event().notifyLogFailed(new IOException("No space left on device"), null));

        assertThat(failure).isEqualTo("the Raft log cannot be written: No space left on device");
    }

    @Test
    void aVoteThatCannotBeWrittenIsAFailureAndKeepsThePreviousVote() throws Exception {
        String failure = failureAfter((server, division) -> {
            RaftStorage storage = division.getRaftStorage();
            Path file = storage.getStorageDir().getCurrentDir().toPath().resolve("raft-meta");
            String previous = Files.readString(file);
            Files.createSymbolicLink(file.resolveSibling("raft-meta.tmp"), Path.of("/dev/full"));

            assertThatIOException()
                    .isThrownBy(() -> storage.getMetadataFile().persist(RaftStorageMetadata.valueOf(9, null)));

            assertThat(file).hasContent(previous).content().contains("term=1", "votedFor=" + server.getId());
        });

        assertThat(failure).startsWith("the Raft log cannot be written: ");
    }

    @Test
    void aServerStartsAfterAPowerLossToreTheLastEntry() throws Exception {
        RaftOptions options = alone();
        try (TestDatabase database = TestDatabase.create()) {
            try (EventStore store = open(database, options, new CompletableFuture<>())) {
                assertThat(store.awaitLeadership(Duration.ofSeconds(60))).isTrue();
            }
            Path current = directory.resolve(options.group() + "/current");
            byte[] intact = Files.readAllBytes(current.resolve("log_inprogress_0"));
            byte[] torn = Arrays.copyOf(Arrays.copyOf(TornWritesTest.entry(2000), 300), 8192);
            Files.write(current.resolve("log_inprogress_0"), torn, StandardOpenOption.APPEND);

            try (EventStore store = open(database, options, new CompletableFuture<>())) {
                assertThat(store.awaitLeadership(Duration.ofSeconds(60))).isTrue();
            }

            assertThat(current.resolve("log_0-0")).hasBinaryContent(intact);
        }
    }

    private static EventStore open(TestDatabase database, RaftOptions options, CompletableFuture<RaftEventLog> made) {
        return EventStore.open(
                database.address(),
                ProjectionSet.core(Shop.PROJECTS),
                Shop.SCHEMAS,
                EventStore.Config.DEFAULT,
                RaftEventLog.factory(
                        options,
                        (leader, request) -> {
                            throw new IOException("there is no other server");
                        },
                        BatchTransport.NONE,
                        made::complete));
    }

    private String failureAfter(Fault fault) throws Exception {
        CompletableFuture<RaftEventLog> made = new CompletableFuture<>();
        String failure;
        try (TestDatabase database = TestDatabase.create();
                EventStore store = open(database, alone(), made)) {
            assertThat(store.awaitLeadership(Duration.ofSeconds(60))).isTrue();
            assertThat(made.get().failure()).isEmpty();

            RaftServer server = made.get().server();
            fault.inject(
                    server, server.getDivision(server.getGroupIds().iterator().next()));

            failure = made.get().failure().orElseThrow();
        }
        assertThat(made.get().failure()).as("after an orderly close").isEmpty();
        return failure;
    }

    private RaftOptions alone() throws IOException {
        String address;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + socket.getLocalPort();
        }
        return new RaftOptions(
                UUID.randomUUID(),
                "srv_1",
                address,
                List.of(new RaftOptions.Peer("srv_1", address)),
                directory,
                null,
                new RaftOptions.Timing(Duration.ofMillis(150), 10_000, 10_000));
    }
}
