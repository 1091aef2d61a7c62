package dev.vt.simulation.team.rule;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.vt.simulation.team.api.Violation;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.LoggerFactory;

/** Neither the server nor an agent logs an error, which would call for an operator. Thread-safe. */
public final class ErrorLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final ch.qos.logback.classic.Logger product =
            (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("dev.vt");
    private final AtomicReference<String> first = new AtomicReference<>();

    public ErrorLog() {
        start();
        product.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (event.getLevel().equals(ch.qos.logback.classic.Level.ERROR)) {
            first.compareAndSet(
                    null,
                    event.getFormattedMessage() + "\n"
                            + ch.qos.logback.classic.spi.ThrowableProxyUtil.asString(event.getThrowableProxy()));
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
