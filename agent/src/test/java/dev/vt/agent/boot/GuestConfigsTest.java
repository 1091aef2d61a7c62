package dev.vt.agent.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.node.WorkloadSpec.Lifecycle;
import dev.vt.images.ImageConfig;
import dev.vt.images.rootfs.RootFilesystem;
import dev.vt.images.rootfs.UserTable;
import dev.vt.kernel.Json;
import dev.vt.runtime.channel.GuestConfig;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class GuestConfigsTest {
    private static final GuestConfig.Scratch DISK = GuestConfig.Scratch.DISK;

    @Test
    void takesTheImagesDefaultsWhereTheWorkloadSaysNothing() {
        GuestConfig config = GuestConfigs.of(
                Workloads.of("inst_AB").argv(new String[0]).spec(),
                root("app", List.of("/bin/a"), List.of("b")),
                DISK,
                7,
                null);
        assertThat(config.process().argv()).containsExactly("/bin/a", "b");
        assertThat(config.process().workdir()).isEqualTo("/srv");
        assertThat(config.process().uid()).isEqualTo(1000);
        assertThat(config.process().gid()).isEqualTo(1000);
        assertThat(config.process().groups()).containsExactly(1000L, 2000L);
        assertThat(config.process().vars())
                .containsEntry("A", "image")
                .containsEntry("GREETING", "hello")
                .containsEntry("HOME", "/home/app")
                .containsEntry("HOSTNAME", "inst-ab")
                .doesNotContainKey("PORT")
                .containsEntry("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        assertThat(config.hostname()).isEqualTo("inst-ab");
        assertThat(config.secrets()).isFalse();
        assertThat(config.stopSignal()).isEqualTo("TERM");
        assertThat(config.stopGraceMs()).isEqualTo(7000);
    }

    @Test
    void theWorkloadWinsOverTheImage() {
        WorkloadSpec spec =
                Workloads.of("inst_1").argv("/bin/x").secrets("secver_1").spec();
        GuestConfig config = GuestConfigs.of(spec, root(null, List.of("/bin/a"), List.of()), DISK, 10, null);
        assertThat(config.process().argv()).containsExactly("/bin/x");
        assertThat(config.process().uid()).isZero();
        assertThat(config.secrets()).isTrue();
    }

    @Test
    void argsReplaceTheImagesCommandAndKeepItsEntrypoint() {
        assertThat(process(List.of(), List.of("x"), Map.of()).argv()).containsExactly("/entry", "x");
        assertThat(process(List.of(), List.of(), Map.of()).argv()).containsExactly("/entry");
        assertThat(process(List.of("/own"), List.of("x"), Map.of()).argv()).containsExactly("/own", "x");
    }

    @Test
    void portIsSetUnlessAVariableSetsIt() {
        assertThat(process(List.of(), null, Map.of()).vars()).containsEntry("PORT", "8080");
        assertThat(process(List.of(), null, Map.of("PORT", "1")).vars()).containsEntry("PORT", "1");
    }

    private static GuestConfig.Process process(
            List<String> command, @Nullable List<String> args, Map<String, String> vars) {
        WorkloadSpec spec = Workloads.of("inst_1")
                .running(
                        new WorkloadSpec.Process(command, null, vars, null, List.of(), args),
                        null,
                        new WorkloadSpec.Startup(120, 8080, true),
                        8080)
                .workload();
        return GuestConfigs.of(
                        Objects.requireNonNull(spec), root(null, List.of("/entry"), List.of("cmd")), DISK, 10, null)
                .process();
    }

    @Test
    void theImagesStopSignalAppliesUnlessTheManifestNamesOne() {
        Lifecycle unnamed = new Lifecycle("TERM", 5, "always", 3, 2);
        Map.of(
                        "SIGINT",
                        2,
                        "quit",
                        3,
                        "SIGWINCH",
                        28,
                        "SIGSYS",
                        31,
                        "IOT",
                        6,
                        "9",
                        9,
                        "SIGRTMIN+3",
                        37,
                        "RTMAX-1",
                        63,
                        "SIGRTMIN",
                        34)
                .forEach((name, number) ->
                        assertThat(imageSignal(unnamed, name)).as(name).isEqualTo(number));
        for (String name : List.of("SIGTERM", "15", "0", "65", "SIGRTMIN+31", "RTMAX-31", "SIGNONE", "-1")) {
            assertThat(imageSignal(unnamed, name)).as(name).isNull();
        }
        assertThat(imageSignal(new Lifecycle("TERM", 5, "always", 3, 2, true, 0), "SIGINT"))
                .isNull();
        assertThat(imageSignal(new Lifecycle("HUP", 5, "always", 3, 2), "SIGINT"))
                .isNull();
    }

    private static @Nullable Integer imageSignal(Lifecycle lifecycle, String stopSignal) {
        return GuestConfigs.imageStopSignal(
                lifecycle,
                new ImageConfig("linux", "amd64", List.of(), List.of(), List.of(), null, null, stopSignal, List.of()));
    }

    /** An older init refuses keys that it does not know. */
    @Test
    void unusedFeaturesAddNoKeyToTheConfig() {
        WorkloadSpec spec = Workloads.of("inst_1").secrets("secver_1").spec();
        assertThat(Json.toTree(GuestConfigs.of(spec, root(null, List.of(), List.of()), DISK, 10, null))
                        .fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder(
                        "version",
                        "instance_id",
                        "hostname",
                        "process",
                        "prestart",
                        "network",
                        "secrets",
                        "scratch",
                        "volumes",
                        "stop_signal",
                        "stop_grace_ms");
    }

    @Test
    void anUnknownUserAndAnEmptyCommandAreRefused() {
        WorkloadSpec spec = Workloads.of("inst_1").argv(new String[0]).spec();
        assertThatThrownBy(
                        () -> GuestConfigs.of(spec, root("nobody-here", List.of("/bin/a"), List.of()), DISK, 10, null))
                .hasMessage("driver_start_failed/user_unresolved");
        assertThatThrownBy(() -> GuestConfigs.of(spec, root("app", List.of(), List.of()), DISK, 10, null))
                .hasMessage("driver_start_failed/config_invalid");
    }

    /** A standalone VM uses its name as host name and has a persistent disk. */
    @Test
    void aVmIsCalledByItsName() {
        WorkloadSpec spec =
                Objects.requireNonNull(Workloads.of("vm_1").vm("db", 1).spec());
        GuestConfig config =
                GuestConfigs.of(spec, root(null, List.of("/bin/a"), List.of()), GuestConfig.Scratch.KEPT, 10, null);
        assertThat(config.hostname()).isEqualTo("db");
        assertThat(config.scratch()).isEqualTo(GuestConfig.Scratch.KEPT);
        assertThat(config.scratchBytes()).isEqualTo(spec.resources().scratchBytes());
    }

    private static RootFilesystem root(@Nullable String user, List<String> entrypoint, List<String> cmd) {
        return new RootFilesystem(
                Path.of("/x"),
                "squashfs",
                "0",
                1,
                new ImageConfig("linux", "amd64", entrypoint, cmd, List.of("A=image"), "/srv", user, null, List.of()),
                UserTable.parse(
                        "root:x:0:0::/root:\napp:x:1000:1000::/home/app:\n".getBytes(StandardCharsets.UTF_8),
                        "app:x:1000:\nextra:x:2000:app\n".getBytes(StandardCharsets.UTF_8)));
    }
}
