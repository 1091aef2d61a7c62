package dev.vt.agent;

import org.junit.jupiter.api.Tag;

/** Runs the shared tests with the container driver. Also needs crun or runc. */
@Tag("slow")
class AgentOnContainersTest extends AgentOnVms {
    @Override
    String driver() {
        return "container";
    }

    @Override
    String directoryOfVms() {
        return "container";
    }
}
