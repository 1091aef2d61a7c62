package dev.vt.runtime.qemu;

import dev.vt.kernel.Json;
import dev.vt.runtime.SavedVm;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.UnixChannel;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import dev.vt.runtime.host.HostException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Writes and reads the state of a suspended VM: a header, then QEMU's migration stream. The stream passes through this process in
 * both directions, so the caller can encrypt it. Thread-safe, with one call per VM at a time.
 */
final class Suspension {
    private static final String WAKE_SOCKET = "wake";
    private static final int CHUNK_BYTES = 128 << 10;

    private final String binary;
    private final Machines machines;
    private final MigrationStreams streams;

    Suspension(String binary, Machines machines, MigrationStreams streams) {
        this.binary = binary;
        this.machines = machines;
        this.streams = streams;
    }

    void write(QemuVm vm, Accelerator accelerator, OutputStream state) throws IOException, InterruptedException {
        vm.run("stop", VmState.Phase.PAUSED);
        DataOutputStream header = new DataOutputStream(state);
        header.writeUTF(vm.saved().toJson().toString());
        header.writeUTF(vmm(vm, accelerator));
        try {
            streams.save(
                    vm.spec().id(), stream -> new ZeroPageFilter(Channels.newInputStream(stream)).transferTo(state));
        } finally {
            vm.awaitSaveEnded();
        }
    }

    void read(String vmId, Accelerator accelerator, InputStream state) throws IOException, InterruptedException {
        boolean restored = false;
        try {
            DataInputStream header = new DataInputStream(state);
            VmSpec spec = SavedVm.fromJson(Json.parse(header.readUTF())).spec();
            Path nothing = Path.of("/dev/null");
            QemuVm vm = machines.launchUnsealed(
                    spec,
                    accelerator,
                    new VmProcesses.Machine(QemuCommand.waking(binary, spec, accelerator), nothing, nothing));
            if (!header.readUTF().equals(vmm(vm, accelerator))) {
                throw new IOException("QEMU has changed since the VM was suspended");
            }
            vm.execute("migrate-incoming", Json.object().put("uri", "unix:" + WAKE_SOCKET));
            vm.seal();
            send(vm, state);
            restored = true;
        } catch (HostException | IllegalArgumentException e) {
            throw new IOException("the suspended VM could not be restored", e);
        } finally {
            if (!restored) {
                machines.remove(vmId);
            }
        }
    }

    private void send(QemuVm vm, InputStream state) throws IOException, InterruptedException {
        Duration timeout = Timeouts.memoryCopy(vm.spec().memoryBytes());
        try (UnixChannel socket =
                UnixChannel.connect(machines.run(vm.spec().id()).resolve(WAKE_SOCKET))) {
            FutureTask<Void> sent = new FutureTask<>(() -> {
                byte[] chunk = new byte[CHUNK_BYTES];
                for (int length = state.read(chunk); length >= 0; length = state.read(chunk)) {
                    socket.output().write(chunk, 0, length);
                }
                return null;
            });
            Thread.ofVirtual().name("wake " + vm.spec().id()).start(sent);
            sent.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            vm.awaitRestored(timeout);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(
                    "QEMU did not receive the VM's state: "
                            + machines.output(vm.spec().id()),
                    e);
        }
    }

    /** The {@code microvm} machine type is not versioned, so only the same build is certain to read a state. */
    private static String vmm(QemuVm vm, Accelerator accelerator) throws IOException {
        return accelerator.word() + " " + vm.execute("query-version", Json.object());
    }
}
