package dev.vt.control.alerts.alert;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.Set;

/** Registers alerts, and serves them. No endpoint changes one. */
public final class AlertFeature implements Feature {
    private final StateReader state;
    private final Alerts alerts;
    private final AlertMonitor monitor;

    public AlertFeature(StateReader state, Alerts alerts, AlertMonitor monitor) {
        this.state = state;
        this.alerts = alerts;
        this.monitor = monitor;
    }

    @Override
    public String name() {
        return Alert.TYPE.name();
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        AlertEvent.CODEC.register(schemas);
        TimerEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new AlertProjection(), new TimerProjection());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(monitor);
    }

    @Override
    public List<Endpoint> endpoints() {
        return Audience.endpoints(audience -> List.of(
                Endpoint.list(
                                audience.operation("alerts.list"),
                                audience.path("alerts"),
                                audience.read(),
                                Set.of("state"),
                                call -> list(audience, call))
                        .withSignature(new Signature(
                                "List the alerts of " + audience.label(),
                                Signature.Kind.LIST,
                                null,
                                Alert.Response.class)),
                Endpoint.get(
                                audience.operation("alerts.get"),
                                audience.path("alerts/{alert_id}"),
                                audience.read(),
                                call -> Reply.resource(
                                        Alert.TYPE.json(audience.find(call, alerts, call.pathParameter("alert_id"))
                                                .orElseThrow(Refusals::notFound))))
                        .withSignature(new Signature(
                                "Get an alert of " + audience.label(),
                                Signature.Kind.GET,
                                null,
                                Alert.Response.class))));
    }

    private Reply list(Audience audience, Call call) {
        Checks checks = new Checks();
        call.parameters("state")
                .forEach(value -> checks.oneOf("state", value, Set.copyOf(RecordJson.enumValues(Alert.State.class))));
        checks.done();
        ListQuery query = audience.rows(call, Alert.TYPE).filter(call, "state");
        return state.read(handle -> query.page(call, handle, (row, context) -> Alert.TYPE.json(Alert.of(row))));
    }
}
