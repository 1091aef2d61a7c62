package dev.vt.control.framework.overview;

import dev.vt.control.framework.http.Access;
import dev.vt.eventlog.Owner;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reports the problems or the running operations of one type of resource. It is read by many threads, on any server. */
public sealed interface OverviewSource {
    /** Returns what it covers, in the plural, such as {@code volume backups}. */
    String name();

    /** Returns the rule of the endpoints that read the underlying resources: an org scope or an operator scope. */
    Access access();

    /**
     * A source of problems.
     *
     * @param read receives a test for the owners that the caller may see. It can use that to save work; the result is
     *     filtered in any case
     */
    record Problems(String name, Access access, Function<Predicate<Owner>, List<ActiveProblem>> read)
            implements OverviewSource {}

    /** A source of running operations. */
    record Operations(String name, Access access, Supplier<List<RunningOperation>> read) implements OverviewSource {}

    static OverviewSource problems(String name, Access access, Supplier<List<ActiveProblem>> read) {
        return new Problems(name, access, _ -> read.get());
    }

    static OverviewSource operations(String name, Access access, Supplier<List<RunningOperation>> read) {
        return new Operations(name, access, read);
    }
}
