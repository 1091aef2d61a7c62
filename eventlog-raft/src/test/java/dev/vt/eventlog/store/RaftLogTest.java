package dev.vt.eventlog.store;

import dev.vt.testkit.log.EventLogContract;

/** Runs the log's contract with three voters. */
class RaftLogTest extends EventLogContract {
    RaftLogTest() {
        super(RaftCluster::new);
    }
}
