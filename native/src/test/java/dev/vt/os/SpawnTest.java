package dev.vt.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpawnTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private String run(List<TapDevice> taps, Duration limit, String... argv) throws IOException {
        Path output = directory.resolve("output");
        Spawn.run(List.of(argv), Map.of("ONLY", "this"), output, taps, limit);
        return Files.readString(output);
    }

    private String run(String... argv) throws IOException {
        return run(List.of(), MINUTE, argv);
    }

    @Test
    void aChildHasNothingOfThisProcess() throws IOException {
        assertThat(run("env")).isEqualTo("ONLY=this\n");
        assertThat(run("ls", "/proc/self/fd").lines()).as("3 is the listing").containsExactly("0", "1", "2", "3");
        assertThat(run("grep", "SigBlk", "/proc/self/status")).isEqualTo("SigBlk:\t0000000000000000\n");
        assertThat(run("sh", "-c", "cat; echo out; echo error >&2")).isEqualTo("out\nerror\n");
    }

    @Test
    void aChildLeadsItsSessionAndLeavesNoZombie() throws IOException {
        List<String> stat = List.of(run("cat", "/proc/self/stat").split(" "));
        assertThat(stat.get(5)).isEqualTo(stat.getFirst());
        assertThat(Path.of("/proc", stat.getFirst())).doesNotExist();
    }

    @Test
    void aChildIsKilledAtItsTimeout() throws Exception {
        run(List.of(), Duration.ofMillis(50), "sleep", "600");
        for (ProcessHandle child : ProcessHandle.current().children().toList()) {
            child.onExit().get(1, TimeUnit.MINUTES);
        }
    }

    @Test
    void aSpawnFailureNamesItsCause() {
        assertThatThrownBy(() -> run("no-such-program"))
                .isInstanceOf(ErrnoException.class)
                .hasMessageContaining("no-such-program");
        assertThatThrownBy(() -> run("echo", "cut\0off")).hasMessageContaining("null character");
    }

    /** Needs root. */
    @Tag("slow")
    @Test
    void tapsAreInheritedInTheirOrder() throws IOException {
        try (TapDevice one = TapDevice.unconnected();
                TapDevice other = TapDevice.unconnected()) {
            List<String> names = tapsOfChild(one, other);
            assertThat(names).hasSize(2).doesNotHaveDuplicates().allMatch(name -> name.startsWith("vtidle"));
            assertThat(tapsOfChild(other, one)).isEqualTo(names.reversed());
        }
    }

    private List<String> tapsOfChild(TapDevice... taps) throws IOException {
        return run(List.of(taps), MINUTE, "sed", "-n", "s/^iff:\t//p", "/proc/self/fdinfo/10", "/proc/self/fdinfo/11")
                .lines()
                .toList();
    }

    /** Needs root. */
    @Tag("slow")
    @Test
    void aTapThatIsMissingIsNotMade() {
        String name = "vtnone" + ProcessHandle.current().pid();
        assertThatThrownBy(() -> TapDevice.open(name).close()).hasMessageContaining("no such device");
        assertThat(Path.of("/sys/class/net", name)).doesNotExist();
    }
}
