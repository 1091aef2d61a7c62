package dev.vt.overlay.filter;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Opens TCP listeners and connections in other network namespaces, using short Python scripts. */
final class TcpProbe implements AutoCloseable {
    private static final String LISTEN = """
            import socket, sys
            sockets = []
            for port in sys.argv[1:]:
                s = socket.socket(socket.AF_INET6)
                s.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                s.bind(('::', int(port)))
                s.listen(64)
                sockets.append(s)
            print('listening', flush=True)
            sys.stdin.read()
            """;
    private static final String CONNECT = """
            import errno, select, socket, sys, time
            waiting = {}
            for target in sys.argv[2:]:
                address, port = target.split('|')
                s = socket.socket(socket.AF_INET6 if ':' in address else socket.AF_INET)
                s.setblocking(False)
                if s.connect_ex((address, int(port))) in (0, errno.EINPROGRESS):
                    waiting[s] = target
            end = time.monotonic() + float(sys.argv[1])
            while waiting and time.monotonic() < end:
                _, ready, _ = select.select([], list(waiting), [], 0.02)
                for s in ready:
                    target = waiting.pop(s)
                    if s.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR) == 0:
                        print(target)
                    s.close()
            """;
    private static final String ECHO = """
            import socket, sys, threading
            s = socket.socket(socket.AF_INET6)
            s.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            s.bind(('::', int(sys.argv[1])))
            s.listen(64)
            print('listening', flush=True)
            def serve(c):
                while data := c.recv(100):
                    c.sendall(data)
            while True:
                threading.Thread(target=serve, args=(s.accept()[0],), daemon=True).start()
            """;
    private static final String TALK = """
            import socket, sys
            s = socket.create_connection((sys.argv[1], int(sys.argv[2])), 5)
            s.settimeout(1.5)
            print('listening', flush=True)
            for line in sys.stdin:
                try:
                    s.sendall(b'x')
                    print('heard' if s.recv(1) == b'x' else 'ended', flush=True)
                except TimeoutError:
                    print('silence', flush=True)
                except ConnectionResetError:
                    print('ended', flush=True)
            """;
    private final List<Process> listeners = new ArrayList<>();

    /** @param inside the command prefix that enters the namespace */
    void listen(List<String> inside, Integer... ports) throws IOException {
        List<String> argv = new ArrayList<>(inside);
        argv.addAll(List.of("python3", "-c", LISTEN));
        for (Integer port : ports) {
            argv.add(port.toString());
        }
        start(argv);
    }

    /** Starts an echo server. */
    void echo(List<String> inside, int port) throws IOException {
        List<String> argv = new ArrayList<>(inside);
        argv.addAll(List.of("python3", "-c", ECHO, Integer.toString(port)));
        start(argv);
    }

    /** Opens a connection to an echo server. */
    Connection open(List<String> inside, String address, int port) throws IOException {
        List<String> argv = new ArrayList<>(inside);
        argv.addAll(List.of("python3", "-c", TALK, address, Integer.toString(port)));
        return start(argv);
    }

    /** A line-oriented client process. */
    record Connection(Process process, BufferedReader reader) implements AutoCloseable {
        /** Sends a line and returns whether it is echoed. */
        boolean isEchoed() throws IOException {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
            return "heard".equals(reader.readLine());
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }

    private Connection start(List<String> argv) throws IOException {
        Process process = new ProcessBuilder(argv).redirectErrorStream(true).start();
        listeners.add(process);
        BufferedReader reader =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        String line = reader.readLine();
        if (!"listening".equals(line)) {
            throw new IOException("no listener: " + line);
        }
        return new Connection(process, reader);
    }

    /**
     * @param targets each {@code address|port}
     * @return the targets that accept a connection within the limit
     */
    static Set<String> connect(List<String> inside, String limitSeconds, List<String> targets)
            throws IOException, InterruptedException {
        List<String> argv = new ArrayList<>(inside);
        argv.addAll(List.of("python3", "-c", CONNECT, limitSeconds));
        argv.addAll(targets);
        Process process = new ProcessBuilder(argv).redirectErrorStream(true).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (!process.waitFor(10, TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new IOException("probe failed: " + out);
        }
        return new TreeSet<>(out.lines().toList());
    }

    @Override
    public void close() {
        for (Process process : listeners) {
            process.destroyForcibly().onExit().join();
        }
    }
}
