package dev.vt.edge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.vt.edge.relay.TestBackend;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** Either end of an HTTP/1.1 connection, written and read byte for byte. */
final class RawHttp implements AutoCloseable {
    final Socket socket;
    final InputStream in;

    /** @param lines the start line and the headers */
    record Message(List<String> lines, String body) {
        int status() {
            return Integer.parseInt(lines.getFirst().split(" ")[1]);
        }

        List<String> header(String name) {
            return lines.stream()
                    .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                    .map(line -> line.substring(name.length() + 1).strip())
                    .toList();
        }
    }

    /** Handles one connection of a backend. */
    @FunctionalInterface
    interface Script {
        void run(RawHttp connection) throws IOException;
    }

    RawHttp(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(60_000);
        in = new BufferedInputStream(socket.getInputStream());
    }

    static TestBackend backend(Script script) throws IOException {
        return new TestBackend((socket, in, out) -> script.run(new RawHttp(socket)));
    }

    /** Answers each request with its tag and the request as it arrived. */
    static TestBackend mirror(String tag) throws IOException {
        return backend(connection -> {
            while (!connection.socket.isClosed()) {
                Message request = connection.read();
                connection.ok(tag + " " + String.join("\n", request.lines()) + "\n\n" + request.body());
            }
        });
    }

    void ok(String body) throws IOException {
        write("HTTP/1.1 200 OK\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
    }

    RawHttp write(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
        return this;
    }

    Message get(String host, String path) throws IOException {
        return write("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n").read();
    }

    Message readHead() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line = line(); !line.isEmpty(); line = line()) {
            lines.add(line);
        }
        return new Message(lines, "");
    }

    Message read() throws IOException {
        Message head = readHead();
        StringBuilder body = new StringBuilder();
        if (!head.header("Transfer-Encoding").isEmpty()) {
            for (String chunk = chunk(); !chunk.isEmpty(); chunk = chunk()) {
                body.append(chunk);
            }
        } else if (!head.header("Content-Length").isEmpty()) {
            body.append(text(Integer.parseInt(head.header("Content-Length").getFirst())));
        }
        return new Message(head.lines(), body.toString());
    }

    String chunk() throws IOException {
        String data = text(Integer.parseInt(line(), 16));
        line();
        return data;
    }

    String text(int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException();
        }
        return new String(bytes, ISO_8859_1);
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new EOFException();
            }
            line.append((char) c);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
