package dev.vt.runtime.qemu;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.host.NetworkNamespace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The jail of a real QEMU process. */
@Tag("roles")
class QemuSandboxTest {
    @TempDir
    static Path directory;

    @RegisterExtension
    static final QemuHost HOST = new QemuHost("sandbox", 68_100, () -> directory);

    /** What an attacker who escapes from a guest into QEMU has access to. */
    @Test
    void aVmmHasAUserOfItsOwnNoRightsAndOnlyItsOwnFiles() throws Exception {
        try (VmDriver driver = HOST.newDriver()) {
            List<Object> users = new ArrayList<>();
            for (String id : List.of(QemuHost.PREFIX + "one", QemuHost.PREFIX + "two")) {
                driver.create(
                        QemuHost.withDisk(id, Files.write(directory.resolve(id + ".raw"), new byte[4096]), false));
                Path process = Path.of("/proc", HOST.pid(id));
                users.add(Files.getAttribute(process, "unix:uid"));
                assertThat(Files.readAllLines(process.resolve("status")))
                        .contains(
                                "CapPrm:\t0000000000000000",
                                "CapBnd:\t0000000000000000",
                                "NoNewPrivs:\t1",
                                "Seccomp:\t2");
                assertThat(process.resolve("root/dev").toFile().list()).isSubsetOf("kvm", "null", "urandom");
                String bundle = QemuHost.BUNDLE.toRealPath().toString();
                assertThat(openFiles(process))
                        .isNotEmpty()
                        .allMatch(file -> file.contains(id) || file.startsWith(bundle) || file.startsWith("/dev/"));
            }
            assertThat(users).doesNotHaveDuplicates().doesNotContain(0);
            driver.list().forEach(vm -> driver.destroy(vm.id()));
        }
    }

    /** A shell with QEMU's privileges tries to escape the jail and prints what succeeded (ADR 168). */
    @Test
    void theVmmSandboxHidesTheHostAndCannotMisleadTheAgent() throws Exception {
        String id = QemuHost.PREFIX + "broken";
        String tap = "vtq" + ProcessHandle.current().pid();
        try (VmDriver driver = HOST.newDriver();
                ServerSocket service = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            String owner = Integer.toString(driver.tapOwner(id).orElseThrow());
            NetworkNamespace.OWN.run("ip", "tuntap", "add", "dev", tap, "mode", "tap", "user", owner);
            List<VmSpec.Nic> nics = List.of(new VmSpec.Nic(tap, "02:00:00:00:00:07", 1420));
            driver.create(new VmSpec(id, "boot_1", QemuHost.BUNDLE, 1, 128L << 20, 100, List.of(), nics, Map.of()));
            String user = Files.getAttribute(Path.of("/proc", HOST.pid(id)), "unix:uid")
                    .toString();
            String attempts = """
                    try() { if eval "$1" > /dev/null 2>&1; then echo "$1"; fi; }
                    try 'test -S qmp'
                    try 'grep qemu /proc/1/cmdline'
                    try 'grep java /proc/*/comm'
                    try 'cat /etc/passwd'
                    try 'cat ../../../../../../../etc/passwd'
                    try 'ls /run || ls /tmp || ls /var'
                    try 'touch /x || touch /usr/x || touch /dev/x || touch x'
                    try 'rm -f process'
                    try 'ln -sf /etc/shadow qemu.log'
                    try 'ln -sf ../other/ctl ctl'
                    try 'chmod 777 .'
                    try 'unshare --user true'
                    try 'bash -c "echo > /dev/tcp/127.0.0.1/%d"'
                    try 'grep vt /proc/net/dev'
                    try 'test -e /dev/net/tun'
                    """.formatted(service.getLocalPort());
            String enter = "nsenter --mount --net --pid --ipc --root --wd -t $1 -S $2 -G $2 sh -c \"$3\"";
            String worked = HostCommand.run(List.of("sh", "-c", enter, "sh", HOST.pid(id), user, attempts));
            driver.destroy(id);
            assertThat(worked.lines()).containsExactly("test -S qmp", "grep qemu /proc/1/cmdline");
        } finally {
            NetworkNamespace.OWN.removeDevice(tap);
        }
    }

    private static List<String> openFiles(Path process) throws IOException {
        List<String> files = new ArrayList<>();
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            for (Path descriptor : descriptors.filter(Files::isRegularFile).toList()) {
                files.add(Files.readSymbolicLink(descriptor).toString());
            }
        }
        return files;
    }
}
