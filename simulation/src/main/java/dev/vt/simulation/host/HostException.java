package dev.vt.simulation.host;

/** Thrown if the harness cannot set up or control a host. It does not indicate a bug in vt. */
public final class HostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public HostException(String message) {
        super(message);
    }

    public HostException(String message, Throwable cause) {
        super(message, cause);
    }
}
