package dev.vt.agent.instance;

import dev.vt.agent.actor.Mailbox;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the record of one instance, persists it and reports status changes to the servers. Changed by the instance's
 * thread; any thread may read.
 */
final class InstanceState {
    private static final Logger log = LoggerFactory.getLogger(InstanceState.class);

    private final NodeServices node;
    private final Mailbox<InstanceMessage> mailbox;
    private volatile InstanceRecord record;

    InstanceState(NodeServices node, Mailbox<InstanceMessage> mailbox, InstanceRecord initial) {
        this.node = node;
        this.mailbox = mailbox;
        this.record = initial;
    }

    InstanceRecord record() {
        return record;
    }

    /** Persists the record, and reports the status if it changed. */
    void save(InstanceRecord next) {
        ReportedStatus status = ReportedStatus.of(next);
        ReportedStatus before = next.reported();
        boolean changed = before == null
                || !before.status().equals(status.status())
                || !before.reason().equals(status.reason());
        InstanceRecord saved = changed ? next.withReported(status) : next;
        node.store().save(saved);
        if (changed) {
            log.info(
                    "instance status instance={} phase={} status={} reason={} detail={}",
                    saved.id(),
                    saved.phase(),
                    status.status(),
                    status.reason(),
                    status.detail());
            report(saved, status);
        }
        record = saved;
    }

    /** Updates the record in memory only. The next {@link #save} persists it. */
    void note(InstanceRecord next) {
        record = next;
    }

    /** Resends an unacknowledged status left by the previous agent process. */
    void reportAgain() {
        ReportedStatus status = record.reported();
        if (status != null && !record.acknowledged()) {
            report(record, status);
        }
    }

    void acknowledged(ReportedStatus status) {
        if (status.equals(record.reported())) {
            save(record.withAcknowledged());
        }
    }

    private void report(InstanceRecord of, ReportedStatus status) {
        BootRecord boot = of.boot();
        InstanceReport report =
                new InstanceReport(of.id(), status, node.timeline().wallTime(), boot == null ? Map.of() : boot.marks());
        node.outbox().report(report, () -> mailbox.send(new InstanceMessage.Acknowledged(status)));
    }
}
