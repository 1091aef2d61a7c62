package dev.vt.runtime.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverContract;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.NoGuestEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The contract with real guests: needs root, QEMU and a kernel bundle ({@code guest/bundle.sh}). */
@Tag("roles")
class QemuDriverTest extends VmDriverContract {
    @TempDir
    static Path directory;

    @RegisterExtension
    static final QemuHost HOST = new QemuHost("contract", 64_100, () -> directory);

    @RegisterExtension
    static final QemuHost ELSEWHERE = new QemuHost("contract-b", 65_100, () -> directory);

    @Override
    protected VmDriver newDriver() {
        return HOST.newDriver();
    }

    @Override
    protected VmDriver newDriverElsewhere() {
        return ELSEWHERE.newDriver();
    }

    @Override
    protected Path bundle() {
        return QemuHost.BUNDLE;
    }

    @Override
    protected List<String> leftovers() throws IOException {
        return Stream.concat(HOST.leftovers().stream(), ELSEWHERE.leftovers().stream())
                .toList();
    }

    /**
     * The disk lock is the last defence against two VMs sharing a disk, and lasts as long as the first VM's process.
     */
    @Test
    void anExclusiveDiskIsOneVmsAlone() throws Exception {
        Path disk = Files.write(directory.resolve("disk"), new byte[4096]);
        VmDriver driver = newDriver();
        VmSpec first = QemuHost.withDisk(PREFIX + "first", disk, false);
        driver.create(first);
        for (boolean readOnly : new boolean[] {false, true}) {
            VmSpec second = QemuHost.withDisk(PREFIX + "second", disk, readOnly);
            assertThatThrownBy(() -> driver.create(second)).isInstanceOfSatisfying(VmDriverException.class, e -> {
                assertThat(e.kind()).isEqualTo(VmDriverException.Kind.TRANSIENT);
                assertThat(e.detail()).isEqualTo("disk_busy");
            });
            assertThat(driver.state(second.id()).phase()).isEqualTo(VmState.Phase.ABSENT);
        }
        driver.close();

        // The lock is still held under a new driver, as after a restart.
        VmDriver next = newDriver();
        VmSpec second = QemuHost.withDisk(PREFIX + "second", disk, true);
        assertThatThrownBy(() -> next.create(second)).isInstanceOf(VmDriverException.class);
        next.adopt();
        next.destroy(first.id());
        next.create(second);
        next.destroy(second.id());
        next.close();
    }

    /**
     * A guest's kernel may deliver the host's first bytes before it reports the connection. A second SYNC would come
     * only after 5 s.
     */
    @Test
    void theFirstSyncOfEveryConnectionIsAnswered() throws Exception {
        String id = PREFIX + "greeted";
        VmSpec spec = QemuHost.withDisk(id, Files.write(directory.resolve(id + ".raw"), new byte[4096]), false);
        try (VmDriver driver = newDriver()) {
            driver.create(spec);
            try {
                driver.start(id);
                for (int i = 0; i < 500; i++) {
                    Duration deadline = Duration.ofMillis(i < 5 ? 60_000 : 4900);
                    GuestChannel.open(driver.control(id), id, spec.bootId(), i, deadline, new NoGuestEvents("none"))
                            .close();
                    driver.pause(id);
                    driver.resume(id);
                }
            } finally {
                driver.destroy(id);
            }
        }
    }
}
