package dev.vt.control.alerts.channel;

import dev.vt.control.alerts.alert.Audience;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Projection;
import java.util.List;

/** Registers channels, and reports those that keep failing as problems, so that another channel raises the alert. */
public final class ChannelFeature implements Feature {
    private static final int FAILURES_BEFORE_PROBLEM = 3;

    private final ServerContext context;
    private final Channels channels;
    private final DestinationGuard guard;

    public ChannelFeature(ServerContext context, Channels channels, DestinationGuard guard) {
        this.context = context;
        this.channels = channels;
        this.guard = guard;
    }

    @Override
    public String name() {
        return Channel.TYPE.name();
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Endpoint> endpoints() {
        return Audience.endpoints(audience -> new ChannelHandlers(context, channels, guard, audience).endpoints());
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        ChannelEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new ChannelProjection());
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(channels.vault().records());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(new ChannelShredder(context, channels));
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(
                OverviewSource.problems("alert channels", Audience.ORG.read(), () -> problems(Audience.ORG)),
                OverviewSource.problems(
                        "the cluster's alert channels", Audience.OPERATORS.read(), () -> problems(Audience.OPERATORS)));
    }

    private List<ActiveProblem> problems(Audience audience) {
        boolean ofCluster = audience == Audience.OPERATORS;
        return channels.all().stream()
                .filter(channel -> channel.owner().equals(Owner.NONE) == ofCluster)
                .flatMap(channel -> channels
                        .health(channel)
                        .filter(health -> health.failures() >= FAILURES_BEFORE_PROBLEM)
                        .map(health -> ActiveProblem.warning(
                                "alert_channel_failing",
                                new Subject(Subject.Kind.ALERT_CHANNEL, channel.id(), channel.name(), channel.owner()),
                                "deliveries to the alert channel " + channel.name() + " fail",
                                health.lastAttempt().error(),
                                "vt alerts channels test " + channel.name() + (ofCluster ? " --cluster" : "")))
                        .stream())
                .toList();
    }
}
