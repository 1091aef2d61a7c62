package dev.vt.distribution.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.cli.node.JoinCommand;
import dev.vt.distribution.command.RoleCommandLine;
import dev.vt.kernel.MachineName;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The parts of {@code vt setup} that need no machine; {@code e2e/install.sh} tests the rest. */
class SetupTest {
    private static List<String> problems(String line) {
        return RoleCommandLine.parse(new SetupRole(), List.of(line.split(" "))).problems();
    }

    @Test
    void oneWordCarriesTheTokensOfAMachine() {
        MachineTokens tokens = new MachineTokens("vt_enr_s", "vt_enr_n", "vt_enr_e");

        assertThat(MachineTokens.parse(JoinCommand.quoted(tokens.word()))).contains(tokens);
        assertThat(MachineTokens.parse("vt_enr_s")).isEmpty();
        assertThat(tokens.toString()).doesNotContain("vt_enr");
    }

    @Test
    void thePrintedJoinCommandIsAccepted() {
        String command = JoinCommand.of("vt_enr_x", "edge", "192.0.2.1:8441", "sha256:" + "ab".repeat(32));
        assertThat(command).startsWith("echo vt_enr_x | sudo vt setup ");
        assertThat(problems(command.replaceFirst(".* setup ", ""))).isEmpty();
        assertThat(problems(command.replaceFirst(".* setup ", "--wildcard ")))
                .singleElement()
                .asString()
                .contains("not to --join");
    }

    @Test
    void thePrintedCommandOfAServerIsAccepted() {
        String command = JoinCommand.of("vt_enr_x", "server", "192.0.2.1:8441", "sha256:" + "ab".repeat(32));
        String flags = command.replaceFirst(".* setup ", "");
        assertThat(flags).endsWith(" --token-file - --server").doesNotContain("vt_enr_x");
        assertThat(problems(flags)).isEmpty();
        assertThat(problems(flags + " --containers")).isEmpty();
        assertThat(problems(flags + " --edge")).singleElement().asString().contains("not to --server");
    }

    @Test
    void addServersTakesACountAndNoOtherSetting() {
        assertThat(problems("--add-servers 2 --json")).isEmpty();
        assertThat(problems("--add-servers 0")).containsExactly("--add-servers must be 1 to 6");
        assertThat(problems("--add-servers two")).containsExactly("--add-servers: expected a number");
        assertThat(problems("--add-servers 2 --domain lab.internal")).hasSize(1);
    }

    @Test
    void raftModeKeepsTheAddressesOfAnExistingServer() {
        RoleSettings direct = new RoleSettings("listen = '[::]:9440'\nadvertise = 'fd00::1'\nmode = 'direct'\n");
        RoleSettings raft = ServerSettings.withRaft(ServerSettings.withAddress(direct, "192.0.2.9"));
        assertThat(ServerSettings.url(raft)).isEqualTo("https://[fd00::1]:9440");
        assertThat(raft.text())
                .endsWith("mode = \"raft\"\nraft_listen = \"[::]:8442\"\n")
                .doesNotContain("direct");
    }

    @Test
    void theJoinCommandQuotesWhatAServerSent() {
        assertThat(JoinCommand.of("a'; b", "node", "[fd00::1]:8441", "sha256:00"))
                .startsWith("echo 'a'\\''; b' | sudo vt setup --join '[fd00::1]:8441' ");
    }

    @Test
    void aPublicDomainNeedsAContactOrACertificate() {
        assertThat(problems("--domain vt.example.com"))
                .singleElement()
                .asString()
                .contains("requires --email");
        assertThat(problems("--domain vt.example.com --email ops@example.com")).isEmpty();
        assertThat(problems("--domain lab.internal")).isEmpty();
        assertThat(problems("--domain vt.example.com --tls-cert /missing --tls-key /missing"))
                .singleElement()
                .asString()
                .contains("cannot read /missing");
        assertThat(problems("--domain https://vt.example.com"))
                .singleElement()
                .asString()
                .contains("must be a DNS name");
    }

    @Test
    void flagsOfTheOtherModeAreRefused() {
        assertThat(problems("--join a:1 --domain vt.example.com")).hasSize(3);
        assertThat(problems("--edge")).hasSize(1);
        assertThat(problems("--containers --allow-emulation")).hasSize(1);
        assertThat(problems("--skip-port 80")).hasSize(1);
        assertThat(problems("--skip-port 443")).hasSize(2);
    }

    @Test
    void hostNamesBecomeNodeNames() {
        assertThat(MachineName.of("Web_1.example.com\n")).isEqualTo("web-1");
        assertThat(MachineName.of("10-0-0-1")).isEqualTo("node-10-0-0-1");
        assertThat(MachineName.of("a".repeat(31) + "-b")).isEqualTo("a".repeat(31));
    }

    @Test
    void settingsKeepTheOperatorsEdits() {
        RoleSettings edited = new RoleSettings("# mine\nacme = true\nacme_challenge_dir = '/x' # why\nlisten = ':1'");
        assertThat(edited.with("acme", true).withDefault("listen", ":2")).isEqualTo(edited);
        assertThat(edited.without("acme")
                        .with("listen", "a\"b")
                        .with("server", List.of("c:1"))
                        .text())
                .isEqualTo("# mine\nacme_challenge_dir = '/x' # why\nlisten = \"a\\\"b\"\nserver = [\"c:1\"]\n");
    }
}
