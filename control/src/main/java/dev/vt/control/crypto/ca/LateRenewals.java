package dev.vt.control.crypto.ca;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The nodes and edges that ask to renew a certificate that expired long ago, and the operators' approvals. Both lapse,
 * and a machine that still runs then asks again. Thread-safe.
 */
public record LateRenewals(StateReader state, Instant now) {
    /** Describes an approval in a receipt. */
    public static final String APPROVED = "may renew its expired certificate";

    private static final String REQUEST = "late_renewal_request";
    private static final String APPROVAL = "late_renewal_approval";
    private static final Duration LIFE = Duration.ofDays(1);

    /** Returns the ids of the machines that have asked and are not approved. */
    public Set<String> waiting() {
        return state
                .read(handle -> handle.select("SELECT key FROM log.side_records WHERE kind = ?", REQUEST)
                        .mapTo(String.class)
                        .list())
                .stream()
                .filter(this::isWaiting)
                .collect(Collectors.toSet());
    }

    private boolean isWaiting(String memberId) {
        return exists(REQUEST, memberId) && !isApproved(memberId);
    }

    public boolean isApproved(String memberId) {
        return exists(APPROVAL, memberId);
    }

    public void request(Draft draft, String memberId) {
        if (!isWaiting(memberId)) {
            put(draft, REQUEST, memberId);
        }
    }

    /** Returns false, and approves nothing, unless the machine is waiting. */
    public boolean approve(Draft draft, String memberId) {
        boolean waiting = isWaiting(memberId);
        if (waiting) {
            put(draft, APPROVAL, memberId);
        }
        return waiting;
    }

    public static void clear(Draft draft, String memberId) {
        draft.side(new SideOperation.Delete(REQUEST, memberId));
        draft.side(new SideOperation.Delete(APPROVAL, memberId));
    }

    /** An idle log does not remove expired records. */
    private boolean exists(String kind, String memberId) {
        return state.side(kind, memberId)
                .map(SideRecord::expiresAt)
                .filter(now::isBefore)
                .isPresent();
    }

    private void put(Draft draft, String kind, String memberId) {
        draft.side(new SideOperation.Put(kind, memberId, new byte[0], now.plus(LIFE)));
    }
}
