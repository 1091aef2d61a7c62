package dev.vt.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.cli.shell.Interrupts;
import dev.vt.cli.shell.Shell;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code vt secrets} sends for the input it is given. */
class SecretInputTest {
    private static final String SECRETS = "/v1/orgs/" + Fixtures.ORG + "/envs/" + Fixtures.ENV + "/secrets";
    private static final Shell.Terminals TERMINAL = new Shell.Terminals(true, true, true, 100);

    @TempDir
    Path home;

    private StubApi api;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @BeforeEach
    void start() throws IOException {
        String changed = Fixtures.mutation(
                "secrets.set", "applied", Fixtures.secrets(2), new String[] {}, "env=" + Fixtures.ENV);
        api = new StubApi().on("GET " + SECRETS, Fixtures.secrets(2));
        List.of("PUT " + SECRETS, "PATCH " + SECRETS, "POST " + SECRETS + "/rotate")
                .forEach(call -> api.on(call, changed));
        Files.writeString(home.resolve(".env"), "TOKEN=x\n");
    }

    @AfterEach
    void stop() {
        api.close();
    }

    /** @param stdin one byte per character */
    private int run(Shell.Terminals terminals, String stdin, String command) {
        PrintStream both = new PrintStream(output, true, UTF_8);
        Map<String, String> env = Map.of(
                "VT_ORG",
                "acme",
                "VT_APP",
                "shop",
                "VT_ENV",
                "prod",
                "VT_SERVER",
                api.url(),
                "VT_TOKEN",
                "vt_pat_x",
                "HOME",
                home.toString());
        Shell shell = new Shell(
                both,
                both,
                new ByteArrayInputStream(stdin.getBytes(ISO_8859_1)),
                env,
                home,
                Clock.systemUTC(),
                () -> "key-1",
                terminals,
                new Interrupts(),
                (role, args) -> 0);
        return Cli.run(shell, command.split(" "));
    }

    private void assertSends(String command, String stdin, String value) {
        assertThat(run(Shell.Terminals.NONE, stdin, command)).isZero();
        assertThat(api.calls().getLast())
                .contains('"' + Base64.getEncoder().encodeToString(value.getBytes(ISO_8859_1)) + '"');
    }

    @Test
    void theNewlineOfASingleLineIsDropped() {
        assertSends("secrets set A=-", "value\n", "value");
        assertSends("secrets set A=-", "value \r\n", "value ");
        assertSends("secrets rotate A --stdin", "value\n", "value");
    }

    @Test
    void severalLinesBinaryDataAndRawInputAreKept() {
        assertSends("secrets set A=-", "one\ntwo\n", "one\ntwo\n");
        assertSends("secrets set A=-", "\u00ff\u00fe\n", "\u00ff\u00fe\n");
        assertSends("secrets set A=- --raw", "value\n", "value\n");
        assertSends("secrets rotate A --stdin --raw", "value\n", "value\n");
    }

    @Test
    void aFileIsSentUnchangedWithANoteAboutItsNewline() {
        assertSends("secrets set A=@.env", "", "TOKEN=x\n");
        assertThat(output.toString(UTF_8)).contains("warning: the value of A ends with the file's newline");
    }

    @Test
    void anOversizedValueIsRefusedBeforeItIsSent() {
        assertThat(run(Shell.Terminals.NONE, "x".repeat(65_537), "secrets set A=-"))
                .isEqualTo(2);
        assertThat(output.toString(UTF_8)).contains("standard input is larger than 64 KiB");
        assertThat(api.calls()).noneMatch(call -> call.startsWith("PATCH"));
    }

    @Test
    void anEmptyFileRemovesNothingWithoutYes() {
        assertThat(run(Shell.Terminals.NONE, "", "secrets import -")).isEqualTo(2);
        assertThat(api.calls()).noneMatch(call -> call.startsWith("PUT"));
        assertThat(run(Shell.Terminals.NONE, "", "secrets import - --yes")).isZero();
    }

    @Test
    void importPromptsBeforeRemovingKeys() {
        assertThat(run(TERMINAL, "no\n", "secrets import .env")).isEqualTo(2);
        assertThat(output.toString(UTF_8)).contains("The file does not have DATABASE_URL.");
        assertThat(api.calls()).noneMatch(call -> call.startsWith("PUT"));

        assertThat(run(TERMINAL, "yes\n", "secrets import .env")).isZero();
        assertThat(api.calls().getLast()).startsWith("PUT").containsIgnoringWhitespaces("\"if_version\":2");
    }
}
