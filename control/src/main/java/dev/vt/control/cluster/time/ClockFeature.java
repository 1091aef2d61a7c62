package dev.vt.control.cluster.time;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.apply.LogHead;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Registers the cluster's time and its confirmation. It must be registered after the views whose dates it corrects. */
public final class ClockFeature implements Feature {
    private static final String CONFIRM = "clock.confirm";

    /** The response has only a receipt. */
    record ClockConfirmation() {}

    private final ServerContext context;
    private final ClockMonitor monitor;
    private final Projection projection;

    public ClockFeature(ServerContext context, ClockMonitor monitor, List<Projection> coreViews) {
        this.context = context;
        this.monitor = monitor;
        this.projection = new ClockProjection(coreViews);
    }

    @Override
    public String name() {
        return "clock";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        ClockEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(projection);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.post(CONFIRM, "/v1/cluster/clock/confirm", Access.operator("cluster:admin"), this::confirm)
                        .withSignature(new Signature(
                                "Confirm the leader's time, which resumes held deletions or sets the log's time back",
                                Signature.Kind.DELETE,
                                null,
                                ClockConfirmation.class))
                        .audited());
    }

    private Reply confirm(Call call) {
        Reply reply = context.mutations().run(call, draft -> confirm(draft, call), _ -> Optional.empty());
        monitor.refresh();
        return reply;
    }

    private void confirm(Draft draft, Call call) {
        Instant now = draft.now().truncatedTo(ChronoUnit.SECONDS);
        if (monitor.ignoredJump().isPresent()) {
            draft.refuse(Problem.of(ErrorCode.INVALID_STATE, "the leader is ignoring a jump of its system clock")
                    .withHint("vt cluster doctor"));
            return;
        }
        ClockState state = monitor.refresh();
        boolean rewinds = state.isAheadOf(draft.now());
        if (rewinds
                && !context.state()
                        .read(handle -> ClockDecider.mayRewind(
                                LogHead.read(handle).occurredAt(), largestGap(handle, now), now))) {
            draft.refuse(Problem.of(
                            ErrorCode.INVALID_STATE,
                            "the leader's clock shows " + now
                                    + ", but the log has continued into a later month without a jump; the clock is probably behind")
                    .withHint("on every server: timedatectl set-ntp true"));
            return;
        }
        List<ClockEvent> events = ClockDecider.confirm(state, draft.now());
        if (!events.isEmpty()) {
            ClockMonitor.append(draft, state, events);
            draft.change(Change.update(
                    "clock", ClockEvent.KEY.id(), "time", (rewinds ? "set back to " : "confirmed as ") + now));
            Audit.allowed(draft, call, CONFIRM, ClockEvent.KEY.id());
        }
    }

    private static Duration largestGap(Handle handle, Instant after) {
        return Duration.ofSeconds(handle.select("""
                SELECT CAST(coalesce(date_part('epoch', max(gap)), 0) AS bigint) FROM (
                  SELECT occurred_at - lag(occurred_at) OVER (ORDER BY event_id) AS gap FROM log.events
                  WHERE event_id >= (SELECT max(event_id) FROM log.events WHERE occurred_at <= ?)) AS gaps""", after.atOffset(ZoneOffset.UTC))
                .mapTo(Long.class)
                .one());
    }
}
