package dev.vt.control.alerts.channel;

/** A destination is not allowed, or did not accept a message. The message is shown to users, and contains no secret. */
public final class DestinationException extends Exception {
    private static final long serialVersionUID = 1;

    public DestinationException(String message) {
        super(message);
    }
}
