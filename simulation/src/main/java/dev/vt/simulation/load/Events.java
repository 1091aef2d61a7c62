package dev.vt.simulation.load;

/** Extracts the event id that a response reflects. Pure. */
final class Events {
    private Events() {}

    /** Returns a mutation's event or the state that a read saw; 0 if the response has neither. */
    static long newest(Api.Answer.Response response) {
        long written = response.body().path("receipt").path("event_id").asLong(0);
        return response.headers().entrySet().stream()
                .filter(header -> header.getKey().equalsIgnoreCase("Vt-Event-Id"))
                .mapToLong(header -> Long.parseLong(header.getValue().getFirst()))
                .reduce(written, Math::max);
    }
}
