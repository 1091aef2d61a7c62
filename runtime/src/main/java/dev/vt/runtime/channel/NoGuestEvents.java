package dev.vt.runtime.channel;

import java.util.List;

/**
 * Ignores a guest's events, for a channel opened for a single request. It acknowledges no log records, so the next
 * channel receives all of them.
 *
 * @param reason the detail reported if the guest requests secrets
 */
public record NoGuestEvents(String reason) implements GuestEvents {
    @Override
    public void status(GuestStatus status) {}

    @Override
    public long logStoredUpTo() {
        return 0;
    }

    @Override
    public void log(List<LogRecord> records) {}

    @Override
    public byte[] secrets() throws SecretsUnavailableException {
        throw new SecretsUnavailableException(reason);
    }

    @Override
    public void lost(ChannelException cause) {}
}
