package dev.vt.control.server.overview;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.overview.RunningOperation;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response of {@code running_operations.list}. */
@Ref("RunningOperationList")
record OperationList(
        @Doc("The oldest comes first.") List<Item> items,

        @Doc("The number of further items, which did not fit.")
        int omitted,

        @Doc("The sources that were read. Those that the caller may not read are not listed.")
        List<String> checked,

        @Doc("The sources that could not be read. Unless this is empty, the list may be incomplete.")
        List<String> unreadable) {
    enum Status {
        QUEUED,
        RUNNING
    }

    @Ref("RunningOperation")
    record Item(
            @Doc("The id of the deploy, task or other resource that records the work.")
            String id,

            RunningOperation.Kind kind,

            @Doc("What it does, such as rollback, migrate or env_promote.")
            String action,

            Target target,
            Status status,

            @Doc("Its current step, or what it waits for.") @Nullable
            String detail,

            Instant createdAt,
            @Doc("The command that shows more.") String command) {
        static Item of(RunningOperation operation, Target target) {
            return new Item(
                    operation.id(),
                    operation.kind(),
                    operation.action(),
                    target,
                    operation.queued() ? Status.QUEUED : Status.RUNNING,
                    operation.detail(),
                    operation.createdAt(),
                    target.withFlags(operation.command()));
        }
    }
}
