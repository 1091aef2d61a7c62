package dev.vt.runtime.host;

/** Thrown when a host operation that a driver needs fails, such as creating a cgroup. */
public final class HostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public HostException(String message, Throwable cause) {
        super(message, cause);
    }
}
