package dev.vt.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSnapshot.Contents;
import dev.vt.runtime.VmSpec.Disk;
import dev.vt.runtime.VmState.Phase;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.GuestEvents;
import dev.vt.runtime.channel.GuestStatus;
import dev.vt.runtime.channel.LogRecord;
import dev.vt.runtime.channel.RestoredIdentity;
import dev.vt.runtime.channel.SecretsUnavailableException;
import dev.vt.runtime.host.DiskCopy;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The contract of every driver, with a leak check around each test. A subclass creates the driver and lists its
 * leftovers.
 */
public abstract class VmDriverContract {
    /** The id prefix of this test's VMs, unique on this machine. */
    public static final String PREFIX =
            "inst_contract" + ProcessHandle.current().pid() + "_";

    private static final AtomicInteger IDS = new AtomicInteger();
    private static final Duration BOOT = Duration.ofSeconds(60);

    private VmDriver driver;
    private String id;

    /** Creates a driver for the same host as the previous one, so that it can adopt the running VMs. */
    protected abstract VmDriver newDriver() throws Exception;

    protected abstract Path bundle();

    /** Whether the driver supports base snapshots. If not, it must have none and refuse them as unsupported. */
    protected boolean hasBaseSnapshots() {
        return true;
    }

    /** Creates a driver for another host, to migrate to. The test closes it. */
    protected abstract VmDriver newDriverElsewhere() throws Exception;

    /** Lists the processes, files, mounts and cgroups that belong to VMs. */
    protected abstract List<String> leftovers() throws Exception;

    @BeforeEach
    void openDriver() throws Exception {
        assertThat(leftovers()).isEmpty();
        driver = newDriver();
        id = PREFIX + IDS.incrementAndGet();
    }

    @AfterEach
    void destroyAll() throws Exception {
        driver.list().forEach(vm -> driver.destroy(vm.id()));
        driver.close();
        assertThat(leftovers()).isEmpty();
    }

    @Test
    void runsNoGuestCodeBeforeStart() throws Exception {
        driver.create(spec(id, "boot_1"));
        assertThat(driver.state(id).phase()).isEqualTo(Phase.CREATED);
        assertThat(driver.state(id).bootId()).isEqualTo("boot_1");
        assertThatThrownBy(() -> hello("boot_1", Duration.ofMillis(300))).isInstanceOf(ChannelException.class);
    }

    @Test
    void createsTheSameSpecTwiceAsOneVm() {
        driver.create(spec(id, "boot_1"));
        driver.create(spec(id, "boot_1"));
        assertThat(driver.list()).hasSize(1);
    }

    @Test
    void refusesAnotherSpecForTheSameId() {
        driver.create(spec(id, "boot_1"));
        assertThatThrownBy(() -> driver.create(spec(id, "boot_2")))
                .isInstanceOfSatisfying(
                        VmDriverException.class, e -> assertThat(e.kind()).isEqualTo(Kind.PERMANENT));
        assertThat(driver.state(id).bootId()).isEqualTo("boot_1");
    }

    @Test
    void startsAGuestThatSaysHello() throws Exception {
        driver.create(spec(id, "boot_1"));
        driver.start(id);
        driver.start(id);
        try (GuestChannel channel = hello("boot_1", BOOT)) {
            assertThat(channel.hello().instanceId()).isEqualTo(id);
            assertThat(channel.hello().bootId()).isEqualTo("boot_1");
        }
        assertThat(driver.state(id).phase()).isEqualTo(Phase.RUNNING);
    }

    @Test
    void killEndsAVmWithinTwoSecondsInAnyPhase() throws Exception {
        driver.create(spec(id, "boot_1"));
        assertKilledQuickly();
        driver.destroy(id);

        driver.create(spec(id, "boot_2"));
        driver.start(id);
        assertKilledQuickly();
        driver.destroy(id);

        driver.create(spec(id, "boot_3"));
        driver.start(id);
        driver.pause(id);
        assertKilledQuickly();
        assertKilledQuickly();
        assertThatThrownBy(() -> driver.start(id)).isInstanceOf(VmDriverException.class);
    }

