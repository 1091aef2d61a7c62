package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.testing.KernelBundles;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.WorkloadSpec.Bind;
import dev.vt.kernel.SharedVolumes;
import dev.vt.runtime.host.HostCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SharedVolumesOnQemuTest extends NodeWithSharedVolumes {
    @Test
    @Tag("matrix")
    void theServerEnforcesReadOnlyAccessAndRefusesOtherAddresses() throws Exception {
        Workloads reader = client(2, "0", List.of());
        send(holder(1), with(reader, "web", new Bind(SharedVolumes.ROOT + "a", "", "/www", true, false, true)));
        server.awaitStatus(reader.id(), "ready", TWO_BOOTS);
        assertThat(run(reader, "mount -o remount,rw /www && grep ' /www ' /proc/mounts; touch /www/a 2>&1"))
                .contains("nfs4 rw,", "Read-only");

        Path modules = directory.resolve("modules");
        HostCommand.run(List.of(
                "rdsquashfs",
                "-q",
                "-u",
                "/",
                "-p",
                modules.toString(),
                KernelBundles.find().resolve("nfs.squashfs").toString()));
        String mount =
                "mkdir /m; timeout 20 busybox mount -t nfs4 -o ro,vers=4.2,proto=tcp6,clientaddr=::,addr=%1$s [%1$s]:/a /m; grep -c ' /m ' /proc/mounts"
                        .formatted(address(writer(1)));
        assertThat(run(reader, mount)).isEqualTo("1\n");
        send(holder(1));
        server.awaitStatus(reader.id(), "stopped", BOOT);

        Workloads other = client(3, "0", list(modules));
        send(holder(1), with(other, "other"));
        server.awaitStatus(other.id(), "ready", TWO_BOOTS);
        assertThat(run(other, "cd /extra; for m in $(cat client); do insmod $m; done; ls /sys/module"))
                .contains("nfsv4");
        assertThat(run(other, mount)).isEqualTo("0\n");
    }
}
