package dev.vt.runtime.qemu;

import dev.vt.kernel.Json;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.Migration;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.host.HostException;
import dev.vt.runtime.qemu.VmProcesses.Machine;
import java.io.IOException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves, restores and migrates VMs with QEMU's migration stream. Thread-safe, with one call per VM at a time. */
final class MigrationStreams {
    private static final Logger log = LoggerFactory.getLogger(MigrationStreams.class);
    private static final String SAVE_SOCKET = "save";
    /** A template gets only the CPU time that workloads leave, and it is created while they start. */
    private static final int TEMPLATE_TIMEOUT_FACTOR = 5;

    private final Machines machines;

    MigrationStreams(Machines machines) {
        this.machines = machines;
    }

    /** Consumes the whole migration stream of a paused VM. */
    interface Sink<T> {
        T take(ReadableByteChannel stream) throws IOException;
    }

    /**
     * Saves a paused VM. QEMU sends its state to a socket that this process reads, so it needs no write access to
     * files.
     */
    <T> T save(String vmId, Sink<T> sink) throws IOException, InterruptedException {
        QemuVm vm = machines.require(vmId);
        Duration timeout = Timeouts.memoryCopy(vm.spec().memoryBytes())
                .multipliedBy(vmId.startsWith(QemuTemplates.ID_PREFIX) ? TEMPLATE_TIMEOUT_FACTOR : 1);
        try (ServerSocketChannel socket = StateFiles.listen(
                machines.run(vmId).resolve(SAVE_SOCKET), vm.saved().uid())) {
            FutureTask<T> received = new FutureTask<>(() -> {
                try (SocketChannel stream = socket.accept()) {
                    return sink.take(stream);
                }
            });
            // QEMU writes faster than the sink reads, so a virtual thread would never release its carrier.
            Thread.ofPlatform().daemon().name("save " + vmId).start(received);
            vm.save(SAVE_SOCKET, timeout);
            return received.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException("the VM's state could not be stored", e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("timed out reading the VM's state", e);
        }
    }

    /** absent → paused. On failure, only the VM's uid reservation remains. */
    void restore(VmSpec spec, Accelerator accelerator, Machine machine) {
        try {
            QemuVm vm = machines.launch(spec, accelerator, machine);
            vm.awaitRestored(Timeouts.memoryCopy(spec.memoryBytes()));
            if (machine.argv().contains(QemuCommand.STATE_URI)) {
                // An open descriptor would retain the disk space of a deleted snapshot.
                vm.execute("remove-fd", Json.object().put("fdset-id", QemuCommand.STATE_SET));
            }
        } catch (IOException | HostException e) {
            String output = machines.output(spec.id());
            log.warn("vm could not be restored vm={} output={}", spec.id(), output, e);
            machines.removeMachine(spec.id());
            throw new VmDriverException(Kind.TRANSIENT, "snapshot", "QEMU could not restore the VM: " + output, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            machines.removeMachine(spec.id());
            throw new VmDriverException(Kind.TRANSIENT, "api", "interrupted while restoring", e);
        }
    }

    /** Like {@link #restore(VmSpec, Accelerator, Machine)}, for a guest that may have run on another machine. */
    void restore(VmSpec spec, TemplateShape shape, GuestMachine guest, Machine machine) {
        Optional<String> obstacle = guest.obstacleIn(shape);
        if (obstacle.isEmpty()) {
            restore(spec, shape.accelerator(), machine);
            try {
                obstacle = guest.obstacleOn(shape.cpuQuery().of(machines.require(spec.id())));
            } catch (IOException e) {
                machines.removeMachine(spec.id());
                throw new VmDriverException(Kind.TRANSIENT, "api", "QEMU did not report its CPU", e);
            }
        }
        if (obstacle.isPresent()) {
            machines.removeMachine(spec.id());
            throw new VmDriverException(
                    Kind.PERMANENT,
                    "snapshot",
                    "the snapshot was taken on an incompatible machine: " + obstacle.get(),
                    null);
        }
    }

    Migration send(QemuVm vm, GuestMachine guest, ByteChannelPair target) {
        try (MigrationTunnel tunnel = new MigrationTunnel(
                target, machines.run(vm.spec().id()), vm.saved().uid())) {
            return new MigrationSource(vm).send(guest, tunnel);
        } catch (MigrationTarget.IncompatibleException e) {
            throw incompatible(e);
        } catch (IOException e) {
            throw new VmDriverException(
                    Kind.TRANSIENT, "migration", "the migration failed; the VM keeps running on the source node", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new VmDriverException(
                    Kind.TRANSIENT,
                    "migration",
                    "the migration was interrupted; the VM keeps running on the source node",
                    e);
        }
    }

    private static VmDriverException incompatible(MigrationTarget.IncompatibleException e) {
        return new VmDriverException(Kind.PERMANENT, Migration.INCOMPATIBLE, String.valueOf(e.getMessage()), e);
    }

    /** @param machine returns the QEMU to start for the guest that the source describes */
    void receive(
            VmSpec spec,
            Function<VmSpec, TemplateShape> shapes,
            Function<GuestMachine, Machine> machine,
            ByteChannelPair source) {
        try (MigrationTunnel tunnel = new MigrationTunnel(source, machines.run(spec.id()), machines.uid(spec.id()))) {
            GuestMachine guest = GuestMachine.fromJson(tunnel.await(Timeouts.VMM));
            VmSpec fitted = guest.fit(spec);
            TemplateShape shape = shapes.apply(fitted);
            MigrationTarget.refuse(tunnel, guest.obstacleIn(shape));
            QemuVm vm = machines.launchUnsealed(fitted, shape.accelerator(), machine.apply(guest));
            MigrationTarget.refuse(tunnel, guest.obstacleOn(shape.cpuQuery().of(vm)));
            new MigrationTarget(vm, tunnel).receive();
        } catch (MigrationTarget.IncompatibleException e) {
            machines.removeMachine(spec.id());
            throw incompatible(e);
        } catch (IOException | HostException e) {
            String output = machines.output(spec.id());
            machines.removeMachine(spec.id());
            throw new VmDriverException(Kind.TRANSIENT, "migration", "the VM could not be received: " + output, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            machines.removeMachine(spec.id());
            throw new VmDriverException(Kind.TRANSIENT, "migration", "interrupted while receiving a VM", e);
        }
    }
}