    @Test
    void pausesAndResumes() throws Exception {
        driver.create(spec(id, "boot_1"));
        driver.start(id);
        driver.pause(id);
        driver.pause(id);
        assertThat(driver.state(id).phase()).isEqualTo(Phase.PAUSED);
        assertThatThrownBy(() -> hello("boot_1", Duration.ofMillis(300))).isInstanceOf(ChannelException.class);
        driver.resume(id);
        driver.resume(id);
        assertThat(driver.state(id).phase()).isEqualTo(Phase.RUNNING);
        hello("boot_1", BOOT).close();
    }

    /** A guest accepts a new connection after the host disconnected while it was paused. */
    @Test
    void answersAfterEachPauseInWhichItsHostLeft() throws Exception {
        driver.create(spec(id, "boot_1"));
        driver.start(id);
        for (int i = 0; i < 25; i++) {
            hello("boot_1", BOOT).close();
            driver.pause(id);
            driver.resume(id);
        }
    }

    @Test
    void refusesToPauseWhatDoesNotRun() {
        assertThatThrownBy(() -> driver.pause(id)).isInstanceOf(VmDriverException.class);
        driver.create(spec(id, "boot_1"));
        assertThatThrownBy(() -> driver.pause(id)).isInstanceOf(VmDriverException.class);
    }

    @Test
    void destroyIsFineWithNothingThere() {
        driver.destroy(id);
        driver.create(spec(id, "boot_1"));
        driver.destroy(id);
        driver.destroy(id);
        assertThat(driver.state(id).phase()).isEqualTo(Phase.ABSENT);
        assertThat(driver.list()).isEmpty();
    }

    @Test
    void vmsOutliveTheDriverAndAreAdoptedWithTheirLabels() throws Exception {
        driver.create(spec(id, "boot_1"));
        driver.start(id);
        hello("boot_1", BOOT).close();
        driver.close();

        driver = newDriver();
        assertThat(driver.adopt()).containsExactly(new VmState(id, Phase.RUNNING, "boot_1", Map.of("app", "demo")));
        hello("boot_1", BOOT).close();
        assertThat(driver.adopt()).hasSize(1);
    }

    @Test
    void adoptsAVmThatWasKilledMeanwhileAsStopped() throws Exception {
        driver.create(spec(id, "boot_1"));
        driver.start(id);
        VmDriver second = newDriver();
        second.adopt();
        driver.close();
        second.kill(id);
        second.close();

        driver = newDriver();
        assertThat(driver.adopt()).containsExactly(new VmState(id, Phase.STOPPED, "boot_1", Map.of("app", "demo")));
        assertThat(driver.awaitExit(id, Duration.ofMillis(1))).isTrue();
    }

    @Test
    void awaitExitTellsARunningVmFromAnEndedOne() throws Exception {
        driver.create(spec(id, "boot_1"));
        driver.start(id);
        assertThat(driver.awaitExit(id, Duration.ofMillis(20))).isFalse();
        driver.kill(id);
        assertThat(driver.awaitExit(id, Duration.ofSeconds(2))).isTrue();
        assertThat(driver.state(id).phase()).isEqualTo(Phase.STOPPED);
    }

    @Test
    void reportsUseAndConsoleWithoutBlocking() throws Exception {
        driver.create(spec(id, "boot_1"));
        driver.start(id);
        hello("boot_1", BOOT).close();
        VmStats stats = driver.stats(id);
        assertThat(stats.cpuMicros()).isNotNegative();
        assertThat(stats.residentBytes()).isNotNegative();
        assertThat(driver.console(id)).hasSizeLessThanOrEqualTo(256 << 10);
        driver.kill(id);
        assertThat(driver.console(id)).hasSizeLessThanOrEqualTo(256 << 10);
        assertThat(driver.outOfMemory(id)).isFalse();
    }

