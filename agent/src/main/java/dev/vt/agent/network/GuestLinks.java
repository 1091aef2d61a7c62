package dev.vt.agent.network;

import dev.vt.agent.boot.BootResources;
import dev.vt.agent.network.NetworkRepairs.Part;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.overlay.filter.FilterScope;
import dev.vt.overlay.filter.TapGuard;
import dev.vt.overlay.host.HostState;
import dev.vt.runtime.VmDriver.NetworkDevice;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.NetworkNamespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Tracks which guests are connected, and restores their rules and routes. Thread-safe. Calls for different guests run in parallel, but
 * none runs during a repair, which would mistake a half-configured device for a damaged one.
 */
public final class GuestLinks implements BootResources.Network {
    private final TapGuard guard;
    private final TapNetwork taps;
    private final Map<String, WorkloadSpec.Network> connected = new ConcurrentHashMap<>();
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    private final AtomicBoolean adopted = new AtomicBoolean();

    GuestLinks(String nodeId, TapGuard guard, BooleanSupplier isolated) {
        this.guard = guard;
        this.taps = new TapNetwork(nodeId, guard, isolated);
    }

    /** Returns the links of a node without a packet filter, which connects no guest. */
    public static GuestLinks disabled(String nodeId) {
        return new GuestLinks(nodeId, new TapGuard(NetworkNamespace.OWN, FilterScope.of(nodeId)), () -> false);
    }

    @Override
    public List<VmSpec.Nic> attach(
            String instanceId, WorkloadSpec.Network network, NetworkDevice device, OptionalInt owner) {
        return create(() -> {
            connected.remove(instanceId);
            return taps.attach(instanceId, network, device, owner);
        });
    }

    @Override
    public void open(String instanceId, WorkloadSpec.Network network) {
        holding(lock.readLock(), () -> {
            taps.open(instanceId, network);
            connected.put(instanceId, network);
        });
    }

    @Override
    public void adopt(String instanceId, WorkloadSpec.Network network) {
        holding(lock.readLock(), () -> {
            if (!connected.containsKey(instanceId) && taps.adopt(instanceId, network)) {
                connected.put(instanceId, network);
                adopted.set(true);
            }
        });
    }

    @Override
    public List<VmSpec.Nic> standBy(String standbyId, OptionalInt owner) {
        return create(() -> taps.standBy(standbyId, owner));
    }

    @Override
    public List<VmSpec.Nic> takeOver(String standbyId, String instanceId, WorkloadSpec.Network network) {
        return create(() -> {
            connected.remove(instanceId);
            List<VmSpec.Nic> nics = taps.takeOver(standbyId, instanceId, network);
            connected.put(instanceId, network);
            return nics;
        });
    }

    @Override
    public void detach(String instanceId) {
        holding(lock.readLock(), () -> {
            connected.remove(instanceId);
            taps.detach(instanceId);
        });
    }

    /** See {@link TapNetwork#retainOnly}. */
    public void retainOnly(Set<String> instanceIds) {
        holding(lock.readLock(), () -> taps.retainOnly(instanceIds));
    }

    /** Returns whether a guest was adopted since the last call. */
    boolean takeAdopted() {
        return adopted.getAndSet(false);
    }

    void repair(NetworkRepairs repairs) {
        holding(lock.writeLock(), () -> {
            // No device is enabled without its rules.
            if (repairs.attempt(Part.ANTI_SPOOFING, () -> guard.repair(NetworkNamespace.OWN::hasDevice))) {
                repairs.attempt(Part.GUEST_LINKS, this::restoreLinks);
            }
        });
    }

    private List<String> restoreLinks() {
        HostState host = HostState.read(NetworkNamespace.OWN);
        List<String> restored = new ArrayList<>(host.restore(taps.hostSettings(connected, host)));
        restored.addAll(taps.reconnect(connected, host));
        List<String> unguarded = guard.unguarded(taps.enabledTaps(host));
        if (!unguarded.isEmpty()) {
            throw new CommandException(unguarded.getFirst()
                    + " has no anti-spoofing rules and its guest is unknown; stop the instance or VM whose id ends in "
                    + unguarded.getFirst().substring(2));
        }
        return restored;
    }

    private List<VmSpec.Nic> create(Supplier<List<VmSpec.Nic>> devices) {
        lock.readLock().lock();
        try {
            return devices.get();
        } finally {
            lock.readLock().unlock();
        }
    }

    private static void holding(Lock held, Runnable action) {
        held.lock();
        try {
            action.run();
        } finally {
            held.unlock();
        }
    }
}
