package dev.vt.runtime.channel;

/** Thrown when the host cannot provide a guest's secrets. The detail is the code reported in the instance's status. */
public final class SecretsUnavailableException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String detail;

    /** @param detail for example {@code servers_unreachable} */
    public SecretsUnavailableException(String detail) {
        super(detail);
        this.detail = detail;
    }

    public String detail() {
        return detail;
    }
}