    /** A restored guest reports its template's identity until it is assigned its own, and only its own afterwards. */
    @Test
    void startsFromTheBaseSnapshotOfItsShape() throws Exception {
        if (refusesBaseSnapshots()) {
            return;
        }
        BaseSnapshot snapshot = takeSnapshot();
        driver.restore(snapshot, spec(id, "boot_1"));
        assertThat(driver.state(id)).isEqualTo(new VmState(id, Phase.PAUSED, "boot_1", Map.of("app", "demo")));
        assertThatThrownBy(() -> hello("boot_1", Duration.ofMillis(300))).isInstanceOf(ChannelException.class);
        driver.resume(id);
        RestoredIdentity identity = new RestoredIdentity(id, "boot_1", Optional.empty());
        GuestChannel.openRestored(driver.control(id), snapshot, identity, 1, BOOT, new Deaf())
                .close();
        try (GuestChannel again = hello("boot_1", BOOT)) {
            assertThat(again.hello().template()).isFalse();
        }
        assertThat(driver.selfTest().capabilities()).contains("base_snapshot");
    }

    @Test
    void oneBaseSnapshotStartsManyAndTheyOutliveTheDriver() throws Exception {
        if (refusesBaseSnapshots()) {
            return;
        }
        BaseSnapshot snapshot = takeSnapshot();
        String other = id + "b";
        for (String vm : List.of(id, other)) {
            driver.restore(snapshot, spec(vm, "boot_" + vm));
            driver.resume(vm);
            RestoredIdentity identity = new RestoredIdentity(vm, "boot_" + vm, Optional.empty());
            GuestChannel.openRestored(driver.control(vm), snapshot, identity, 1, BOOT, new Deaf())
                    .close();
        }
        driver.close();
        driver = newDriver();
        assertThat(driver.adopt())
                .extracting(VmState::id, VmState::phase)
                .containsExactlyInAnyOrder(tuple(id, Phase.RUNNING), tuple(other, Phase.RUNNING));
        hello("boot_" + id, BOOT).close();
        assertThat(driver.baseSnapshot(spec(id, "boot_3"))).contains(snapshot);
    }

    @Test
    void anotherShapeHasNoBaseSnapshot() throws Exception {
        if (refusesBaseSnapshots()) {
            return;
        }
        takeSnapshot();
        VmSpec spec = spec(id, "boot_1");
        VmSpec larger = new VmSpec(
                id, "boot_1", bundle(), 1, spec.memoryBytes() + (64L << 20), 100, disks(), List.of(), Map.of());
        assertThat(driver.baseSnapshot(larger)).isEmpty();
        assertThat(driver.list()).isEmpty();
    }

    /** A failed restore leaves nothing behind that prevents a cold boot. */
    @Test
    void aSnapshotThatIsGoneLeavesNothingBehind() throws Exception {
        if (refusesBaseSnapshots()) {
            return;
        }
        BaseSnapshot snapshot = takeSnapshot();
        driver.discard(snapshot);
        driver.discard(snapshot);
        assertThat(driver.baseSnapshot(spec(id, "boot_1"))).isEmpty();
        assertThatThrownBy(() -> driver.restore(snapshot, spec(id, "boot_1")))
                .isInstanceOfSatisfying(VmDriverException.class, e -> {
                    assertThat(e.kind()).isEqualTo(Kind.TRANSIENT);
                    assertThat(e.detail()).isEqualTo("snapshot");
                });
        assertThat(driver.state(id).phase()).isEqualTo(Phase.ABSENT);
        driver.create(spec(id, "boot_1"));
        assertThat(driver.state(id).phase()).isEqualTo(Phase.CREATED);
    }

