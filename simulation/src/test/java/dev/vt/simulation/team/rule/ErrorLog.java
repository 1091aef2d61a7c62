package dev.vt.simulation.team.rule;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import dev.vt.simulation.team.api.Violation;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Neither the server nor an agent logs an error, which would call for an operator. Thread-safe. */
public final class ErrorLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    /** A thread of a stopped server finds its store closed. In production, it ends with the process. */
    private static final Pattern CLOSED_STORE =
            Pattern.compile("HikariDataSource .* has been closed|This connection has been closed");

    private final ch.qos.logback.classic.Logger product =
            (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("dev.vt");
    private final AtomicReference<String> first = new AtomicReference<>();

    public ErrorLog() {
        start();
        product.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (!event.getLevel().equals(Level.ERROR)) {
            return;
        }
        String cause = ThrowableProxyUtil.asString(event.getThrowableProxy());
        if (!CLOSED_STORE.matcher(cause).find()) {
            first.compareAndSet(null, event.getFormattedMessage() + "\n" + cause);
        }
    }

    public void check() {
        if (first.get() != null) {
            throw new Violation("no error is logged", first.get());
        }
    }

    @Override
    public void close() {
        product.detachAppender(this);
    }
}
