package dev.vt.runtime.sim;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.runtime.BaseSnapshot;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import dev.vt.runtime.VmState.Phase;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One VM of a simulated host. */
final class SimVm {
    private VmSpec spec;
    private final SimGuest guest;
    private final CountDownLatch exited = new CountDownLatch(1);
    private Phase phase = Phase.CREATED;
    private @Nullable Connection connection;
    private @Nullable Connection serial;
    private boolean poweredOff;

    SimVm(VmSpec spec, GuestScript script, SimTime time) {
        this.spec = spec;
        this.guest = new SimGuest(spec.id(), spec.bootId(), script, time, this::powerOff);
    }

    /** Creates a paused VM whose guest sends HELLO with its template's identity when resumed. */
    static SimVm restored(VmSpec spec, BaseSnapshot snapshot, GuestScript script, SimTime time) {
        SimVm vm = new SimVm(spec, script, time);
        vm.phase = Phase.PAUSED;
        vm.guest.restoreFrom(snapshot);
        return vm;
    }

    /** Creates a paused VM from the state returned by {@link SimGuest#save}. */
    static SimVm loaded(VmSpec spec, JsonNode memory, GuestScript script, SimTime time) throws IOException {
        SimVm vm = new SimVm(spec, script, time);
        vm.phase = Phase.PAUSED;
        vm.guest.load(memory);
        return vm;
    }

    synchronized VmSpec spec() {
        return spec;
    }

    synchronized void resize(int vcpus, long memoryBytes) {
        spec = new VmSpec(
                spec.id(),
                spec.bootId(),
                spec.boot(),
                vcpus,
                memoryBytes,
                spec.cpuWeight(),
                spec.disks(),
                spec.nics(),
                spec.labels(),
                spec.nested());
    }

    /** Gives a standby VM its new spec. The guest receives its identity separately. */
    synchronized void become(VmSpec other) {
        spec = other;
    }

    synchronized void replaceDisks(List<VmSpec.Disk> disks) {
        spec = spec.withDisks(disks);
    }

    SimGuest guest() {
        return guest;
    }

    synchronized VmState state() {
        return new VmState(spec.id(), phase, spec.bootId(), spec.labels());
    }

    synchronized Phase phase() {
        return phase;
    }

    synchronized void start() {
        if (phase == Phase.CREATED) {
            phase = Phase.RUNNING;
            guest.powerOn();
        }
    }

    synchronized void pause(boolean on) {
        if (phase != Phase.STOPPED) {
            phase = on ? Phase.PAUSED : Phase.RUNNING;
            guest.pause(on);
        }
    }

    /** Stops the VM as if its guest had powered off. */
    void powerOff() {
        synchronized (this) {
            poweredOff |= phase != Phase.STOPPED;
        }
        stop();
    }

    synchronized boolean poweredOff() {
        return poweredOff;
    }

    /** Opens a silent serial port, which closes when the VM stops or the port is opened again. */
    synchronized ByteChannelPair serial() {
        Connection before = serial;
        if (before != null) {
            before.end();
        }
        Connection fresh = new Connection();
        serial = fresh;
        if (phase == Phase.STOPPED) {
            fresh.end();
        }
        return fresh;
    }

    void stop() {
        Connection open;
        synchronized (this) {
            phase = Phase.STOPPED;
            open = connection;
            connection = null;
            if (serial != null) {
                serial.end();
            }
        }
        exited.countDown();
        if (open != null) {
            open.end();
        }
    }

    boolean awaitExit(Duration timeout) throws InterruptedException {
        return exited.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Opens the control connection and closes the previous one, as a virtio port does. */
    ByteChannelPair connect() {
        Connection fresh = new Connection();
        Connection before;
        synchronized (this) {
            before = connection;
            connection = fresh;
            if (phase == Phase.STOPPED) {
                fresh.end();
            }
        }
        if (before != null) {
            before.end();
        }
        Thread.ofVirtual()
                .name("sim-guest/" + spec().id())
                .start(() -> guest.serve(fresh.toGuest.input(), fresh.toHost.output()));
        return fresh;
    }

    private static final class Connection implements ByteChannelPair {
        private final Pipe toGuest = new Pipe();
        private final Pipe toHost = new Pipe();
        private final InputStream input = toHost.input();
        private final OutputStream output = toGuest.output();

        @Override
        public InputStream input() {
            return input;
        }

        @Override
        public OutputStream output() {
            return output;
        }

        @Override
        public void close() {
            end();
        }

        void end() {
            toGuest.close();
            toHost.close();
        }
    }
}