    /** A standby VM takes on the disk and identity of the requested VM. An unused one does not outlive its driver. */
    @Test
    void aStandbyVmBecomesTheOneThatIsNeeded(@TempDir Path directory) throws Exception {
        if (refusesBaseSnapshots()) {
            return;
        }
        VmSpec wanted = withDisk(id, "boot_1", disk(directory.resolve("data"), "mine"));
        driver.takeBaseSnapshot(wanted);
        String standby = VmDriver.STANDBY_PREFIX + id;
        if (refusedWithout(Capability.STANDBY, () -> driver.takeStandby(standby, wanted))) {
            return;
        }
        BaseSnapshot snapshot = driver.baseSnapshot(wanted).orElseThrow();
        for (String waiting : List.of(standby, standby + "b", standby + "c")) {
            driver.restoreStandby(snapshot, withDisk(waiting, "boot_0", Path.of("/dev/null")));
            assertThat(driver.state(waiting).phase()).isEqualTo(Phase.PAUSED);
        }

        driver.takeStandby(standby, wanted);
        assertThat(driver.state(standby).phase()).isEqualTo(Phase.ABSENT);
        assertThat(driver.state(id)).isEqualTo(new VmState(id, Phase.PAUSED, "boot_1", Map.of("app", "demo")));
        driver.resume(id);
        RestoredIdentity identity = new RestoredIdentity(id, "boot_1", Optional.empty());
        GuestChannel.openRestored(driver.control(id), snapshot, identity, 1, BOOT, new Deaf())
                .close();
        hello("boot_1", BOOT).close();

        driver.kill(standby + "b");
        assertThatThrownBy(() -> driver.takeStandby(standby + "b", withDisk(id + "b", "boot_1", directory)))
                .isInstanceOf(VmDriverException.class);
        assertThat(driver.list()).extracting(VmState::id).containsExactlyInAnyOrder(id, standby + "c");

        driver.close();
        driver = newDriver();
        assertThat(driver.adopt()).extracting(VmState::id, VmState::phase).containsExactly(tuple(id, Phase.RUNNING));
        hello("boot_1", BOOT).close();
    }

    private boolean refusesBaseSnapshots() {
        if (hasBaseSnapshots()) {
            return false;
        }
        VmSpec shape = spec(id, "boot_1");
        assertThatThrownBy(() -> driver.takeBaseSnapshot(shape))
                .isInstanceOfSatisfying(
                        VmDriverException.class, e -> assertThat(e.kind()).isEqualTo(Kind.UNSUPPORTED));
        assertThat(driver.baseSnapshot(shape)).isEmpty();
        assertThat(driver.selfTest().capabilities()).doesNotContain("base_snapshot");
        return true;
    }

    private BaseSnapshot takeSnapshot() throws InterruptedException {
        VmSpec shape = spec(id, "boot_1");
        driver.takeBaseSnapshot(shape);
        assertThat(driver.list()).isEmpty();
        return driver.baseSnapshot(shape).orElseThrow();
    }

    @Test
    void selfTestPublishesWhatRunsHere() {
        DriverFacts facts = driver.selfTest();
        assertThat(facts.driver()).isEqualTo(driver.name());
        assertThat(facts.unusableReason()).isNull();
        assertThat(facts.maxDisks()).isPositive();
        assertThat(driver.list()).isEmpty();
    }

    // ---- optional capabilities: unpublished ones fail with UNSUPPORTED

