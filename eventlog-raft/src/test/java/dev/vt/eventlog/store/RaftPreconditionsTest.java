package dev.vt.eventlog.store;

import dev.vt.testkit.log.PreconditionsContract;
import org.junit.jupiter.api.Tag;

/** Runs the precondition contract with three voters. The fixture compares their states. */
@Tag("slow")
class RaftPreconditionsTest extends PreconditionsContract {
    RaftPreconditionsTest() {
        super(RaftCluster::new);
    }
}
