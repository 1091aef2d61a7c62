package dev.vt.simulation.load;

/** Thrown if a healthy cluster fails a request that the harness depends on. */
public final class LoadException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public LoadException(String message) {
        super(message);
    }
}
