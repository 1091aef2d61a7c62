package dev.vt.agent;

import static dev.vt.agent.AgentOnVms.BOOT;
import static dev.vt.agent.AgentOnVms.NODE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.proto.InstanceStatus;
import dev.vt.images.ImageConfig;
import dev.vt.images.layout.LayoutWriter;
import dev.vt.runtime.host.HostCommand;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** One boot of a non-root image that relies on what Docker provides, checked from the host and from inside. Needs musl-gcc. */
final class StockImageScenario {
    private static final String ID = "inst_%026d".formatted(AgentOnVms.PID + 7);
    private static final String PASSWORD = " s3cret 'value' \"$HOME\"\\n\nsecond line é\n";
    private static final int CAP_NET_RAW = 1 << 13;

    /** Starts a server on each line that is written to a pipe. */
    private static final String ENTRYPOINT = """
            #!/bin/sh
            echo "arguments: $*" > /dev/stdout
            echo "reopened stderr" > /proc/self/fd/2
            printf %s "$db__password" > /tmp/seen-by-process
            trap 'echo got the signal of the image; exit 0' 37
            mkfifo /tmp/servers
            (while read -r line; do tool serve $line > "/tmp/$line" & done) <> /tmp/servers &
            tool serve 127.0.0.1 "$PORT" &
            echo $! > /tmp/loopback.pid
            wait
            """;

    private final AgentOnVms node;
    private final Workloads web;
    private final boolean vm;

    StockImageScenario(AgentOnVms node) throws IOException, InterruptedException {
        this.node = node;
        this.vm = !node.driver().equals("container");
        ImageConfig config = new ImageConfig(
                "linux",
                "amd64",
                List.of("/entrypoint"),
                List.of("from", "image"),
                List.of("PATH=/bin", "PORT=3000", "http_proxy=image"),
                "/private/work",
                "app",
                "SIGRTMIN+3",
                List.of());
        this.web = node.images.workload(ID, content(node.directory), config, node.directory);
    }

    private static LayoutWriter content(Path directory) throws IOException {
        Path source = directory.resolve("tool.c");
        Path tool = directory.resolve("tool");
        try (InputStream in = StockImageScenario.class.getResourceAsStream("/stock-image-tool.c")) {
            Files.copy(Objects.requireNonNull(in), source);
        }
        HostCommand.run(List.of("musl-gcc", "-static", "-o", tool.toString(), source.toString()));
        // struct vfs_cap_data, revision 2, effective.
        byte[] netRaw = ByteBuffer.allocate(20)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(0x02000001)
                .putInt(CAP_NET_RAW)
                .array();
        LayoutWriter image = new LayoutWriter()
                .file("/bin/busybox", Path.of("/bin/busybox"), 0755)
                .file("/bin/tool", tool, 0755)
                .file("/bin/setuid-tool", tool, 04755)
                .file("/bin/capable-tool", tool, 0755)
                .xattrs("/bin/capable-tool", Map.of("security.capability", netRaw))
                .file("/entrypoint", ENTRYPOINT.getBytes(UTF_8), 0755)
                .file("/etc/passwd", "root:x:0:0::/root:\napp:x:1000:1000::/home/app:\n".getBytes(UTF_8), 0644)
                .file("/etc/group", "app:x:1000:\nextra:x:2000:app\n".getBytes(UTF_8), 0644)
                .directory("/private", 0700)
                .directory("/private/work", 0755)
                .directory("/tmp", 01777)
                .file("/tmp/built", "in tmp\n".getBytes(UTF_8), 0644)
                .directory("/run", 0755)
                .owner("/run", 1000, 1000)
                .file("/run/built", "in run\n".getBytes(UTF_8), 0644);
        for (String applet : List.of("sh", "cat", "mkfifo", "base64", "stat", "id", "nc", "grep", "tr")) {
            image.symlink("/bin/" + applet, "busybox");
        }
        return image;
    }

    void run() throws Exception {
        start();
        aListenerOnLoopbackIsReportedAndNotExposed();
        aListenerOnIpv4Serves();
        anIpv6SocketOfTheProcessTakesThePortOver();
        theProcessHasItsEnvironment();
        theFilesAndPrivilegesAreTheImages();
        secretsArriveByteForByteAndAreStoredNowhere();
        node.server.send(Workloads.plan(NODE, 2, false, web.desired(2, DesiredState.STOPPED)));
        node.server.awaitStatus(ID, "stopped", BOOT);
        assertThat(node.lines(ID, "logs_end"))
                .contains("arguments: from manifest", "reopened stderr", "got the signal of the image")
                .anyMatch(line -> line.contains("secret BINARY is not in the environment"));
    }

