package dev.vt.cli.top;

import dev.vt.cli.json.Doc;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.DoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats one series of the usage history as a table row. */
record UsageRow(Doc series) {
    private static final String CPU = "cpu_millis";
    private static final String MEMORY = "memory_bytes";
    private static final String REQUESTS = "requests_per_second";

    private static final String BARS = "▁▂▃▄▅▆▇█";
    private static final int SPARKLINE_WIDTH = 12;
    /** The lowest value of a full bar, so that the noise of an idle machine does not look like load. */
    private static final double MIN_SCALE_CPU_MILLIS = 100;

    private static final double MIB = 1 << 20;
    private static final double GIB = 1 << 30;

    boolean isCurrent() {
        return Stream.of(CPU, MEMORY, REQUESTS).anyMatch(field -> latest(field).isPresent());
    }

    List<String> cells() {
        return List.of(
                series.str("name"),
                cell(CPU, millis -> String.format(Locale.ROOT, "%.1f%%", millis / 10)),
                cell(MEMORY, UsageRow::size),
                cell(REQUESTS, rate -> String.format(Locale.ROOT, "%.1f", rate)),
                sparkline(),
                series.str("id"));
    }

    private String cell(String field, DoubleFunction<String> text) {
        OptionalDouble value = latest(field);
        return value.isPresent() ? text.apply(value.getAsDouble()) : "";
    }

    /** The last step is in progress and may have no sample yet, so the step before it also counts. */
    private OptionalDouble latest(String field) {
        return values(series.list("points").reversed().stream().limit(2), field).findFirst();
    }

    /** Returns one bar for the average of each part of the window; a part without values is blank. */
    private String sparkline() {
        List<Doc> points = series.list("points");
        int width = Math.min(SPARKLINE_WIDTH, points.size());
        List<OptionalDouble> averages = IntStream.range(0, width)
                .mapToObj(i -> points.subList(i * points.size() / width, (i + 1) * points.size() / width))
                .map(part -> values(part.stream(), CPU).average())
                .toList();
        double scale =
                averages.stream().flatMapToDouble(OptionalDouble::stream).reduce(MIN_SCALE_CPU_MILLIS, Math::max);
        StringBuilder line = new StringBuilder();
        for (OptionalDouble average : averages) {
            line.append(average.isEmpty() ? ' ' : bar(average.getAsDouble() / scale));
        }
        return line.toString().stripTrailing();
    }

    private static String size(double bytes) {
        return bytes < GIB ? Math.round(bytes / MIB) + "Mi" : String.format(Locale.ROOT, "%.1fGi", bytes / GIB);
    }

    private static char bar(double fraction) {
        return BARS.charAt(Math.clamp(Math.round(fraction * (BARS.length() - 1)), 0, BARS.length() - 1));
    }

    private static DoubleStream values(Stream<Doc> points, String field) {
        return points.flatMapToDouble(point ->
                point.get(field).value() instanceof Number n ? DoubleStream.of(n.doubleValue()) : DoubleStream.empty());
    }
}
