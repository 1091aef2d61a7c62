package dev.vt.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.volume.VolumeReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusOutboxTest {
    private final StatusOutbox outbox = new StatusOutbox();
    private final List<String> acknowledged = new ArrayList<>();

    private long report(String status) {
        outbox.report(new VolumeReport("vol_1", status, "", "", 0, Instant.EPOCH), () -> acknowledged.add(status));
        return newest();
    }

    private long newest() {
        return outbox.pending().getLast().sequence();
    }

    private List<String> pending() {
        return outbox.pending().stream()
                .map(status -> status.message().getVolumeStatus().getStatus())
                .toList();
    }

    @Test
    void aStatusIsSentAgainWhenASlowServerMayHaveStoredAnOlderOneOverIt() {
        long older = report("creating");
        assertThat(outbox.repeat(older)).isTrue();
        outbox.acknowledge(older);
        outbox.acknowledge(report("available"));
        assertThat(pending()).isEmpty();

        outbox.acknowledge(older);

        assertThat(pending()).containsExactly("available");
        outbox.acknowledge(newest());
        assertThat(pending()).isEmpty();
        assertThat(acknowledged).containsExactly("creating", "available");
    }

    @Test
    void anAcknowledgementFromBeforeTheLateWriteDoesNotCount() {
        long older = report("creating");
        outbox.repeat(older);
        long newer = report("available");

        outbox.acknowledge(older);
        outbox.acknowledge(newer);

        assertThat(pending()).containsExactly("available");
        outbox.acknowledge(newest());
        assertThat(acknowledged).containsExactly("available");
    }

    @Test
    void lateAcknowledgementsOfTheSameStatusCauseNoResend() {
        long older = report("creating");
        outbox.repeat(older);
        long newer = report("available");
        outbox.repeat(newer);
        outbox.acknowledge(older);
        outbox.acknowledge(newest());

        outbox.acknowledge(newer);

        assertThat(pending()).isEmpty();
    }

    @Test
    void aStatusThatWasSentOnceCannotOverwriteANewerOne() {
        long older = report("creating");
        outbox.acknowledge(report("available"));

        outbox.acknowledge(older);

        assertThat(pending()).isEmpty();
        assertThat(outbox.repeat(older)).isFalse();
    }
}