    private void start() {
        String secrets = "# VT_SECRETS_V1\nBINARY=base64:AP8=\ndb__password=base64:%s\ndiscovery.type=single-node\n"
                .formatted(base64(PASSWORD));
        node.server.secrets.put("secver_1", secrets.getBytes(UTF_8));
        WorkloadSpec.Prestart prestart = new WorkloadSpec.Prestart(
                List.of(
                        "sh",
                        "-c",
                        "printf %s \"$db__password\" > /tmp/seen-by-prestart; printf %s \"$0\" > /tmp/argument",
                        "${secret:db__password}"),
                30);
        node.server.send(Workloads.plan(
                NODE,
                1,
                false,
                web.running(
                        new WorkloadSpec.Process(
                                List.of(),
                                null,
                                Map.of("http_proxy", "manifest"),
                                null,
                                List.of(prestart),
                                List.of("from", "manifest"),
                                List.of(
                                        new WorkloadSpec.File("/etc/app/password", "${secret:db__password}", false),
                                        new WorkloadSpec.File(
                                                "/bin/mode", "#!/bin/sh\necho ${secret:discovery.type}", true))),
                        new WorkloadSpec.Secrets(
                                true, "secver_1", true, true, null, List.of("db__password", "discovery.type")),
                        new WorkloadSpec.Startup(120, 80, true),
                        80)));
    }

    private void aListenerOnLoopbackIsReportedAndNotExposed() throws IOException {
        InstanceStatus status = Await.value(
                "the reason",
                BOOT,
                () -> node.server.statuses.stream()
                        .filter(each -> !List.of("", "port_not_listening").contains(each.getReasonCode()))
                        .findFirst());
        assertThat(status.getReasonCode()).as("%s", node.agent.log()).isEqualTo("listens_on_loopback");
        assertThat(status.getStatus()).isEqualTo("booting");
        assertThat(status.getDetail()).contains("127.0.0.1:80", "0.0.0.0:80");
        assertThatThrownBy(() -> greeting(80)).isInstanceOf(ConnectException.class);
        assertThat(node.server.statuses).noneMatch(each -> each.getStatus().equals("ready"));
        shell("kill $(cat /tmp/loopback.pid)");
    }

    private void aListenerOnIpv4Serves() throws Exception {
        serve("0.0.0.0 80");
        node.server.awaitStatus(ID, "ready", BOOT);
        assertThat(greeting(80))
                .as("a remote client is not on loopback")
                .matches("0\\.0\\.0\\.0 172\\.17\\.\\d+\\.\\d+")
                .isEqualTo(greeting(80));
        for (String local : List.of("localhost", "127.0.0.1", "::1")) {
            assertThat(shell("nc " + local + " 80 < /dev/null")).as(local).isEqualTo("0.0.0.0 127.0.0.1\n");
        }

        // More than all socket buffers hold, and the answer continues after the client's half-close.
        byte[] sent = new byte[8 << 20];
        new Random(1).nextBytes(sent);
        try (Socket socket = connect(80)) {
            FutureTask<Boolean> writing = new FutureTask<>(() -> {
                socket.getOutputStream().write(sent);
                socket.shutdownOutput();
                return true;
            });
            Thread.startVirtualThread(writing);
            byte[] received = socket.getInputStream().readAllBytes();
            assertThat(writing.get()).isTrue();
            int start = greeting(80).length() + 1;
            assertThat(Arrays.mismatch(received, start, received.length, sent, 0, sent.length))
                    .isEqualTo(-1);
        }

        serve("0.0.0.0 9000");
        assertThat(awaitGreeting(9000)).as("a port that is not declared").startsWith("0.0.0.0 ");
        serve("172.17.0.2 9001");
        assertThat(awaitGreeting(9001)).as("the IPv4 address of the hostname").startsWith("172.17.0.2 ");
    }

    private void anIpv6SocketOfTheProcessTakesThePortOver() throws Exception {
        serve(":: 9000");
        try (Socket socket = connect(9000)) {
            socket.shutdownOutput();
            String[] words = new String(socket.getInputStream().readAllBytes(), UTF_8)
                    .strip()
                    .split(" ", 2);
            assertThat(words[0]).isEqualTo("::");
            assertThat(InetAddress.ofLiteral(words[1])).isEqualTo(socket.getLocalAddress());
        }
        serve("::1 80");
        assertThat(awaitGreeting(80))
                .as("a socket on ::1 leaves the rest to init")
                .startsWith("0.0.0.0 ");
    }

