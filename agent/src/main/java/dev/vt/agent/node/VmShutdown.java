package dev.vt.agent.node;

import dev.vt.agent.disk.ScratchDisks;
import dev.vt.agent.instance.InstanceStore;
import dev.vt.agent.link.NodeIdentity;
import dev.vt.agent.network.TapNetwork;
import dev.vt.agent.secret.SecretVersions;
import dev.vt.runtime.GuestAgent;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDrivers;
import dev.vt.runtime.VmState;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.NoGuestEvents;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops all VMs of a node concurrently, in order to shut down the host, and marks their instances to boot again when
 * the agent next starts. The agent must not be running. Runs only on explicit request, because VMs normally outlive the
 * agent.
 */
public final class VmShutdown {
    private static final Logger log = LoggerFactory.getLogger(VmShutdown.class);
    private static final Duration HELLO = Duration.ofSeconds(15);
    private static final Duration GUEST_AGENT = Duration.ofSeconds(10);
    /** For a VM without a state file, such as a standby. */
    private static final Duration DEFAULT_GRACE = Duration.ofSeconds(10);

    private VmShutdown() {}

    /**
     * @param objectFiles the directories with the state files of instances and VM runs
     * @param secrets the tmpfs with the secrets files, which are deleted
     */
    public static void stopAll(
            VmDrivers drivers, List<Path> objectFiles, Path scratchDir, Path secrets, NodeIdentity identity)
            throws InterruptedException {
        List<InstanceStore> stores =
                objectFiles.stream().map(InstanceStore::new).toList();
        Map<String, Duration> graces = new HashMap<>();
        stores.forEach(store -> graces.putAll(store.stopGraces()));
        List<Thread> stops = new ArrayList<>();
        for (VmState vm : drivers.adopt()) {
            VmDriver driver = drivers.of(vm.id(), Optional.empty());
            Duration grace = graces.getOrDefault(vm.id(), DEFAULT_GRACE);
            stops.add(Thread.ofVirtual().name("stop/" + vm.id()).start(() -> stop(driver, vm, grace)));
        }
        for (Thread stop : stops) {
            stop.join();
        }
        stores.forEach(InstanceStore::markAllForBoot);
        TapNetwork network = new TapNetwork(identity.nodeId(), () -> false);
        network.retainOnly(Set.of());
        network.releaseHost(identity.overlayIpv6());
        new ScratchDisks(scratchDir, secrets.resolve(ScratchDisks.IN_MEMORY)).retainOnly(Set.of());
        SecretVersions.forget(secrets);
    }

    private static void stop(VmDriver driver, VmState vm, Duration grace) {
        try {
            if (vm.phase() == VmState.Phase.RUNNING
                    && !stopsByGuestAgent(driver, vm)
                    && !stopsOnRequest(driver, vm, grace)) {
                log.warn("vm did not stop in time, killing it vm={}", vm.id());
            }
        } catch (VmDriverException | IOException e) {
            log.warn("could not stop vm cleanly, killing it vm={}", vm.id(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            driver.destroy(vm.id());
            log.info("vm stopped vm={}", vm.id());
        }
    }

    private static boolean stopsByGuestAgent(VmDriver driver, VmState vm) throws InterruptedException {
        GuestAgent agent = driver.guestAgent(vm.id()).orElse(null);
        try {
            if (agent == null || !agent.isListening()) {
                return false;
            }
            if (agent.isFrozen(GUEST_AGENT)) {
                agent.thaw(GUEST_AGENT);
            }
            agent.shutDown(GUEST_AGENT);
        } catch (IOException e) {
            log.info("guest agent does not respond vm={}", vm.id());
            return false;
        }
        return driver.awaitExit(vm.id(), GUEST_AGENT);
    }

    /** Sends a stop request, or presses the power button of a guest without vt's init. */
    private static boolean stopsOnRequest(VmDriver driver, VmState vm, Duration grace)
            throws IOException, InterruptedException {
        Duration timeout = grace.plus(Timeouts.EXIT);
        try (GuestChannel channel = GuestChannel.open(
                driver.control(vm.id()),
                vm.id(),
                vm.bootId(),
                Long.MAX_VALUE,
                HELLO,
                new NoGuestEvents("servers_unreachable"))) {
            channel.stop(grace);
            // The channel stays open, because closing it discards a request that has not been written yet.
            return driver.awaitExit(vm.id(), timeout);
        } catch (ChannelException e) {
            log.info("guest does not respond, pressing the power button vm={}", vm.id());
            driver.pressPowerButton(vm.id());
            return driver.awaitExit(vm.id(), timeout);
        }
    }
}
