package dev.vt.control.server.overview;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response of {@code problems.list}. */
@Ref("ProblemList")
record ProblemList(
        @Doc("Errors come before warnings.") List<Item> items,

        @Doc("The number of further items, which did not fit.")
        int omitted,

        @Doc("The sources that were read. Those that the caller may not read are not listed.")
        List<String> checked,

        @Doc("The sources that could not be read. Unless this is empty, the list may be incomplete.")
        List<String> unreadable) {
    @Ref("ActiveProblem")
    record Item(
            ActiveProblem.Severity severity,
            @Doc("Stable, such as vm_not_scheduled.") String code,
            Target target,
            String summary,

            @Doc("The cause, if the summary does not contain it.") @Nullable
            String detail,

            @Doc("A command to run or a change to make.") String fix) {
        static Item of(ActiveProblem problem, Target target) {
            return new Item(
                    problem.severity(),
                    problem.code(),
                    target,
                    (target.kind() == Subject.Kind.ENV ? target.name() + ": " : "") + problem.summary(),
                    problem.detail(),
                    target.withFlags(problem.fix()));
        }
    }
}