    private void theProcessHasItsEnvironment() {
        String hostname = ID.replace('_', '-');
        assertThat(shell("cat /proc/$$/environ | tr '\\0' '\\n'; true").lines())
                .contains(
                        "PORT=80",
                        "HOME=/home/app",
                        "HOSTNAME=" + hostname,
                        "http_proxy=manifest",
                        "discovery.type=single-node");
        assertThat(shell("grep $HOSTNAME /etc/hosts")).contains("172.17.0.2 " + hostname);
        assertThat(
                        shell(
                                "pwd -P; umask; grep Groups /proc/self/status; echo exec > /dev/stdout; tool ping && echo ping"))
                .isEqualToIgnoringWhitespace("/private/work 0022 Groups: 1000 2000 exec ping");
    }

    private void theFilesAndPrivilegesAreTheImages() {
        assertThat(shell("cat /tmp/built /run/built; stat -c '%a %u' /tmp /run; stat -fc %T /run/secrets /dev/shm"))
                .isEqualTo("in tmp\nin run\n1777 0\n755 1000\ntmpfs\ntmpfs\n");
        assertThat(shell("cat /proc/mounts")).doesNotContain(" /tmp ").contains(" /dev/mqueue mqueue ");
        assertThat(shell("tool privileges")).isEqualTo("euid=1000 capabilities=0\n");
        if (vm) {
            assertThat(shell("setuid-tool privileges")).startsWith("euid=0 ");
            assertThat(shell("capable-tool privileges"))
                    .isEqualTo("euid=1000 capabilities=%x\n".formatted(CAP_NET_RAW));
        }
    }

    private void secretsArriveByteForByteAndAreStoredNowhere() throws IOException {
        for (String source : List.of(
                "cat /tmp/seen-by-process",
                "cat /tmp/seen-by-prestart",
                "cat /tmp/argument",
                "cat /etc/app/password",
                "printf %s \"$db__password\"",
                "cat /run/secrets/db__password")) {
            assertThat(shell(source + " | base64 -w0").strip()).as(source).isEqualTo(base64(PASSWORD));
        }
        assertThat(shell("base64 /run/secrets/BINARY; stat -c '%a %u' /run/secrets/BINARY /run/secrets/platform.env"))
                .isEqualTo("AP8=\n400 1000\n400 1000\n");
        assertThat(shell("mode; stat -Lc '%a %u' /etc/app/password; stat -fc %T /etc/app/password"))
                .isEqualTo("single-node\n600 1000\ntmpfs\n");
        // The node's own copy is in the secrets directory; the scratch disk holds what the process itself wrote.
        List<File> files = Stream.of(node.directory.resolve("data"), node.runDir)
                .flatMap(root -> smallFiles(root.toFile()))
                .filter(file -> !file.getPath().contains("/secrets/"))
                .toList();
        assertThat(files).anyMatch(file -> file.getPath().contains("objects/instance"));
        for (File file : files) {
            assertThat(Files.readString(file.toPath(), StandardCharsets.ISO_8859_1))
                    .as(file.getPath())
                    .doesNotContain("s3cret", base64(PASSWORD), "single-node");
        }
    }

    private static Stream<File> smallFiles(File file) {
        return file.isFile()
                ? Stream.of(file).filter(each -> each.length() < 1 << 20)
                : Stream.ofNullable(file.listFiles()).flatMap(Stream::of).flatMap(StockImageScenario::smallFiles);
    }

    /** @param server address and port, separated by a space */
    private void serve(String server) {
        shell("echo '" + server + "' > /tmp/servers");
        Await.until(
                "a server on " + server,
                BOOT,
                () -> shell("cat '/tmp/" + server + "'").equals("listening\n"));
    }

    private String shell(String script) {
        return node.shell(ID, script);
    }

    private String awaitGreeting(int port) {
        return Await.value("an answer on port " + port, BOOT, () -> {
            try {
                return Optional.of(greeting(port));
            } catch (IOException e) {
                return Optional.empty();
            }
        });
    }

    private String greeting(int port) throws IOException {
        try (Socket socket = connect(port)) {
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), UTF_8).strip();
        }
    }

    private Socket connect(int port) throws IOException {
        Socket socket = new Socket();
        socket.setSoTimeout(Math.toIntExact(BOOT.toMillis()));
        socket.connect(new InetSocketAddress(InetAddress.ofLiteral(web.address()), port), 10_000);
        return socket;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
