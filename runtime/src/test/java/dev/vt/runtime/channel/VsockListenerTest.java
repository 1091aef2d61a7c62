package dev.vt.runtime.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.UnixChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real init connecting to the host, as it does over vsock, and the socket that accepts it. */
final class VsockListenerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @TempDir
    Path directory;

    private Path socket() {
        return directory.resolve("ctl_5161");
    }

    @Test
    void initRetriesUntilConnectedAndReconnectsAfterALoss() throws Exception {
        try (InitProcess init = InitProcess.startCalling(socket())) {
            assertThat(init.awaitExit(Duration.ofMillis(50)))
                    .as("nobody listens yet")
                    .isFalse();
            try (VsockListener guest = VsockListener.listen(socket())) {
                greet(guest).close();
                greet(guest).close();
            }
            // A new agent, after the first has crashed.
            try (VsockListener guest = VsockListener.listen(socket())) {
                greet(guest).close();
                RecordingEvents events = new RecordingEvents();
                try (GuestChannel last = GuestChannel.open(
                        guest.transport(), InitProcess.INSTANCE, InitProcess.BOOT, 1, TIMEOUT, events)) {
                    last.configure(Configs.shell("exit 3"), TIMEOUT);
                    assertThat(events.await(GuestStatus.Exited.class).code()).isEqualTo(3);
                }
            }
        }
    }

    @Test
    void aStreamWaitsForTheCallAndItsEndEndsTheWait() throws Exception {
        try (VsockListener guest = VsockListener.listen(socket())) {
            ByteChannelPair stream = guest.transport();
            Thread.ofVirtual().start(() -> {
                try {
                    stream.close();
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            assertThatThrownBy(() -> stream.input().read()).isInstanceOf(IOException.class);
        }
    }

    @Test
    void onlyTheNewestCallCounts() throws Exception {
        try (VsockListener guest = VsockListener.listen(socket())) {
            try (UnixChannel first = UnixChannel.connect(socket());
                    UnixChannel second = UnixChannel.connect(socket())) {
                assertThat(first.input().read()).as("hung up").isEqualTo(-1);
                ByteChannelPair stream = guest.transport();
                stream.output().write(7);
                assertThat(second.input().read()).isEqualTo(7);
                guest.transport();
                assertThat(second.input().read()).as("one stream at a time").isEqualTo(-1);
            }
        }
    }

    @Test
    void aCallThatHasEndedIsNotGivenOut() throws Exception {
        try (VsockListener guest = VsockListener.listen(socket());
                UnixChannel first = UnixChannel.connect(socket())) {
            try (UnixChannel ended = UnixChannel.connect(socket())) {
                assertThat(first.input().read()).as("the next call was taken").isEqualTo(-1);
                ended.output().write(1);
            }
            ByteChannelPair stream = guest.transport();
            try (UnixChannel last = UnixChannel.connect(socket())) {
                stream.output().write(9);
                assertThat(last.input().read()).isEqualTo(9);
            }
        }
    }

    private static GuestChannel greet(VsockListener guest) throws InterruptedException {
        return GuestChannel.open(
                guest.transport(), InitProcess.INSTANCE, InitProcess.BOOT, 1, TIMEOUT, new RecordingEvents());
    }
}
