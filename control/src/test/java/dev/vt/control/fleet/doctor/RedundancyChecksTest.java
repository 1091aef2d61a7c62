package dev.vt.control.fleet.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RedundancyChecksTest {
    private static final InetAddress A = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress A6 = InetAddress.ofLiteral("2001:db8::1");
    private static final InetAddress B = InetAddress.ofLiteral("192.0.2.2");
    private static final List<String> THREE = List.of("a", "b", "c");

    private static List<String> warnings(
            List<String> machines, int quorum, List<SingleNodeWorkload> workloads, InetAddress... dns) {
        return RedundancyChecks.of(new RedundancyChecks.Facts(
                        machines,
                        quorum,
                        machines,
                        machines.stream().collect(Collectors.toMap(name -> "node_" + name, name -> name)),
                        workloads,
                        Map.of(A, "a", A6, "a", B, "b"),
                        Map.of("vt.example.com", List.of(dns))))
                .stream()
                .filter(check -> check.verdict() == Check.Verdict.WARN)
                .map(Check::text)
                .toList();
    }

    @Test
    void oneMachineIsNamedForEachRole() {
        assertThat(warnings(List.of("a"), 1, List.of()))
                .containsExactly(
                        "the API and the console stop if server a fails",
                        "all routes stop if edge a fails",
                        "all instances stop if node a fails");
    }

    @Test
    void aBareQuorumNeedsEachServer() {
        assertThat(warnings(List.of("a", "b"), 2, List.of()))
                .containsExactly("the API and the console stop if server a or b fails");
    }

    @Test
    void aNameNeedsSeveralMachinesOrAFloatingAddress() {
        assertThat(warnings(THREE, 2, List.of(), A, A6)).containsExactly("vt.example.com resolves only to machine a");
        assertThat(warnings(THREE, 2, List.of(), A, B)).isEmpty();
        assertThat(warnings(THREE, 2, List.of(), InetAddress.ofLiteral("192.0.2.100")))
                .isEmpty();
    }

    @Test
    void theListOfProcessesIsBounded() {
        assertThat(warnings(THREE, 2, Collections.nCopies(23, new SingleNodeWorkload("process web", "node_b", ""))))
                .hasSize(21)
                .startsWith("process web runs only on node b")
                .endsWith("3 more processes or databases run on only one node");
    }
}
