package dev.vt.agent.instance;

import dev.vt.agent.actor.Mailbox;
import dev.vt.agent.boot.BootJob;
import dev.vt.agent.boot.BootOutcome;
import dev.vt.agent.log.LogOrigin;
import dev.vt.agent.secret.SecretSelection;
import dev.vt.api.node.RunOnce;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.GuestEvents;
import dev.vt.runtime.channel.GuestMetrics;
import dev.vt.runtime.channel.GuestStatus;
import dev.vt.runtime.channel.LogRecord;
import dev.vt.runtime.channel.SecretsUnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Converts events from boot jobs and guest channels into messages to the instance's actor. Log lines, metrics and
 * secret requests bypass the actor so that they do not delay it. Called on the threads of jobs and channels.
 */
final class BootListener implements BootJob.Listener {
    private static final Duration FLOOD_PAUSE = Duration.ofMillis(100);

    private final NodeServices node;
    private final Mailbox<InstanceMessage> mailbox;
    private final InstanceState state;
    private volatile @Nullable GuestMetrics metrics;
    private boolean closed;

    BootListener(NodeServices node, Mailbox<InstanceMessage> mailbox, InstanceState state) {
        this.node = node;
        this.mailbox = mailbox;
        this.state = state;
    }

    /** Returns the newest metrics of any boot. */
    Optional<GuestMetrics> metrics() {
        return Optional.ofNullable(metrics);
    }

    /**
     * Waits for the log lines that are being stored, and drops later ones. The reader of a closed channel may still hold
     * some. It can no longer confirm them, so the guest sends them to the next agent.
     */
    synchronized void close() {
        closed = true;
    }

    /** Returns whether the lines were within the rate limit. */
    private synchronized boolean store(String bootId, List<LogRecord> records, boolean lossless) {
        LogOrigin origin = LogOrigin.of(state.record().workload(), node.nodeId());
        return closed || node.logs().append(origin, bootId, records, lossless);
    }

    @Override
    public void reached(BootJob job, String mark) {
        mailbox.send(
                new InstanceMessage.Marked(job, mark, node.timeline().instant().toEpochMilli()));
    }

    @Override
    public void booted(BootJob job, GuestChannel channel) {
        if (!mailbox.putUninterruptibly(new InstanceMessage.Booted(job, channel))) {
            channel.close();
        }
    }

    @Override
    public void failed(BootJob job, BootOutcome outcome) {
        mailbox.putUninterruptibly(new InstanceMessage.JobFailed(job, outcome));
    }

    @Override
    public GuestEvents events(BootJob job) {
        return new Guest(job);
    }

    private final class Guest implements GuestEvents {
        private final BootJob opener;

        Guest(BootJob opener) {
            this.opener = opener;
        }

        @Override
        public void status(GuestStatus status) {
            mailbox.send(new InstanceMessage.Guest(opener.bootId(), status));
        }

        @Override
        public void metrics(GuestMetrics newest) {
            metrics = newest;
        }

        @Override
        public long logStoredUpTo() {
            return node.logs().storedUpTo(state.record().id(), opener.bootId());
        }

        @Override
        public boolean confirmsLog() {
            return RunOnce.appliesTo(state.record().workload());
        }

        @Override
        public void log(List<LogRecord> records) {
            if (!store(opener.bootId(), records, confirmsLog())) {
                // Most of the next lines would exceed the rate too, and it is cheaper for the guest to drop them. A
                // task blocks instead.
                LockSupport.parkNanos(FLOOD_PAUSE.toNanos());
            }
        }

        @Override
        public byte[] secrets() throws SecretsUnavailableException {
            InstanceRecord known = state.record();
            WorkloadSpec.Secrets wanted = known.workload().secrets();
            if (wanted == null || wanted.versionId() == null) {
                throw new SecretsUnavailableException("format_invalid");
            }
            byte[] file = node.host().secrets().read(known.id(), wanted.versionId());
            return wanted.only() == null ? file : SecretSelection.apply(file, wanted.only());
        }

        @Override
        public void lost(ChannelException cause) {
            opener.markChannelLost();
            mailbox.send(new InstanceMessage.ChannelLost(opener));
        }
    }
}
