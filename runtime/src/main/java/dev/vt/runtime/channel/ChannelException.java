package dev.vt.runtime.channel;

import org.jspecify.annotations.Nullable;

/** Thrown when an operation on the control channel or one of its streams fails. */
public final class ChannelException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The detail of a {@code HANDSHAKE} failure if no HELLO arrived in time. */
    public static final String HELLO_TIMEOUT = "hello_timeout";

    /** The category of the failure. */
    public enum Kind {
        /** No HELLO arrived before the deadline, or it named another instance or boot. */
        HANDSHAKE,
        /** No common protocol version. */
        INIT_PROTOCOL,
        /** Init refused the config. */
        CONFIG_INVALID,
        /** The guest violated the protocol. */
        VIOLATION,
        /** The transport ended or failed, or pings stayed unanswered. */
        LOST,
        /** The peer refused or reset this stream; {@link #detail} has the reason. */
        STREAM_RESET,
        /** {@link GuestChannel#close} was called. */
        CLOSED
    }

    private final Kind kind;
    private final String detail;

    /** @param detail a short code, for example {@code busy} or {@code config_invalid} */
    public ChannelException(Kind kind, String detail, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.detail = detail;
    }

    ChannelException(Kind kind, String detail, String message) {
        this(kind, detail, message, null);
    }

    public Kind kind() {
        return kind;
    }

    public String detail() {
        return detail;
    }
}
