package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.testing.KernelBundles;
import dev.vt.agent.testing.Workloads;
import dev.vt.images.ImageConfig;
import dev.vt.images.layout.LayoutWriter;
import dev.vt.runtime.host.HostCommand;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Runs the container launcher inside a VM, whose kernel is Debian's and whose root has every capability. With Debian
 * 12's Linux 6.1 this covers the image's owners without an idmapped mount. It also covers growing a mounted volume,
 * which a restricted test host may not allow.
 */
class ContainersOnGuestKernelTest extends NodeWithVolumes {
    @Test
    void launcherShiftsOwnersAndConvertsGrowsAndFreezesAVolume() throws Exception {
        Path script = directory.resolve("container-host.sh");
        Path root = directory.resolve("root");
        try (InputStream source = getClass().getResourceAsStream("/container-host.sh")) {
            Files.copy(Objects.requireNonNull(source), script);
        }
        HostCommand.run(List.of("sh", script.toString(), KernelBundles.find().toString(), root.toString()));
        ImageConfig config = new ImageConfig(
                "linux",
                "amd64",
                List.of("/bin/busybox"),
                List.of("httpd", "-f", "-p", "8080"),
                List.of("PATH=/bin"),
                "/",
                "0",
                null,
                List.of());
        Workloads host = images.workload(writer(1).id(), new LayoutWriter().tree(root, ""), config, directory)
                .memory(256L << 20)
                .tcpHealth(8080);
        plan(List.of(), host.running(1));
        server.awaitStatus(host.id(), "ready", BOOT);
        assertThat(run(host, "/start 2>&1")).isEqualTo("""
                secret
                changed
                / 0:0
                private 1000:1001
                /data/note 1000:1001
                2700
                from a vm
                1
                1
                frozen
                finished
                """);
    }
}
