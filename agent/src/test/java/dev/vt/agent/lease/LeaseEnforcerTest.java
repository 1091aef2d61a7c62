package dev.vt.agent.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.agent.boot.BootException;
import dev.vt.agent.testing.Await;
import dev.vt.kernel.lease.Fencing;
import dev.vt.kernel.lease.LeaseTerms;
import dev.vt.runtime.VmDrivers;
import dev.vt.runtime.sim.SimDriver;
import dev.vt.runtime.sim.SimHost;
import dev.vt.runtime.sim.SimScript;
import dev.vt.runtime.sim.SimTime;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaseEnforcerTest {
    private static final String BOOT = "boot-1";
    private static final LeaseTerms TERMS = new LeaseTerms(
            1, 60_000, 30_000, false, List.of(new LeaseTerms.Witness("node_1", "::1")), Map.of("vm_1", Fencing.DEVICE));

    @TempDir
    Path directory;

    private LeaseEnforcer agent(String hostBootId) {
        VmDrivers drivers = VmDrivers.only(new SimDriver(new SimHost(new SimScript(), SimTime.real())));
        return new LeaseEnforcer(directory, directory.resolve("run"), drivers, hostBootId, List::of);
    }

    private LeaseEnforcer granted() throws InterruptedException {
        LeaseEnforcer lease = agent(BOOT);
        lease.onGrant(TERMS, 0, BootClock.millis());
        return lease;
    }

    @Test
    void aLeaseSurvivesAnAgentRestartButNotAReboot() throws Exception {
        granted();
        agent(BOOT).admit("vm_1");

        LeaseEnforcer rebooted = agent("boot-2");
        rebooted.admit("vm_without_ha");
        rebooted.onAnswer("node_1", BootClock.millis());
        assertThatThrownBy(() -> rebooted.admit("vm_1"))
                .isInstanceOf(BootException.class)
                .hasMessageContaining("lease_expired");

        rebooted.onGrant(TERMS, 1, BootClock.millis());
        rebooted.admit("vm_1");
    }

    @Test
    void noVmStartsWhileTheSavedTermsAreUnreadable() throws Exception {
        Files.writeString(directory.resolve("lease.json"), "{");
        LeaseEnforcer lease = agent(BOOT);

        lease.admit("inst_1");
        assertThatThrownBy(() -> lease.admit("vm_2")).isInstanceOf(BootException.class);

        lease.onGrant(TERMS, 0, BootClock.millis());
        lease.admit("vm_2");
    }

    @Test
    void termsThatCannotBeSavedAreNotConfirmedAndTheLeaseIsStillRenewed() throws Exception {
        LeaseEnforcer lease = agent(BOOT);
        lease.onGrant(TERMS, 0, BootClock.millis() - 1000);
        Files.delete(directory.resolve("lease.json"));
        Files.createDirectories(directory.resolve("lease.json/obstacle"));
        long sentAt = BootClock.millis();

        lease.onGrant(new LeaseTerms(2, 90_000, 30_000, true, TERMS.witnesses(), TERMS.vms()), 1, sentAt);

        assertThat(lease.enforce()).hasValue(1);
        assertThat(guard().deadline(1)).hasValue(sentAt + TERMS.killAfterMs());
    }

    @Test
    void serversThatWereRestoredToBeforeTheFirstLeaseReleaseTheGuard() throws Exception {
        granted().onGrant(LeaseTerms.NONE, 1, BootClock.millis());

        assertThat(guard().deadline(0)).hasValue(Long.MAX_VALUE);
    }

    private VmGuard guard() {
        return new VmGuard(directory.resolve("run/guard"), BOOT, List::of);
    }

    /** The node is its own witness, because loopback has one address. */
    @Test
    void anAnsweredEchoExtendsTheLeaseAndIsTestified() throws Exception {
        InetAddress loopback = InetAddress.ofLiteral("::1");
        int port;
        try (DatagramSocket free = new DatagramSocket(0, loopback)) {
            port = free.getLocalPort();
        }
        LeaseEcho echo = new LeaseEcho("node_1", port, granted());
        VmGuard guard = guard();
        long before = guard.deadline(1).orElseThrow();
        Thread serving = Thread.ofVirtual().start(() -> {
            try {
                echo.serve(loopback);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        try {
            Await.until("extended", () -> {
                echo.ask();
                return guard.deadline(1).orElseThrow() > before;
            });
            assertThat(echo.testify().silentMs()).containsOnlyKeys("node_1");
        } finally {
            serving.interrupt();
            serving.join();
        }
    }
}
