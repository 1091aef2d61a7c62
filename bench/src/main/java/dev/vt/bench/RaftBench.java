package dev.vt.bench;

import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.postgres.EmbeddedPostgres;
import dev.vt.eventlog.store.EventStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Compares append throughput and latency of Raft mode (three voters, each with a JVM and a PostgreSQL), a three-member
 * etcd, and direct mode. They take turns on the same machine and disk, so that background load affects all alike. The
 * vt clients are threads of the leader, as handlers are; the etcd clients use one gRPC connection. Servers are
 * long-running, so all are measured after a warm-up.
 *
 * <p>Arguments: rounds (default 5), seconds per round (default 4), directory (default: the temporary directory),
 * numbers of clients (default: 1,16,256). The etcd binary is taken from the environment variable ETCD or the path;
 * without it, the rest is still measured.
 */
public final class RaftBench {
    private static final Duration WARM_UP = Duration.ofSeconds(20);
    private static final int KILLS = 3;

    private RaftBench() {}

    /** A voter's process. */
    private static final class Voter implements AutoCloseable {
        private final Process process;
        private final Path log;
        private final BufferedReader out;
        private final Writer in;

        Voter(Path home, int number, List<Integer> ports) throws IOException {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    // The options with which the launcher starts a server.
                    "-XX:+UseSerialGC",
                    "-Xms64m",
                    "-Xmx768m",
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow",
                    "-cp",
                    System.getProperty("java.class.path"),
                    RaftBenchServer.class.getName(),
                    home.resolve("voter" + number).toString(),
                    Integer.toString(number)));
            ports.forEach(port -> command.add(port.toString()));
            log = home.resolve("voter" + number + ".log");
            process = new ProcessBuilder(command).redirectError(log.toFile()).start();
            out = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
            in = new OutputStreamWriter(process.getOutputStream(), StandardCharsets.UTF_8);
        }

        /** Returns the next line with one of the prefixes, skipping log output. */
        String expect(String... beginnings) throws IOException {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                for (String beginning : beginnings) {
                    if (line.startsWith(beginning)) {
                        return line;
                    }
                }
            }
            throw new IOException("a voter exited:\n" + Files.readString(log));
        }

        void say(String line) throws IOException {
            in.write(line + "\n");
            in.flush();
        }

        @Override
        public void close() throws IOException {
            if (process.isAlive()) {
                say("end");
            }
            process.onExit().join();
        }
    }

    public static void main(String[] args) throws Exception {
        int rounds = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        double seconds = args.length > 1 ? Double.parseDouble(args[1]) : 4;
        Path parent = Path.of(args.length > 2 ? args[2] : System.getProperty("java.io.tmpdir"));
        int[] numbersOfClients = Arrays.stream((args.length > 3 ? args[3] : "1,16,256").split(",", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
        Path home = Files.createTempDirectory(parent, "vt-raft-bench-");
        // PostgreSQL runs as an unprivileged user.
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
        PrintStream out = System.out;
        out.println("cores " + Runtime.getRuntime().availableProcessors() + ", load before " + AppendBench.load());
        List<Integer> ports = freePorts(9);
        List<AutoCloseable> running = new ArrayList<>();
        try {
            List<Voter> voters = new ArrayList<>();
            for (int i = 1; i <= 3; i++) {
                Voter voter = new Voter(home, i, ports.subList(0, 3));
                voters.add(voter);
                running.add(voter);
                voter.expect("ready");
            }
            Voter leader = leader(voters);
            EtcdMembers etcd = null;
            String program = etcdProgram();
            if (program == null) {
                out.println("no etcd: set ETCD to its path to compare");
            } else {
                etcd = new EtcdMembers(program, home, ports.subList(3, 9));
                running.add(etcd);
            }
            EmbeddedPostgres postgres =
                    EmbeddedPostgres.start(new EmbeddedPostgres.Config(home.resolve("direct"), true, true, 50));
            running.add(postgres);
            EventStore direct = EventStore.open(
                    postgres.database("bench"), ProjectionSet.EMPTY, AppendBench.SCHEMAS, EventStore.Config.DEFAULT);
            running.add(direct);
            warmUp(leader, direct);
            for (int clients : numbersOfClients) {
                Map<String, List<AppendBench.Round>> results = new TreeMap<>();
                double cpuOfRaft = 0;
                double cpuOfEtcd = 0;
                // The first turn warms up and does not count.
                for (int round = -1; round < rounds; round++) {
                    Map<String, AppendBench.Round> turn = new TreeMap<>();
                    long before = cpuMillis(voters);
                    turn.put("raft", remote(leader, clients, seconds));
                    cpuOfRaft += round < 0 ? 0 : cpuMillis(voters) - before;
                    if (etcd != null) {
                        before = etcd.cpuMillis();
                        turn.put("etcd", etcd.run(clients, seconds));
                        cpuOfEtcd += round < 0 ? 0 : etcd.cpuMillis() - before;
                    }
                    turn.put("direct", AppendBench.run(direct, clients, 1, Duration.ofMillis((long) (1000 * seconds))));
                    if (round >= 0) {
                        turn.forEach((name, result) -> results.computeIfAbsent(name, key -> new ArrayList<>())
                                .add(result));
                    }
                }
                results.forEach((name, all) -> print(out, name, clients, all));
                if (etcd != null) {
                    out.printf(
                            "raft / etcd, %d clients: %.2f times the appends, %.2f times the p99%n",
                            clients,
                            median(results, "raft", AppendBench.Round::appends)
                                    / median(results, "etcd", AppendBench.Round::appends),
                            median(results, "raft", AppendBench.Round::p99)
                                    / median(results, "etcd", AppendBench.Round::p99));
                    out.printf(
                            "CPU per append, all members together: raft %.3f ms with its clients, etcd %.3f ms without%n",
                            cpuOfRaft / appends(results, "raft", seconds),
                            cpuOfEtcd / appends(results, "etcd", seconds));
                }
            }
            for (int kill = 0; kill < KILLS; kill++) {
                killLeader(voters, home, ports.subList(0, 3), running, out);
            }
        } finally {
            for (AutoCloseable one : running.reversed()) {
                one.close();
            }
            AppendBench.delete(home);
        }
    }

    /** Until the JIT has compiled the code, an append costs tens of times as much. */
    private static void warmUp(Voter leader, EventStore direct) throws IOException, InterruptedException {
        remote(leader, 256, (double) WARM_UP.toSeconds());
        remote(leader, 1, (double) WARM_UP.toSeconds());
        AppendBench.run(direct, 256, 1, WARM_UP.dividedBy(2));
        AppendBench.run(direct, 1, 1, WARM_UP.dividedBy(2));
    }

    private static double appends(Map<String, List<AppendBench.Round>> results, String name, double seconds) {
        return results.getOrDefault(name, List.of()).stream()
                .mapToDouble(round -> round.appends() * seconds)
                .sum();
    }

    private static long cpuMillis(List<Voter> voters) throws IOException {
        long sum = 0;
        for (Voter voter : voters) {
            voter.say("cpu?");
            sum += Long.parseLong(voter.expect("cpu ").split(" ", -1)[1]);
        }
        return sum;
    }

    /** Returns a process's CPU time, which depends less on background load than throughput does. */
    static long cpuMillis(ProcessHandle process) {
        return process.info().totalCpuDuration().map(Duration::toMillis).orElse(0L);
    }

    private static double median(
            Map<String, List<AppendBench.Round>> results, String name, ToDoubleFunction<AppendBench.Round> value) {
        double[] sorted = results.getOrDefault(name, List.of()).stream()
                .mapToDouble(value)
                .sorted()
                .toArray();
        return sorted[sorted.length / 2];
    }

    /**
     * Measures the time from {@code kill -9} until another voter acknowledges an append, then restarts the killed
     * voter.
     */
    private static void killLeader(
            List<Voter> voters, Path home, List<Integer> ports, List<AutoCloseable> running, PrintStream out)
            throws IOException, InterruptedException {
        Voter old = leader(voters);
        int number = voters.indexOf(old);
        List<Voter> others = new ArrayList<>(voters);
        others.remove(old);
        long start = System.nanoTime();
        old.process.destroyForcibly().waitFor();
        remote(leader(others), 1, 0.001);
        out.printf("leader killed: writes resumed after %.2f s%n", (System.nanoTime() - start) / 1e9);
        Voter back = new Voter(home, number + 1, ports);
        running.add(back);
        voters.set(number, back);
        back.expect("ready");
    }

    private static Voter leader(List<Voter> voters) throws IOException, InterruptedException {
        while (true) {
            for (Voter voter : voters) {
                voter.say("lead?");
                if (voter.expect("leads", "follows").equals("leads")) {
                    return voter;
                }
            }
            Thread.sleep(10);
        }
    }

    private static AppendBench.Round remote(Voter leader, int clients, double seconds) throws IOException {
        leader.say("run " + clients + " " + seconds);
        String[] words = leader.expect("round ").split(" ", -1);
        double appends = Double.parseDouble(words[1]);
        return new AppendBench.Round(
                clients, 1, appends, appends, Long.parseLong(words[2]), 0, Long.parseLong(words[3]));
    }

    /** Prints the medians of the rounds and their range. */
    private static void print(PrintStream out, String name, int clients, List<AppendBench.Round> rounds) {
        List<AppendBench.Round> sorted = rounds.stream()
                .sorted(Comparator.comparingDouble(AppendBench.Round::appends))
                .toList();
        out.printf(
                "%-7s %4d clients %9.0f appends/s (%.0f-%.0f)  p50 %7.2f ms  p99 %7.2f ms  load %s%n",
                name,
                clients,
                sorted.get(sorted.size() / 2).appends(),
                sorted.getFirst().appends(),
                sorted.getLast().appends(),
                median(rounds.stream().map(AppendBench.Round::p50).sorted().toList()) / 1e6,
                median(rounds.stream().map(AppendBench.Round::p99).sorted().toList()) / 1e6,
                AppendBench.load());
    }

    private static double median(List<Long> sorted) {
        return sorted.get(sorted.size() / 2);
    }

    private static @Nullable String etcdProgram() {
        String named = System.getenv("ETCD");
        if (named != null) {
            return named;
        }
        for (String directory : System.getenv("PATH").split(":", -1)) {
            Path candidate = Path.of(directory, "etcd");
            if (Files.isExecutable(candidate)) {
                return candidate.toString();
            }
        }
        return null;
    }

    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
            sockets.add(socket);
            ports.add(socket.getLocalPort());
        }
        for (ServerSocket socket : sockets) {
            socket.close();
        }
        return ports;
    }
}
