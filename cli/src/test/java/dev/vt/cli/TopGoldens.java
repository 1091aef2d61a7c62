package dev.vt.cli;

import static dev.vt.cli.Fixtures.INSTANCE_1;
import static dev.vt.cli.Fixtures.INSTANCE_2;
import static dev.vt.cli.Fixtures.NODE;

import java.time.Instant;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Golden cases for {@code vt top}. */
final class TopGoldens extends GoldenCases {
    @Override
    void define() {
        String running = series(INSTANCE_1, "web-aaaaa", "instance", 96L << 20, 12.25, null, 20, 400, 800, 255, null);
        String stopped = series(INSTANCE_2, "web-bbbbb", "instance", 64L << 20, 0.0, 5, 5, 5, null, null, null);
        text("top", "top", api -> api.on("GET " + E + "/metrics", history(running, stopped)));
        both("top-empty", "top", api -> api.on("GET " + E + "/metrics", history()));
        both(
                "top-nodes",
                "top --nodes --window 6h",
                api -> api.on("GET /v1/nodes", Fixtures.page(Fixtures.node("active")))
                        .on(
                                "GET /v1/nodes/" + NODE + "/metrics",
                                history(series(NODE, "n1", "node", 3L << 29, null, 3, 9))));
        text("top-invalid-window", "top --window 2d");
    }

    private static String history(String... series) {
        return "{\"step_seconds\":15,\"series\":[" + String.join(",", series) + "]}";
    }

    /** Returns a series with constant memory and requests. A null CPU value is a step without any sample. */
    private static String series(
            String id, String name, String kind, long memory, @Nullable Double requests, @Nullable Integer... cpu) {
        StringJoiner points = new StringJoiner(",");
        Instant time = Instant.parse("2030-01-02T03:00:00Z");
        for (Integer millis : cpu) {
            points.add("{\"time\":\"%s\",\"cpu_millis\":%s,\"memory_bytes\":%s,\"requests_per_second\":%s}"
                    .formatted(time, millis, millis == null ? null : memory, millis == null ? null : requests));
            time = time.plusSeconds(15);
        }
        return "{\"id\":\"%s\",\"name\":\"%s\",\"kind\":\"%s\",\"points\":[%s]}".formatted(id, name, kind, points);
    }
}
