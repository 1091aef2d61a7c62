package dev.vt.agent.network;

import dev.vt.os.ErrnoException;
import dev.vt.os.NetlinkWatch;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices changes to the host's network without starting a process. Used by the repair thread. */
final class HostChanges implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HostChanges.class);

    private final List<NetlinkWatch> watches = new ArrayList<>();

    HostChanges() {
        try {
            watches.add(NetlinkWatch.routing());
            watches.add(NetlinkWatch.nftables());
        } catch (ErrnoException e) {
            log.warn("cannot watch the host's network, outside changes are found only by the periodic check", e);
        }
    }

    /** Returns whether anything was changed since the last call, also by the agent. */
    boolean take() {
        boolean changed = false;
        for (NetlinkWatch watch : watches) {
            changed |= watch.takeChanged();
        }
        return changed;
    }

    @Override
    public void close() {
        watches.forEach(NetlinkWatch::close);
    }
}
