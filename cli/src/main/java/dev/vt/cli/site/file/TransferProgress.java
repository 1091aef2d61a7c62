package dev.vt.cli.site.file;

import dev.vt.cli.core.Session;
import dev.vt.cli.output.Text;
import java.time.Duration;

/** Counts transferred bytes, and prints the count every few seconds. */
final class TransferProgress {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Session session;
    private final String verb;
    private long bytes;
    private long printedAt = System.nanoTime();

    TransferProgress(Session session, String verb) {
        this.session = session;
        this.verb = verb;
    }

    void add(int count) {
        bytes += count;
        if (System.nanoTime() - printedAt > INTERVAL.toNanos()) {
            session.note(verb + " " + Text.roundedSize(bytes));
            printedAt = System.nanoTime();
        }
    }

    long bytes() {
        return bytes;
    }
}
