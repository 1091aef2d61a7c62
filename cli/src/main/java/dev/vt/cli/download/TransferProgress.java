package dev.vt.cli.download;

import dev.vt.cli.core.Session;
import dev.vt.cli.output.Text;
import java.time.Duration;

/** Counts transferred bytes, and prints the count every few seconds. */
public final class TransferProgress {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Session session;
    private final String verb;
    private long bytes;
    private long printedAt = System.nanoTime();

    public TransferProgress(Session session, String verb) {
        this.session = session;
        this.verb = verb;
    }

    public void add(int count) {
        bytes += count;
        if (System.nanoTime() - printedAt > INTERVAL.toNanos()) {
            session.note(verb + " " + Text.roundedSize(bytes));
            printedAt = System.nanoTime();
        }
    }
}
