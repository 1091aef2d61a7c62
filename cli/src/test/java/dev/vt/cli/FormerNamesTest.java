package dev.vt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the former names of commands keep working and are not advertised. */
class FormerNamesTest {
    /** @param parent the words before the former name */
    record Former(List<String> parent, String name, CommandSet siblings) {
        @Override
        public String toString() {
            return String.join(" ", with(parent, name));
        }
    }

    @TempDir
    Path home;

    static Stream<Former> formerNames() {
        return formerNames(List.of(), CommandRegistry.of(CommandProvider.all()).topLevel());
    }

    private static Stream<Former> formerNames(List<String> parent, CommandSet set) {
        return Stream.concat(
                set.formerNames().stream().map(name -> new Former(parent, name, set)),
                set.definitions().stream()
                        .flatMap(command -> formerNames(with(parent, command.name()), command.loadSubcommands())));
    }

    private static List<String> with(List<String> words, String last) {
        return Stream.concat(words.stream(), Stream.of(last)).toList();
    }

    private Invocation vt(List<String> words) {
        return Invocation.run("http://127.0.0.1:1", home, "", words);
    }

    @ParameterizedTest
    @MethodSource("formerNames")
    void everyFormerNameReachesACommandAndShadowsNone(Former former) {
        List<String> typed = with(former.parent(), former.name());
        List<String> current = CommandTree.withCurrentNames(typed);

        assertThat(former.siblings().find(former.name())).isEmpty();
        assertThat(current).isNotEqualTo(typed);
        assertThat(vt(with(typed, "--help")).out()).contains("Usage: vt " + String.join(" ", current) + " ");
    }

    @ParameterizedTest
    @CsvSource({
        "jobs list, sites jobs list",
        "jobs get job_1, sites jobs describe job_1",
        "site-hosts get web1, sites hosts describe web1",
        "site-hosts delete web1, sites hosts remove web1",
        "site get shop, site describe shop",
        "sites settings get, sites settings show",
        "sites update shop --all, sites updates apply shop --all",
        "sites updates shop, sites updates list shop",
        "sites updates --json shop, sites updates list --json shop",
        "config get --set, config show --set",
        "policy list, placement policies list",
        "rebalance plan, placement rebalance plan",
        "token delete tok_1, nodes tokens revoke tok_1",
        "pools list, nodes pools list",
        "kernel list, cluster kernel list",
        "orphans list, cluster orphans list",
        "ipam leaks, cluster ipam leaks",
        "overlay matrix, cluster overlay matrix",
        "disk grow data, vms disks resize data",
        "networks list, vms networks list",
        "templates list, vms templates list",
        "operations list, vms operations list",
        "vm snapshot db, vm snapshots create db",
        "vms snapshots db, vms snapshots list db",
        "vms delete-snapshot db snap_1, vms snapshots delete db snap_1",
        "vms revert db snap_1, vms snapshots revert db snap_1",
        "snapshots list, volumes snapshots list",
        "moves list, volumes moves list",
        "endpoints list, routes endpoints list",
        "hostname-reservations list, routes reservations list",
        "egress show, envs egress show",
        "ipv4 status, envs ipv4 status",
        "network-policy list, envs network-policies list",
        "members list, orgs members list",
        "quotas show, orgs quotas show",
        "usage show, orgs usage show",
        "sp list, orgs service-principals list",
        "exec-sessions list, instances sessions list",
        "starters show web, manifest starters describe web",
        "settings list, context settings list",
        // Arguments that look like former names are not rewritten.
        "vms describe snapshot, vms describe snapshot",
        "vms snapshots create revert, vms snapshots create revert",
        "run -- jobs get, run -- jobs get"
    })
    void onlyTheCommandIsRewritten(String typed, String current) {
        assertThat(CommandTree.withCurrentNames(List.of(typed.split(" ")))).containsExactly(current.split(" "));
    }

    @Test
    void aFormerNameSendsTheSameRequestsAndPrintsTheSameOutput() throws IOException {
        try (StubApi former = new StubApi();
                StubApi current = new StubApi()) {
            Invocation before = Invocation.run(former.url(), home, "", List.of("--json", "jobs", "list"));
            Invocation now = Invocation.run(current.url(), home, "", List.of("sites", "jobs", "list", "--json"));

            assertThat(before).isEqualTo(now);
            assertThat(former.calls()).isEqualTo(current.calls()).anyMatch(call -> call.contains("/jobs"));
        }
    }

    @Test
    void completionOffersCurrentNamesButContinuesAfterFormerOnes() {
        assertThat(vt(List.of("__complete", "")).out().lines())
                .contains("sites")
                .doesNotContain("jobs", "tokens");
        assertThat(vt(List.of("__complete", "--org", "acme", "jobs", "")).out().lines())
                .containsExactly("cancel", "describe", "list", "logs");
    }
}
