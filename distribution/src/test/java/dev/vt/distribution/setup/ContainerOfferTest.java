package dev.vt.distribution.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.vt.agent.node.DriverReport;
import dev.vt.distribution.command.RoleCommandLine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The choices of a machine without KVM, and how the summary describes them. */
class ContainerOfferTest {
    private final List<String> questions = new ArrayList<>();

    private ContainerOffer answering(@Nullable String answer) {
        return new ContainerOffer(
                question -> {
                    questions.add(question);
                    return Optional.ofNullable(answer);
                },
                flag -> "sudo vt setup " + flag);
    }

    @ParameterizedTest
    @ValueSource(strings = {"y", " Yes "})
    void theQuestionStatesTheCauseAndTheRisk(String answer) throws IOException, SetupException {
        assertThat(answering(answer).make("it has no /dev/kvm")).isEqualTo(Fallback.CONTAINERS);
        assertThat(questions)
                .singleElement()
                .asString()
                .contains("no /dev/kvm", "share this machine's kernel", "[y/N]");
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"", "n", "yesterday"})
    void withoutConsentTheErrorHasACommandForEachChoice(@Nullable String answer) {
        assertThatExceptionOfType(SetupException.class)
                .isThrownBy(() -> answering(answer).make("it has no /dev/kvm"))
                .withMessageContaining("no /dev/kvm")
                .satisfies(e -> assertThat(e.fix().lines())
                        .contains("  sudo vt setup --containers", "  sudo vt setup --allow-emulation"));
    }

    @Test
    void theSuggestedCommandKeepsTheFlagsAndReadsTheSavedToken() {
        SetupRole setup = new SetupRole();
        RoleCommandLine.parse(
                setup,
                List.of("--join=[fd00::1]:8441", "--token-file", "-", "--edge", "--skip-port=80", "--skip-port=51820"));
        assertThat(setup.commandWith("--containers"))
                .isEqualTo("sudo vt setup --join '[fd00::1]:8441' --token-file /run/vt-setup.token --edge"
                        + " --skip-port 80 --skip-port 51820 --containers");
    }

    @Test
    void aChoiceReplacesTheOtherOneAndIsStableWhenRepeated() {
        RoleSettings emulated = Fallback.EMULATION.applyTo(new RoleSettings("# mine\n"));
        RoleSettings containers = Fallback.CONTAINERS.applyTo(emulated);

        assertThat(containers.text()).isEqualTo("# mine\nallow_weak_isolation = true\ndriver = [\"container\"]\n");
        assertThat(Fallback.CONTAINERS.applyTo(containers.with("run_dir", "/r")))
                .isEqualTo(containers.with("run_dir", "/r"));
        assertThat(Fallback.EMULATION.applyTo(containers)).isEqualTo(emulated);
    }

    @Test
    void aDriverListOnSeveralLinesIsReplacedWhole() {
        RoleSettings edited = new RoleSettings("driver = [\n  'qemu', # why\n]\nserver = ['[::1]:1']\n");
        assertThat(Fallback.CONTAINERS.applyTo(edited).text())
                .isEqualTo("server = ['[::1]:1']\nallow_weak_isolation = true\ndriver = [\"container\"]\n");
    }

    @Test
    void theSummaryNamesTheWeakestIsolationThatWorks() {
        DriverReport.Result kvm = new DriverReport.Result("qemu", "kvm", null);
        DriverReport.Result container = new DriverReport.Result("container", "none", null);
        DriverReport.Result broken = new DriverReport.Result("container", "none", "crun is not installed");

        assertThat(facts(kvm, broken)).contains(new NodeFacts("qemu with KVM", Isolation.KVM));
        assertThat(facts(kvm, container)).contains(new NodeFacts("qemu with KVM; container", Isolation.CONTAINER));
        assertThat(facts(new DriverReport.Result("qemu", "tcg", null)).map(NodeFacts::isolation))
                .contains(Isolation.EMULATION);
        assertThat(facts(broken)).isEmpty();
    }

    private static Optional<NodeFacts> facts(DriverReport.Result... drivers) {
        return NodeFacts.of(new DriverReport(List.of(drivers)));
    }
}
