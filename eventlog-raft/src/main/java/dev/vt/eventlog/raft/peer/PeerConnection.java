package dev.vt.eventlog.raft.peer;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * Reads and writes frames on one socket, on the client or server side. One thread reads; any thread may write a frame
 * or close it.
 */
final class PeerConnection implements Closeable {
    /** "vtr" and the version of the protocol. */
    static final int PROTOCOL = 0x76747201;

    /** Larger than any message that a leader sends; see {@code RaftSettings}. */
    static final int MAX_FRAME = 32 * 1024 * 1024;

    private static final byte DONE = 0;
    private static final byte FAILED = 1;
    private static final int HEADER = 5;

    /**
     * One frame.
     *
     * @param kind the byte after the length
     */
    record Frame(byte kind, ByteString message) {}

    private final Socket socket;
    private final DataInputStream in;
    private final OutputStream out;

    /** @param socket connected; closed with this */
    PeerConnection(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 64 * 1024));
        this.out = socket.getOutputStream();
    }

    /** Sends the four-byte protocol identifier, as the client. */
    void greet() throws IOException {
        out.write(ByteBuffer.allocate(4).putInt(PROTOCOL).array());
    }

    /** Reads and checks the protocol identifier, as the server. */
    void expectGreeting() throws IOException {
        int greeting = in.readInt();
        if (greeting != PROTOCOL) {
            throw new IOException("not the protocol of this version: " + Integer.toHexString(greeting));
        }
    }

    /**
     * Sends a request and waits for the response.
     *
     * @throws PeerRefusalException if the peer responded with an error; the connection stays usable
     * @throws IOException if there was no response; the connection is then unusable
     */
    ByteString call(PeerCall call, MessageLite request) throws IOException {
        write(call.code(), request);
        Frame answer = read();
        if (answer.kind() == DONE) {
            return answer.message();
        }
        throw new PeerRefusalException(answer.message().toStringUtf8());
    }

    void answer(MessageLite message) throws IOException {
        write(DONE, message);
    }

    void refuse(String reason) throws IOException {
        byte[] text = reason.getBytes(StandardCharsets.UTF_8);
        write(ByteBuffer.allocate(HEADER + text.length)
                .putInt(text.length)
                .put(FAILED)
                .put(text)
                .array());
    }

    private void write(byte kind, MessageLite message) throws IOException {
        int size = message.getSerializedSize();
        if (size > MAX_FRAME) {
            throw new IOException("a message of " + size + " bytes");
        }
        byte[] frame = new byte[HEADER + size];
        ByteBuffer.wrap(frame).putInt(size).put(kind);
        CodedOutputStream fields = CodedOutputStream.newInstance(frame, HEADER, size);
        message.writeTo(fields);
        fields.checkNoSpaceLeft();
        write(frame);
    }

    private synchronized void write(byte[] frame) throws IOException {
        out.write(frame);
        out.flush();
    }

    /** @throws java.io.EOFException if the other side has closed */
    Frame read() throws IOException {
        int size = in.readInt();
        if (size < 0 || size > MAX_FRAME) {
            throw new IOException("a frame of " + size + " bytes");
        }
        byte kind = in.readByte();
        // Do not allocate the announced size up front; the bytes may never arrive.
        byte[] message = in.readNBytes(size);
        if (message.length < size) {
            throw new IOException("the connection was closed within a frame");
        }
        return new Frame(kind, UnsafeByteOperations.unsafeWrap(message));
    }

    /** Closes the socket. Blocked reads and writes throw. */
    @Override
    public void close() throws IOException {
        socket.close();
    }
}
