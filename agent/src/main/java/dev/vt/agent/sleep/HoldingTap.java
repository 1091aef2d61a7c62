package dev.vt.agent.sleep;

import dev.vt.agent.boot.TapNames;
import dev.vt.api.node.SleepStatus;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.os.NativeBuffer;
import dev.vt.os.Poller;
import dev.vt.os.TapDevice;
import dev.vt.overlay.filter.FilterScope;
import dev.vt.overlay.filter.Traffic;
import dev.vt.overlay.host.HostSetting;
import dev.vt.overlay.host.HostState;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.host.NetworkNamespace;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds connections by routing an instance's address to one tap that the agent reads on a platform thread. The tap is in the device
 * group of the guests, so only packets that the filter allows can wake an instance. It is created on first use and disappears
 * with the agent's process, as do its routes.
 */
public final class HoldingTap implements SleepNetwork {
    private static final Logger log = LoggerFactory.getLogger(HoldingTap.class);
    /** Per instance. The oldest packets are dropped, and their senders retransmit. */
    private static final int MAX_HELD = 256;
    /** The sender of an older packet has retransmitted it or given up. */
    private static final Duration MAX_AGE = Duration.ofSeconds(10);

    private static final int MAX_FRAME_BYTES = 2048;
    private static final int POLL_MILLIS = 250;

    private final String name;
    private final int group;
    private final Map<String, GuestPort> ports = new ConcurrentHashMap<>();
    /** An entry outlives its route, for the packets that are still queued in the tap. */
    private final Map<InetAddress, Gate> byAddress = new ConcurrentHashMap<>();

    private final Map<String, Gate> holding = new ConcurrentHashMap<>();
    private @Nullable Thread reader;
    private volatile boolean closed;

    public HoldingTap(String nodeId) {
        this.name = "vz" + TapNames.tapName(nodeId).substring(2);
        this.group = FilterScope.of(nodeId).group();
    }

    @Override
    public Traffic traffic(String instanceId) throws IOException {
        return ports.computeIfAbsent(instanceId, GuestPort::new).traffic();
    }

    @Override
    public void hold(WorkloadSpec instance, Consumer<SleepStatus.Cause> onConnection) throws IOException {
        if (holding.containsKey(instance.instanceId())) {
            return;
        }
        WorkloadSpec.Network network = instance.network();
        Gate gate = new Gate(network, ports.computeIfAbsent(instance.instanceId(), GuestPort::new), onConnection);
        byAddress.put(InetAddress.ofLiteral(network.address()), gate);
        start();
        ip(route(network).command());
        holding.put(instance.instanceId(), gate);
    }

    @Override
    public void release(String instanceId) {
        Gate gate;
        // A repair in progress would otherwise restore the route.
        synchronized (this) {
            gate = holding.remove(instanceId);
        }
        if (gate == null) {
            return;
        }
        gate.open();
        try {
            ip("route del " + gate.network.address() + " dev " + name);
        } catch (IOException e) {
            log.warn("traffic still passes through the agent instance={}", instanceId, e);
        }
    }

    @Override
    public void forget(String instanceId) {
        release(instanceId);
        GuestPort port = ports.remove(instanceId);
        if (port != null) {
            byAddress.values().removeIf(gate -> gate.port == port);
            port.close();
        }
    }

    /** The metric is lower than that of the route to the instance's own device. */
    private HostSetting.Route route(WorkloadSpec.Network network) {
        return new HostSetting.Route(name, network.address(), 0, "", "metric 1 mtu " + network.mtu());
    }

    @Override
    public synchronized List<String> repair() {
        if (reader == null) {
            return List.of();
        }
        List<HostSetting> settings =
                new ArrayList<>(List.of(new HostSetting.Group(name, group), new HostSetting.Up(name)));
        holding.values().forEach(gate -> settings.add(route(gate.network)));
        return HostState.read(NetworkNamespace.OWN).restore(settings);
    }

    private static void ip(String commands) throws IOException {
        try {
            HostCommand.run(List.of("ip", "-batch", "-"), commands + "\n");
        } catch (HostCommand.CommandException e) {
            throw new IOException("could not configure the tap for sleeping instances", e);
        }
    }

    private synchronized void start() throws IOException {
        if (reader != null && reader.isAlive()) {
            return;
        }
        TapDevice tap = TapDevice.temporary(name);
        try {
            ip("link set dev %1$s address %2$s group %3$d arp off addrgenmode none\nlink set dev %1$s up"
                    .formatted(name, TapNames.GATEWAY_MAC, group));
        } catch (IOException e) {
            tap.close();
            throw e;
        }
        reader = Thread.ofPlatform().daemon().name("holding-tap").start(() -> read(tap));
    }

    private void read(TapDevice tap) {
        NativeBuffer buffer = new NativeBuffer(MAX_FRAME_BYTES);
        try (tap;
                Poller poller = new Poller(1)) {
            tap.register(poller, 0);
            while (!closed) {
                if (poller.await(POLL_MILLIS) > 0) {
                    Ipv6Frame.parse(tap.read(buffer)).ifPresent(this::dispatch);
                }
            }
        } catch (IOException e) {
            log.warn("the tap for sleeping instances failed device={}", name, e);
        } finally {
            // The routes went with the device. Sleeping instances renew their holds periodically.
            holding.clear();
        }
    }

    private void dispatch(Ipv6Frame frame) {
        Gate gate = byAddress.get(frame.destination());
        if (gate != null) {
            gate.accept(frame);
        }
    }

    @Override
    public void close() {
        closed = true;
        ports.values().forEach(GuestPort::close);
    }

    private record Held(Ipv6Frame frame, long atNanos) {}

    /** The packets of one hold. */
    private static final class Gate {
        private final WorkloadSpec.Network network;
        private final GuestPort port;
        private final Consumer<SleepStatus.Cause> onConnection;
        private final ArrayDeque<Held> held = new ArrayDeque<>();
        private boolean open;

        Gate(WorkloadSpec.Network network, GuestPort port, Consumer<SleepStatus.Cause> onConnection) {
            this.network = network;
            this.port = port;
            this.onConnection = onConnection;
        }

        synchronized void accept(Ipv6Frame frame) {
            Optional<SleepStatus.Cause> cause = open ? Optional.empty() : frame.wakeCause(network);
            if (cause.isEmpty()) {
                port.deliver(frame);
                return;
            }
            if (held.size() == MAX_HELD) {
                held.remove();
            }
            held.add(new Held(frame, System.nanoTime()));
            onConnection.accept(cause.get());
        }

        synchronized void open() {
            open = true;
            held.removeIf(packet -> System.nanoTime() - packet.atNanos() > MAX_AGE.toNanos());
            held.forEach(packet -> port.deliver(packet.frame()));
            held.clear();
        }
    }
}
