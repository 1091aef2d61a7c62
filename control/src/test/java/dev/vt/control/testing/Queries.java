package dev.vt.control.testing;

import java.util.concurrent.atomic.AtomicInteger;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;

/** Observes the queries that a {@link TestServer} sends to its views. */
public final class Queries {
    private Queries() {}

    /** Returns the number of queries of a request. It is the least of three, so that filling a cache does not count. */
    public static int countFor(TestServer server, String path) {
        AtomicInteger count = new AtomicInteger();
        before(server, "framework.http.Dispatcher", count::incrementAndGet);
        int least = Integer.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            count.set(0);
            server.operator().get(path);
            least = Math.min(least, count.get());
        }
        return least;
    }

    /** Runs the observer before each query that has a class with this text in its name on the stack. It replaces an earlier observer. */
    public static void before(TestServer server, String caller, Runnable observer) {
        Jdbi views = server.control().store().read(Handle::getJdbi);
        views.setSqlLogger(new SqlLogger() {
            @Override
            public void logBeforeExecution(StatementContext context) {
                if (StackWalker.getInstance()
                        .walk(frames ->
                                frames.anyMatch(frame -> frame.getClassName().contains(caller)))) {
                    observer.run();
                }
            }
        });
    }
}