    private boolean refusedWithout(Capability capability, ThrowingCallable call) {
        if (driver.selfTest().can(capability)) {
            return false;
        }
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        VmDriverException.class, e -> assertThat(e.kind()).isEqualTo(Kind.UNSUPPORTED));
        return true;
    }

    @Test
    void aSuspendedVmWakesWithItsIdentityAndACancelledSuspendResumes(@TempDir Path directory) throws Exception {
        ByteArrayOutputStream state = new ByteArrayOutputStream();
        if (!driver.selfTest().can(Capability.SUSPEND)) {
            assertThatThrownBy(() -> driver.suspend(id, state)).hasMessageContaining("does not support suspend");
            return;
        }
        driver.create(withDisk(id, "boot_1", disk(directory.resolve("disk"), "written")));
        driver.start(id);
        hello("boot_1", BOOT).close();
        OutputStream cancelled = OutputStream.nullOutputStream();
        cancelled.close();
        assertThatThrownBy(() -> driver.suspend(id, cancelled)).isInstanceOf(IOException.class);
        driver.resume(id);

        driver.suspend(id, state);
        driver.destroy(id);
        driver.wake(id, new ByteArrayInputStream(state.toByteArray()));

        assertThat(driver.state(id).phase()).isEqualTo(Phase.PAUSED);
        driver.resume(id);
        hello("boot_1", BOOT).close();
    }

    /** A restored VM has the memory and disks of the original, but not its identity. */
    @Test
    void aRunningVmIsSnapshottedAndRestoredUnderANewIdentity(@TempDir Path directory) throws Exception {
        Path target = directory.resolve("snapshot");
        if (refusedWithout(Capability.FULL_SNAPSHOT, () -> driver.snapshot(id, Contents.FULL, target))) {
            return;
        }
        VmSpec first = withDisk(id, "boot_1", disk(directory.resolve("first"), "written"));
        driver.create(first);
        driver.start(id);
        hello("boot_1", BOOT).close();
        VmSnapshot snapshot = driver.snapshot(id, Contents.FULL, target);
        assertThat(driver.state(id).phase()).isEqualTo(Phase.RUNNING);
        hello("boot_1", BOOT).close();
        assertThatThrownBy(() -> driver.snapshot(id, Contents.FULL, target)).isInstanceOf(VmDriverException.class);
        assertThat(VmSnapshot.read(target)).isEqualTo(snapshot);

        Path copy = directory.resolve("second");
        DiskCopy.copy(snapshot.disks().getFirst().orElseThrow(), copy);
        assertThat(Files.readString(copy)).startsWith("written");
        String other = id + "b";
        VmSpec larger = new VmSpec(
                other,
                "boot_2",
                bundle(),
                1,
                first.memoryBytes() + (64L << 20),
                100,
                first.disks(),
                List.of(),
                Map.of());
        assertThatThrownBy(() -> driver.restore(snapshot, larger))
                .isInstanceOfSatisfying(
                        VmDriverException.class, e -> assertThat(e.kind()).isEqualTo(Kind.PERMANENT));
        driver.restore(snapshot, withDisk(other, "boot_2", copy));
        assertThat(driver.state(other).phase()).isEqualTo(Phase.PAUSED);
        driver.resume(other);
        RestoredIdentity identity = new RestoredIdentity(other, "boot_2", Optional.empty());
        GuestChannel.openRestored(driver.control(other), snapshot, identity, 1, BOOT, new Deaf())
                .close();
        GuestChannel.open(driver.control(other), other, "boot_2", 1, BOOT, new Deaf())
                .close();
        hello("boot_1", BOOT).close();
    }

    @Test
    void aFailedSnapshotLeavesTheVmAsItWasAndNoFile(@TempDir Path directory) throws Exception {
        Path target = directory.resolve("missing/snapshot");
        if (refusedWithout(Capability.FULL_SNAPSHOT, () -> driver.snapshot(id, Contents.FULL, target))) {
            return;
        }
        driver.create(spec(id, "boot_1"));
        assertThatThrownBy(() -> driver.snapshot(id, Contents.FULL, directory.resolve("early")))
                .isInstanceOf(VmDriverException.class);
        assertThat(driver.state(id).phase()).isEqualTo(Phase.CREATED);
        driver.start(id);
        assertThatThrownBy(() -> driver.snapshot(id, Contents.FULL, target)).isInstanceOf(VmDriverException.class);
        assertThat(driver.state(id).phase()).isEqualTo(Phase.RUNNING);
        hello("boot_1", BOOT).close();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void theDisksOfAStoppedVmAreSavedAndCloned(@TempDir Path directory) throws Exception {
        Path target = directory.resolve("snapshot");
        if (refusedWithout(Capability.DISK_SNAPSHOT, () -> driver.snapshot(id, Contents.DISK, target))) {
            return;
        }
        driver.create(withDisk(id, "boot_1", disk(directory.resolve("first"), "written")));
        driver.kill(id);
        VmSnapshot snapshot = driver.snapshot(id, Contents.DISK, target);
        assertThat(Files.readString(snapshot.disks().getFirst().orElseThrow())).startsWith("written");
        assertThat(driver.state(id).phase()).isEqualTo(Phase.STOPPED);

        Path second = directory.resolve("second");
        VmSpec spec = withDisk(id + "b", "boot_2", second);
        if (refusedWithout(Capability.CLONE, () -> driver.clone(id, spec))) {
            return;
        }
        driver.clone(id, spec);
        assertThat(driver.state(spec.id()).phase()).isEqualTo(Phase.CREATED);
        assertThat(driver.state(id).phase()).isEqualTo(Phase.STOPPED);
        assertThat(Files.readString(second)).startsWith("written");
    }

    @Test
    void aDiskGrowsUnderARunningGuest(@TempDir Path directory) throws Exception {
        if (refusedWithout(Capability.GROW_DISK, () -> driver.growDisk(id, 0, 2 << 20))) {
            return;
        }
        Path disk = disk(directory.resolve("disk"), "written");
        driver.create(withDisk(id, "boot_1", disk));
        driver.start(id);
        driver.growDisk(id, 0, 2 << 20);
        assertThat(disk).hasSize(2 << 20);
        assertThat(driver.state(id).phase()).isEqualTo(Phase.RUNNING);
    }

    /** The guest runs on only one side at a time, and its state is preserved. */
    @Test
    void aRunningVmMovesToAnotherHost(@TempDir Path directory) throws Exception {
        move(directory, true);
    }

    /** After a migration both sides have the VM, and either can resume it. */
    @Test
    void aMigratedVmCanResumeOnItsSource(@TempDir Path directory) throws Exception {
        move(directory, false);
    }

    private void move(Path directory, boolean goesOnThere) throws Exception {
        try (Connections connection = Connections.open();
                VmDriver elsewhere = newDriverElsewhere()) {
            if (refusedWithout(Capability.LIVE_MIGRATION, () -> driver.migrateTo(id, connection.near()))) {
                return;
            }
            driver.create(withDisk(id, "boot_1", disk(directory.resolve("here"), "written")));
            driver.start(id);
            hello("boot_1", BOOT).close();
            VmSpec there = withDisk(id, "boot_1", disk(directory.resolve("there"), ""));
            FutureTask<Void> arrival = new FutureTask<>(() -> elsewhere.migrateFrom(there, connection.far()), null);
            Thread.ofVirtual().start(arrival);
            try {
                Migration migration = driver.migrateTo(id, connection.near());
                arrival.get(10, TimeUnit.SECONDS);
                assertThat(migration.bytes()).isPositive();
                assertThat(migration.pause()).isLessThanOrEqualTo(migration.total());
                assertThat(driver.state(id).phase()).isEqualTo(Phase.PAUSED);
                assertThat(elsewhere.state(id).phase()).isEqualTo(Phase.PAUSED);
                VmDriver home = goesOnThere ? elsewhere : driver;
                (goesOnThere ? driver : elsewhere).destroy(id);
                home.resume(id);
                GuestChannel.open(home.control(id), id, "boot_1", 2, BOOT, new Deaf())
                        .close();
                assertThat(home.state(id).phase()).isEqualTo(Phase.RUNNING);
            } finally {
                elsewhere.destroy(id);
            }
        }
    }

    @Test
    void aMigrationThatIsCutOffLeavesTheVmRunningWhereItWas() throws Exception {
        if (!driver.selfTest().can(Capability.LIVE_MIGRATION)) {
            return;
        }
        driver.create(spec(id, "boot_1"));
        driver.start(id);
        hello("boot_1", BOOT).close();
        try (Connections connection = Connections.open();
                VmDriver elsewhere = newDriverElsewhere()) {
            connection.far().close();
            assertThatThrownBy(() -> driver.migrateTo(id, connection.near())).isInstanceOf(VmDriverException.class);
            assertThat(driver.state(id).phase()).isEqualTo(Phase.RUNNING);
            hello("boot_1", BOOT).close();
            assertThatThrownBy(() -> elsewhere.migrateFrom(spec(id, "boot_1"), connection.far()))
                    .isInstanceOf(VmDriverException.class);
            assertThat(elsewhere.state(id).phase()).isEqualTo(Phase.ABSENT);
        }
    }

    /** The guest survives a driver crash during any operation, and the next driver has full control of it. */
    @Test
    @Tag("matrix")
    void aVmSurvivesADriverCrashLateInAMigrationAndMigratesAgain(@TempDir Path directory) throws Exception {
        if (!driver.selfTest().can(Capability.LIVE_MIGRATION)) {
            return;
        }
        driver.create(withDisk(id, "boot_1", disk(directory.resolve("here"), "written")));
        driver.start(id);
        hello("boot_1", BOOT).close();
        VmSpec there = withDisk(id, "boot_1", disk(directory.resolve("there"), ""));
        try (VmDriver elsewhere = newDriverElsewhere()) {
            FutureTask<Void> cutOff;
            try (Connections connection = Connections.open()) {
                cutOff = arrival(elsewhere, there, connection);
                VmDriver dying = driver;
                ByteChannelPair last = new DyingConnection(
                        connection.near(), () -> dying.state(id).phase() == Phase.PAUSED, dying);
                assertThatThrownBy(() -> dying.migrateTo(id, last)).isInstanceOf(VmDriverException.class);
            }
            assertThatThrownBy(() -> cutOff.get(60, TimeUnit.SECONDS)).hasCauseInstanceOf(VmDriverException.class);

            driver = newDriver();
            driver.adopt();
            assertThat(driver.state(id).phase()).isEqualTo(Phase.RUNNING);
            GuestChannel.open(driver.control(id), id, "boot_1", 2, BOOT, new Deaf())
                    .close();
            try (Connections connection = Connections.open()) {
                FutureTask<Void> arrival = arrival(elsewhere, there, connection);
                driver.migrateTo(id, connection.near());
                arrival.get(60, TimeUnit.SECONDS);
                assertThat(elsewhere.state(id).phase()).isEqualTo(Phase.PAUSED);
            } finally {
                elsewhere.destroy(id);
            }
        }
    }

    private static FutureTask<Void> arrival(VmDriver driver, VmSpec spec, Connections connection) {
        FutureTask<Void> arrival = new FutureTask<>(() -> driver.migrateFrom(spec, connection.far()), null);
        Thread.ofVirtual().start(arrival);
        return arrival;
    }

    private VmSpec withDisk(String vmId, String bootId, Path disk) {
        return spec(vmId, bootId).withDisks(List.of(new Disk(disk, false, "data", true)));
    }

    private static Path disk(Path path, String content) throws IOException {
        Files.write(path, Arrays.copyOf(content.getBytes(StandardCharsets.UTF_8), 1 << 20));
        return path;
    }

    protected VmSpec spec(String vmId, String bootId) {
        return new VmSpec(vmId, bootId, bundle(), 1, 128L << 20, 100, disks(), List.of(), Map.of("app", "demo"));
    }

    protected List<Disk> disks() {
        return List.of();
    }

    private void assertKilledQuickly() throws InterruptedException {
        long begin = System.nanoTime();
        driver.kill(id);
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(3));
        assertThat(driver.state(id).phase()).isEqualTo(Phase.STOPPED);
        assertThat(driver.awaitExit(id, Duration.ofMillis(1))).isTrue();
    }

    private GuestChannel hello(String bootId, Duration deadline) throws Exception {
        return GuestChannel.open(driver.control(id), id, bootId, 1, deadline, new Deaf());
    }

    private static final class Deaf implements GuestEvents {
        @Override
        public void status(GuestStatus status) {}

        @Override
        public long logStoredUpTo() {
            return 0;
        }

        @Override
        public void log(List<LogRecord> records) {}

        @Override
        public byte[] secrets() throws SecretsUnavailableException {
            throw new SecretsUnavailableException("servers_unreachable");
        }

        @Override
        public void lost(ChannelException cause) {}
    }
}
