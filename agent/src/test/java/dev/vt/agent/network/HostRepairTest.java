package dev.vt.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.host.NetworkNamespace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link HostRepairScenario} in a process and a network namespace of its own, because an agent configures the namespace that it runs in. */
@Tag("slow")
class HostRepairTest {
    @Test
    void outsideChangesAreRestoredAndReported(@TempDir Path directory) throws Exception {
        NetworkNamespace host =
                new NetworkNamespace("vta-repair-" + ProcessHandle.current().pid());
        Path log = directory.resolve("log");
        NetworkNamespace.OWN.run("ip", "netns", "add", host.name());
        try {
            // A JVM disables IPv6 if no interface has an address when it starts.
            host.run("ip", "link", "set", "lo", "up");
            Process scenario = new ProcessBuilder(host.command(
                            ProcessHandle.current().info().command().orElseThrow(),
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "--enable-native-access=ALL-UNNAMED",
                            "-cp",
                            System.getProperty("java.class.path"),
                            HostRepairScenario.class.getName(),
                            host.name(),
                            directory.toString()))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            boolean passed = scenario.waitFor(5, TimeUnit.MINUTES) && scenario.exitValue() == 0;
            assertThat(passed).as("%s", Files.readString(log)).isTrue();
        } finally {
            NetworkNamespace.OWN
                    .run("ip", "netns", "pids", host.name())
                    .lines()
                    .forEach(pid -> ProcessHandle.of(Long.parseLong(pid)).ifPresent(ProcessHandle::destroyForcibly));
            NetworkNamespace.OWN.run("ip", "netns", "del", host.name());
        }
    }
}
