package dev.vt.runtime.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.Digests;
import dev.vt.runtime.BaseSnapshot;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Init as the first process of a real guest. */
@Tag("slow")
final class GuestBootTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private GuestVm vm;
    private RecordingEvents events;

    @BeforeEach
    void startVm() throws Exception {
        vm = GuestVm.start();
        events = new RecordingEvents() {
            @Override
            public byte[] secrets() {
                return "# VT_SECRETS_V1\nTOKEN=s3\n".getBytes(StandardCharsets.UTF_8);
            }
        };
    }

    @AfterEach
    void endVm() {
        vm.close();
    }

    private static GuestConfig config(String script) {
        return new GuestConfig(
                GuestConfig.VERSION,
                InitProcess.INSTANCE,
                "web-1",
                new GuestConfig.Process(
                        List.of("sh", "-c", script), "/srv/app", Map.of("PATH", "/bin"), 1000, 1000, List.of(5L)),
                List.of(new GuestConfig.Prestart(List.of("echo", "prestart"), 10)),
                new GuestConfig.Network("fd00:1::5", "fe80::1", 1420, List.of("fd00::53"), List.of("a.internal")),
                true,
                GuestConfig.Scratch.DISK,
                null,
                List.of(),
                "TERM",
                5000);
    }

    private GuestChannel configured(String script) throws Exception {
        GuestChannel channel = vm.open(events);
        channel.configure(config(script), TIMEOUT);
        return channel;
    }

    @Test
    void aWorkloadRunsAndTheRootImageStaysAsItIs() throws Exception {
        String before = Digests.sha256Hex(Files.readAllBytes(vm.image()));
        try (GuestChannel channel = configured(
                "id; hostname; cat /run/secrets/platform.env /etc/resolv.conf; ls -l /run/secrets/platform.env; ls -d"
                        + " /run/app/sub; ip -6 route; echo $PWD; echo x > /tmp/w; exit 7")) {
            GuestStatus.Exited exited = events.await(GuestStatus.Exited.class);
            assertThat(exited.code()).isEqualTo(7);
            assertThat(exited.oom()).isFalse();
            assertThat(events.await(GuestStatus.Started.class).marks())
                    .containsKeys("kernel", "channel", "config", "root", "network", "secrets", "prestart", "started");
            assertThat(vm.awaitExit()).isTrue();
            events.awaitLost();
            List<String> out = events.lines(LogRecord.Stream.STDOUT);
            assertThat(out)
                    .contains(
                            "prestart",
                            "uid=1000 gid=1000 groups=5",
                            "web-1",
                            "TOKEN=s3",
                            "nameserver fd00::53",
                            "search a.internal",
                            "/run/app/sub",
                            "/srv/app")
                    .anyMatch(line -> line.startsWith("-r--------    1 1000     1000"))
                    .anyMatch(line -> line.startsWith("default via fe80::1 dev eth0"));
            assertThat(channel.isOpen()).isFalse();
        }
        assertThat(Digests.sha256Hex(Files.readAllBytes(vm.image()))).isEqualTo(before);
    }

    /** As the official PostgreSQL image does it. */
    @Test
    void aRootEntrypointTakesItsNewVolumeAndDropsToAUser() throws Exception {
        String script = """
                busybox stat -c '%a %u' /var/db; echo entries: $(ls -A /var/db); cat /var/db/conf/seed; pwd
                echo through init > /proc/1/fd/1
                busybox chown -R 999 /var/db
                (trap 'echo child interrupted > /dev/stdout' USR1; while :; do sleep 0.1; done) &
                exec busybox su db -c 'trap "sleep 0.5; exit 3" USR1; touch /var/db/data; echo $TOKEN $(cat /run/secrets/TOKEN) > /dev/stdout
                    while :; do sleep 0.1; done'
                """;
        GuestConfig plain = config(script);
        GuestConfig database = new GuestConfig(
                plain.version(),
                plain.instanceId(),
                plain.hostname(),
                new GuestConfig.Process(
                        plain.process().argv(), "/var/db/work", plain.process().vars(), 0, 0, List.of()),
                List.of(),
                plain.network(),
                true,
                plain.scratch(),
                null,
                List.of(new GuestConfig.Volume("/var/db", GuestVm.VOLUME_UUID, false)),
                "TERM",
                5000,
                true,
                true,
                10,
                null,
                List.of(),
                List.of(),
                null);
        try (GuestChannel channel = vm.open(events)) {
            channel.configure(database, TIMEOUT);
            Await.until(
                    TIMEOUT,
                    () -> events.lines(LogRecord.Stream.STDOUT).contains("s3 s3")
                            || !events.lines(LogRecord.Stream.STDERR).isEmpty());
            channel.stop(TIMEOUT);
            assertThat(events.await(GuestStatus.Exited.class).code()).isEqualTo(3);
            events.awaitLost();
            assertThat(events.lines(LogRecord.Stream.STDERR)).isEmpty();
            assertThat(events.lines(LogRecord.Stream.STDOUT))
                    .containsExactly(
                            "751 0", "entries: conf work", "from the image", "/var/db/work", "through init", "s3 s3");
        }
    }

    /** BusyBox's init, like s6-overlay, refuses to run unless it is PID 1. */
    @Test
    void anImageWithItsOwnInitRunsItAsPid1() throws Exception {
        GuestConfig plain = config("");
        GuestConfig withInit = new GuestConfig(
                plain.version(),
                plain.instanceId(),
                plain.hostname(),
                new GuestConfig.Process(List.of("/bin/init"), "/srv/app", Map.of("PATH", "/bin"), 0, 0, List.of()),
                List.of(),
                plain.network(),
                false,
                plain.scratch(),
                plain.scratchBytes(),
                List.of(new GuestConfig.Volume("/var/db", GuestVm.VOLUME_UUID, false)),
                plain.stopSignal(),
                plain.stopGraceMs());
        try (GuestChannel channel = vm.open(events)) {
            channel.configure(withInit, TIMEOUT);
            Await.until(TIMEOUT, () -> events.lines(LogRecord.Stream.STDOUT).contains("service started"));
            String look = "echo $(cat /proc/1/comm /var/db/conf/seed) $PWD $(ls -d /proc/$$)";
            ExecRequest request = new ExecRequest(List.of("sh", "-c", look), false, 0, 0, Map.of(), false);
            for (int i = 0; i < 2; i++) {
                try (ExecSession session = channel.openExec(request, TIMEOUT)) {
                    assertThat(new String(session.receive().orElseThrow(), StandardCharsets.UTF_8))
                            .contains("init from the image /srv/app /proc/");
                    session.receive();
                }
            }
            channel.stop(TIMEOUT);
            events.await(GuestStatus.Exited.class);
            assertThat(vm.awaitExit()).isTrue();
            assertThat(events.lines(LogRecord.Stream.STDOUT)).contains("service stopped");
        }
    }

    @Test
    void aNewVolumeGetsLargeFilesOfTheImage() throws Exception {
        GuestConfig plain = config("echo $(busybox stat -c %s /srv/large) $(busybox stat -c %u /srv) $PWD");
        GuestConfig withVolume = new GuestConfig(
                plain.version(),
                plain.instanceId(),
                plain.hostname(),
                plain.process(),
                List.of(),
                plain.network(),
                false,
                plain.scratch(),
                plain.scratchBytes(),
                List.of(new GuestConfig.Volume("/srv", GuestVm.VOLUME_UUID, false)),
                plain.stopSignal(),
                plain.stopGraceMs());
        try (GuestChannel channel = vm.open(events)) {
            channel.configure(withVolume, TIMEOUT);
            Await.until(TIMEOUT, () -> !events.lines(LogRecord.Stream.STDOUT).isEmpty());
            assertThat(events.lines(LogRecord.Stream.STDOUT)).containsExactly((65 << 20) + " 1000 /srv/app");
        }
    }

    /** A guest thaws its file system if the host crashes after freezing it. */
    @Test
    @Tag("matrix")
    void aFrozenVolumeThawsByItself() throws Exception {
        GuestConfig plain = config("trap 'exit 0' TERM; while :; do echo x > /data/x; echo wrote; sleep 0.05; done");
        GuestConfig withVolume = new GuestConfig(
                plain.version(),
                plain.instanceId(),
                plain.hostname(),
                plain.process(),
                List.of(),
                plain.network(),
                false,
                plain.scratch(),
                plain.scratchBytes(),
                List.of(new GuestConfig.Volume("/data", GuestVm.VOLUME_UUID, false)),
                plain.stopSignal(),
                plain.stopGraceMs());
        try (GuestChannel channel = vm.open(events)) {
            channel.configure(withVolume, TIMEOUT);
            events.await(GuestStatus.Started.class);
            Await.until(TIMEOUT, () -> events.lines(LogRecord.Stream.STDOUT).contains("wrote"));
            assertThat(channel.freeze("dddddddd-0000-4000-8000-000000000004", Duration.ofSeconds(1), TIMEOUT))
                    .isFalse();
            long before = System.nanoTime();
            assertThat(channel.freeze(GuestVm.VOLUME_UUID, Duration.ofSeconds(3), TIMEOUT))
                    .isTrue();
            assertThat(channel.freeze(GuestVm.VOLUME_UUID, Duration.ofSeconds(3), TIMEOUT))
                    .as("it is frozen already")
                    .isFalse();
            // A few lines may still be in flight; more arrive only when the workload can write again.
            int written = events.lines(LogRecord.Stream.STDOUT).size();
            Await.until(TIMEOUT, () -> events.lines(LogRecord.Stream.STDOUT).size() > written + 10);
            assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThan(Duration.ofMillis(2_500));
            // The host can also thaw it before the timer expires.
            assertThat(channel.freeze(GuestVm.VOLUME_UUID, Duration.ofSeconds(5), TIMEOUT))
                    .isTrue();
            channel.thaw(GuestVm.VOLUME_UUID);
            // A stop does not block on a frozen file system.
            assertThat(channel.freeze(GuestVm.VOLUME_UUID, Duration.ofSeconds(5), TIMEOUT))
                    .isTrue();
            channel.stop(Duration.ofSeconds(5));
            assertThat(events.await(GuestStatus.Exited.class).code()).isZero();
            assertThat(vm.awaitExit()).isTrue();
        }
    }

    /** A running guest takes a new identity, as after a restore, and its workload no longer sees the old one. */
    @Test
    void aHeldWorkloadResumesWithANewIdentity() throws Exception {
        GuestConfig config =
                config("while :; do echo $(hostname) $(cat /etc/machine-id) $(ip -6 addr); sleep 0.02; done");
        String machine;
        int before;
        try (GuestChannel channel = vm.open(events)) {
            channel.configure(config, TIMEOUT);
            Await.until(TIMEOUT, () -> !lastLine().isEmpty());
            assertThat(lastLine()).startsWith("web-1 ").contains("fd00:1::5/128");
            machine = lastLine().split(" ")[1];
            assertThat(channel.hold(Duration.ofMinutes(1), TIMEOUT)).isTrue();
            channel.initLog(TIMEOUT); // earlier output has arrived by now
            before = events.lines(LogRecord.Stream.STDOUT).size();
            channel.initLog(TIMEOUT);
            assertThat(events.lines(LogRecord.Stream.STDOUT)).hasSize(before);
        }
        RecordingEvents after = new RecordingEvents();
        RestoredIdentity other = new RestoredIdentity(
                "inst_other",
                "boot_other",
                Optional.of("02:00:00:00:00:07"),
                Optional.of(new RestoredIdentity.Network(
                        "web-2",
                        Optional.of(new GuestConfig.Network("fd00:1::6", "fe80::1", 1420, List.of(), List.of())))));
        BaseSnapshot first = new BaseSnapshot("", InitProcess.INSTANCE, InitProcess.BOOT);
        try (GuestChannel channel = GuestChannel.openRestored(vm.connect(), first, other, 2, TIMEOUT, after)) {
            Await.until(TIMEOUT, () -> after.lines(LogRecord.Stream.STDOUT).size() > before + 3);
            // The line that was being built during the hold may contain both identities.
            assertThat(after.lines(LogRecord.Stream.STDOUT))
                    .last()
                    .asString()
                    .startsWith("web-2 ")
                    .contains("fd00:1::6/128")
                    .doesNotContain("fd00:1::5/128", machine);
            assertThat(channel.isOpen()).isTrue();
        }
    }

    @Test
    void aClockThatIsBehindOrAheadIsCorrected() throws Exception {
        GuestConfig plain = config("");
        String script = "for off in -40 3600; do date -s @$(($(date +%s) + off)) > /dev/null;"
                + " until [ -e /run/next$off ]; do date +%s; sleep 0.1; done; done";
        GuestConfig asRoot = new GuestConfig(
                plain.version(),
                plain.instanceId(),
                plain.hostname(),
                new GuestConfig.Process(List.of("sh", "-c", script), "/", Map.of("PATH", "/bin"), 0, 0, List.of()),
                List.of(),
                plain.network(),
                false,
                plain.scratch(),
                plain.scratchBytes(),
                List.of(),
                plain.stopSignal(),
                plain.stopGraceMs());
        try (GuestChannel channel = vm.open(events)) {
            assertThat(channel.hello().maxFreeze()).isEqualTo(Duration.ofSeconds(30));
            channel.configure(asRoot, TIMEOUT);
            for (int offset : new int[] {-40, 3600}) {
                Await.until(TIMEOUT, () -> isClockOffBy(offset));
                channel.syncClock();
                Await.until(Duration.ofSeconds(20), () -> isClockOffBy(0));
                ExecRequest next =
                        new ExecRequest(List.of("touch", "/run/next" + offset), false, 0, 0, Map.of(), false);
                try (ExecSession session = channel.openExec(next, TIMEOUT)) {
                    session.receive();
                }
            }
        }
    }

    private boolean isClockOffBy(int seconds) {
        String line = lastLine();
        return line.matches("\\d+")
                && Math.abs(Long.parseLong(line) - System.currentTimeMillis() / 1000 - seconds) <= 2;
    }

    private String lastLine() {
        List<String> lines = events.lines(LogRecord.Stream.STDOUT);
        return lines.size() < 2 ? "" : lines.getLast();
    }

    @Test
    void anOutOfMemoryKillIsToldApart() throws Exception {
        // With small steps, the kernel alone would evict and reload awk's code for minutes before it kills anything.
        String script = "exec awk 'BEGIN { s = \"x\"; for (n = 0; n < 14; n++) s = s s; for (;;) a[i++] = s i }'";
        try (GuestChannel channel = configured(script)) {
            events.await(GuestStatus.Started.class);
            Await.until(TIMEOUT, () -> events.statuses().stream().anyMatch(GuestStatus.Exited.class::isInstance));
            GuestStatus.Exited exited = events.await(GuestStatus.Exited.class);
            assertThat(exited.oom()).isTrue();
            assertThat(exited.signal()).contains(9);
            assertThat(events.lines(LogRecord.Stream.SYSTEM))
                    .as("the agent logs the exit")
                    .doesNotContain("oom_killed");
            assertThat(channel.hello().initVersion()).isNotEmpty();
        }
    }

    @Test
    void execRunsAsTheUserAndLeavesNoProcessWhenItEnds() throws Exception {
        try (GuestChannel channel = configured("trap 'exit 0' TERM; while :; do sleep 0.1; done")) {
            events.await(GuestStatus.Started.class);
            // A child that left the session with a double fork dies with the session's cgroup.
            ExecRequest request = new ExecRequest(
                    List.of("sh", "-c", "id; stty size; cat /proc/self/cgroup; (trap '' HUP; sleep 777) & exit 5"),
                    true,
                    100,
                    30,
                    Map.of(),
                    true);
            String out = "";
            List<String> exits = new ArrayList<>();
            try (ExecSession session = channel.openExec(request, TIMEOUT)) {
                for (Optional<byte[]> f = session.receive(); f.isPresent(); f = session.receive()) {
                    String text = new String(f.get(), 1, f.get().length - 1, StandardCharsets.UTF_8);
                    if (f.get()[0] == 0x11) {
                        exits.add(text);
                    } else {
                        out += text;
                    }
                }
            }
            assertThat(out).contains("uid=1000").contains("30 100").contains("/exec-1");
            assertThat(exits).containsExactly("{\"exit_code\":5,\"reason\":\"exited\"}");
            ExecRequest look = new ExecRequest(
                    List.of("sh", "-c", "ls -d /sys/fs/cgroup/exec-1 2>/dev/null || echo gone"),
                    false,
                    0,
                    0,
                    Map.of(),
                    false);
            Await.until(TIMEOUT, () -> {
                try (ExecSession session = channel.openExec(look, TIMEOUT)) {
                    byte[] first = session.receive().orElseThrow();
                    session.receive();
                    return new String(first, StandardCharsets.UTF_8).contains("gone");
                }
            });
            channel.stop(Duration.ofSeconds(5));
            assertThat(events.await(GuestStatus.Exited.class).code()).isZero();
            assertThat(vm.awaitExit()).isTrue();
        }
    }
}
