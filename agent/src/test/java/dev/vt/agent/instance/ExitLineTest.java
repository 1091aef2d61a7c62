package dev.vt.agent.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.boot.BootOutcome;
import org.junit.jupiter.api.Test;

class ExitLineTest {
    @Test
    void onlyAnOutOfMemoryExitNamesTheCommandThatRaisesTheLimit() {
        assertThat(ExitLine.of(new BootOutcome.Exited(137, 9, true, ""), "db", 512L << 20))
                .startsWith("oom_killed (guest)")
                .contains("vt manifest set processes.db.resources.memory=1024Mi");
        assertThat(ExitLine.of(new BootOutcome.Exited(0, null, false, ""), "db", 512L << 20))
                .isEqualTo("exited (code 0)");
    }
}
