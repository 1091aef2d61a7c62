package dev.vt.control.alerts.channel;

import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.org.Orgs;
import dev.vt.eventlog.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Deletes the channels of deleted orgs, with their secrets. Runs on its reconciler thread. */
record ChannelShredder(ServerContext context, Channels channels) implements Reconciler {
    @Override
    public String name() {
        return "alert-channel-shredder";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(10);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals("org.deleted");
    }

    @Override
    public ReconcileReport reconcile() {
        List<String> orgIds = channels.all().stream()
                .map(channel -> channel.row().orgId())
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        List<SystemMutations.Outcome> outcomes =
                context.state().read(handle -> Orgs.deletedAmong(handle, orgIds)).stream()
                        .map(orgId -> context.system()
                                .asSystem(
                                        name(),
                                        draft -> channels.of(Owner.org(orgId))
                                                .forEach(channel -> channels.delete(draft, channel))))
                        .toList();
        return ReconcileReport.of(orgIds.size(), outcomes);
    }
}
