package dev.vt.cli.doctor;

import dev.vt.cli.doctor.DoctorCommand.Check;
import dev.vt.kernel.HostFirewalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks for host firewall rules that the operator has to change. The agent handles Docker's and ufw's forwarding. */
final class FirewallChecks {
    private static final String NAME = "firewall";
    private static final List<String> PORTS =
            List.of("80/tcp", "443/tcp", "8440/tcp", "8441/tcp", "7403:7404/udp", "7410/tcp", "51820/udp");
    private static final Pattern EDGE_SOCKET = Pattern.compile(
            "^(tcp|udp) +\\S+ +\\d+ +\\d+ +(?!127\\.|\\[::1]|\\[::ffff:127\\.)\\S+:(\\d+) .*/vt-edge\\.service",
            Pattern.MULTILINE);
    private static final Path PROGRAMS = Path.of("/usr/sbin");
    private static final int TIMEOUT_SECONDS = 20;

    private FirewallChecks() {}

    static List<Check> all() {
        return all(FirewallChecks::run, Files.isExecutable(PROGRAMS.resolve("ufw")));
    }

    /** @param run runs a command line and returns its output, or throws {@link UncheckedIOException} */
    static List<Check> all(Function<List<String>, String> run, boolean hasUfw) {
        List<Check> checks = new ArrayList<>();
        try {
            HostFirewalls.conflicts(run).forEach(found -> checks.add(Check.fail(NAME, found.cause(), found.fix())));
            if (hasUfw) {
                checks.addAll(ufw(run.apply(List.of("ufw", "status", "verbose")), edgePorts(run)));
            }
        } catch (UncheckedIOException e) {
            checks.add(
                    Check.warn(NAME, "cannot read the rules: this needs root and nftables", "sudo vt doctor --host"));
        }
        return checks.isEmpty() ? List.of(Check.ok(NAME, "no conflicting nftables or ufw rules found")) : checks;
    }

    /** Returns the ports on which the edge listens outside loopback, which include those of TCP and UDP routes. */
    private static List<String> edgePorts(Function<List<String>, String> run) {
        try {
            return EDGE_SOCKET
                    .matcher(run.apply(List.of("ss", "-Hlntu", "--cgroup")))
                    .results()
                    .map(socket -> socket.group(2) + "/" + socket.group(1))
                    .toList();
        } catch (UncheckedIOException withoutSs) {
            return List.of();
        }
    }

    private static List<Check> ufw(String status, List<String> edgePorts) {
        if (!status.contains("Status: active") || status.contains("allow (incoming)")) {
            return List.of();
        }
        List<String> closed = Stream.concat(PORTS.stream(), edgePorts.stream())
                .distinct()
                .filter(port -> !allows(status, port))
                .toList();
        if (closed.isEmpty()) {
            return List.of();
        }
        return List.of(Check.warn(
                NAME,
                "ufw has no rule that names " + String.join(", ", closed) + "; allow those that this machine serves",
                closed.stream().map(port -> "ufw allow " + port).collect(Collectors.joining(" && "))));
    }

    /** Matches {@code 443}, {@code 443/tcp} and {@code 80,443/tcp} in the first column. */
    private static boolean allows(String status, String port) {
        String[] parts = port.split("/", 2);
        String rule = "^(\\S+ )?([\\d:]+,)*" + parts[0] + "(,[\\d:]+)*(/" + parts[1] + ")? .*(ALLOW|LIMIT) IN";
        return Pattern.compile(rule, Pattern.MULTILINE).matcher(status).find();
    }

    private static String run(List<String> argv) {
        List<String> command = new ArrayList<>(argv);
        Path program = PROGRAMS.resolve(argv.getFirst()); // not on the PATH of an ordinary user
        if (Files.isExecutable(program)) {
            command.set(0, program.toString());
        }
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("LC_ALL", "C");
        try {
            Process process = builder.start();
            process.onExit()
                    .completeOnTimeout(process, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .thenAccept(FirewallChecks::kill);
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException(argv.getFirst() + " failed");
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Uses the handle, because destroying the process would also discard its unread output. */
    private static void kill(Process process) {
        process.toHandle().destroyForcibly();
    }
}
