package dev.vt.distribution;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The validated options of {@code vt dev}, and the command lines of its child processes.
 *
 * @param dataDir the parent of each role's data directory
 * @param runDir the directory for sockets, whose paths must stay short (unix(7): 108 bytes)
 * @param httpPort the API port, on 127.0.0.1
 * @param grpcPort the port for the agent and the edge, on ::1
 * @param driver the agent's VM driver
 * @param kernelBundle the directory of the guest kernel
 * @param edgeAddress the address that the edge listens on
 * @param servers 1 in direct mode, or 3 in Raft mode; each server's ports are {@link #STRIDE} above the previous one's
 */
record DevOptions(
        Path dataDir,
        Path runDir,
        int httpPort,
        int grpcPort,
        String driver,
        Path kernelBundle,
        String edgeAddress,
        int servers) {
    private static final int STRIDE = 10;

    /** @param number the server's number, starting at 1 */
    InetSocketAddress httpAddress(int number) {
        return new InetSocketAddress("127.0.0.1", httpPort + STRIDE * (number - 1));
    }

    String httpText(int number) {
        return "127.0.0.1:" + httpAddress(number).getPort();
    }

    String grpcText(int number) {
        return "[::1]:" + (grpcPort + STRIDE * (number - 1));
    }

    /** Returns the URLs of all servers, in the format of {@code VT_SERVER}. */
    String urls() {
        return numbers().mapToObj(number -> "http://" + httpText(number)).collect(Collectors.joining(","));
    }

    IntStream numbers() {
        return IntStream.rangeClosed(1, servers);
    }

    static String serverName(int number) {
        return number == 1 ? "server" : "server-" + number;
    }

    Path serverDirectory(int number) {
        return dataDir.resolve(serverName(number));
    }

    List<String> serverCommand(int number) {
        List<String> command = new ArrayList<>(List.of("server", "run"));
        command.addAll(addressFlags(number));
        if (servers > 1) {
            command.addAll(List.of("--mode", "raft"));
        }
        return command;
    }

    /** Returns the command that joins an additional server, run once before its first start. */
    List<String> joinCommand(int number, Path token) {
        List<String> command = new ArrayList<>(List.of("server", "join"));
        command.addAll(addressFlags(number));
        command.addAll(List.of(
                "--server",
                grpcText(1),
                "--token-file",
                token.toString(),
                "--ca",
                serverDirectory(1).resolve("ca.pem").toString(),
                "--master-key",
                serverDirectory(1).resolve("master.key").toString(),
                "--name",
                serverName(number)));
        return command;
    }

    private List<String> addressFlags(int number) {
        List<String> flags = new ArrayList<>(List.of(
                "--data-dir",
                serverDirectory(number).toString(),
                "--listen",
                httpText(number),
                "--grpc-listen",
                grpcText(number),
                "--dev"));
        if (servers > 1) {
            flags.addAll(List.of("--raft-listen", "[::1]:" + (grpcPort + 1 + STRIDE * (number - 1))));
        }
        return flags;
    }

    private List<String> serverFlags() {
        return numbers()
                .boxed()
                .flatMap(number -> Stream.of("--server", grpcText(number)))
                .toList();
    }

    List<String> agentCommand() {
        List<String> command = new ArrayList<>(List.of(
                "agent",
                "run",
                "--data-dir",
                dataDir.resolve("agent").toString(),
                "--run-dir",
                runDir.toString(),
                "--kernel-bundle",
                kernelBundle.toString(),
                "--driver",
                driver));
        command.add("--allow-emulation");
        if (driver.equals("container")) {
            command.add("--allow-weak-isolation");
        }
        command.addAll(serverFlags());
        return command;
    }

    List<String> edgeCommand() {
        List<String> command = new ArrayList<>(List.of(
                "edge",
                "run",
                "--data-dir",
                dataDir.resolve("edge").toString(),
                "--listen-address",
                edgeAddress,
                "--unready-seconds",
                "0",
                "--drain-seconds",
                "5"));
        command.addAll(serverFlags());
        return command;
    }
}
