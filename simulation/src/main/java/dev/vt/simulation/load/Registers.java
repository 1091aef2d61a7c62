package dev.vt.simulation.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.simulation.history.Call;
import dev.vt.simulation.history.Outcome;

/** Implements registers with apps: the value is the description, and the version is the resource version. */
final class Registers {
    private final Api api;
    private final String apps;

    Registers(Api api, String org) {
        this.api = api;
        this.apps = "/v1/orgs/" + org + "/apps/";
    }

    /** @param session the latest event that the client has seen */
    Result read(int server, Call.Read read, long session) throws InterruptedException {
        return result(
                switch (read.consistency()) {
                    case LINEARIZABLE ->
                        api.send(server, "GET", apps + read.key(), null, "Vt-Consistency", "linearizable");
                    case SESSION ->
                        api.send(
                                server,
                                "GET",
                                apps + read.key(),
                                null,
                                "Vt-Consistency",
                                "session",
                                "Vt-Min-Event-Id",
                                Long.toString(session));
                });
    }

    Result compareAndSet(int server, Call.CompareAndSet set) throws InterruptedException {
        ObjectNode body = Json.object().put("description", set.value());
        return result(api.send(server, "PATCH", apps + set.key(), body, "If-Match", "\"" + set.expected() + "\""));
    }

    /**
     * The outcome of a call.
     *
     * @param event the latest event that the response reflects, or 0
     */
    record Result(Outcome outcome, long event) {}

    private static Result result(Api.Answer answer) {
        if (answer instanceof Api.Answer.Response response && response.ok()) {
            JsonNode app = response.body().has("resource") ? response.body().path("resource") : response.body();
            Outcome seen = new Outcome.Seen(
                    app.required("resource_version").intValue(),
                    app.required("description").textValue());
            return new Result(seen, Events.newest(response));
        }
        return new Result(FailureClassifier.of(answer), 0);
    }
}
