package dev.vt.control.server.browsercli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SandboxFailureTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            bwrap: Unknown option --disable-userns                                          | 0.8 or later
            bwrap: Can't open source /usr/lib: Function not implemented                     | RestrictSUIDSGID
            bwrap: Can't mkdir parents for /home/vt: Bad file descriptor                    | RestrictSUIDSGID
            bwrap: No permissions to create new namespace                                   | user namespaces
            bwrap: setting up uid map: Permission denied                                    | user namespaces
            bwrap: cannot open /proc/sys/user/max_user_namespaces: Read-only file system    | ProtectKernelTunables
            the sandbox needs /opt/vt, which contains the server's data directory           | journalctl
            """)
    void theMessageHasTheCauseAndItsOwnFix(String cause, String fix) {
        assertThat(SandboxFailure.explain(cause)).contains(cause, fix).doesNotContain("apt-get");
    }

    @Test
    void aMissingProgramIsNamedWithItsPackage(@TempDir Path programs) throws IOException {
        assertMissing(programs, "apt-get install util-linux");
        install(programs, "setpriv");
        assertMissing(programs, "apt-get install bubblewrap");
    }

    @Test
    void bubblewrapStartsWithoutTheServersCapabilities(@TempDir Path programs) throws IOException {
        String setpriv = install(programs, "setpriv");
        String bwrap = install(programs, "bwrap");

        assertThat(command(programs).build(programs.resolve("api.sock")))
                .startsWith(setpriv, "--inh-caps=-all", "--ambient-caps=-all", bwrap);
    }

    private static void assertMissing(Path programs, String fix) {
        assertThatIOException()
                .isThrownBy(() -> command(programs).build(programs.resolve("api.sock")))
                .satisfies(e -> assertThat(SandboxFailure.explain(String.valueOf(e.getMessage())))
                        .contains(fix));
    }

    private static String install(Path programs, String name) throws IOException {
        Path program = Files.createFile(programs.resolve(name));
        assertThat(program.toFile().setExecutable(true)).isTrue();
        return program.toString();
    }

    private static SandboxCommand command(Path programs) {
        return new SandboxCommand(
                Path.of(System.getProperty("java.home")),
                List.of(programs.resolve("lib/vt.jar")),
                programs,
                programs.toString());
    }
}
