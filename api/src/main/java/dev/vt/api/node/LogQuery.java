package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A query for workload logs on one node.
 *
 * @param instances the instances to read
 * @param stream {@code stdout}, {@code stderr} or {@code system}; absent: all
 * @param since the start time (inclusive), RFC 3339
 * @param until the end time (exclusive)
 * @param tailLines the number of most recent lines per instance; absent: from the start
 * @param contains a literal substring of the line
 * @param after for each instance, the last {@code boot_id:seq} already read
 * @param follow whether to stream new lines after the stored ones
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LogQuery(
        List<String> instances,
        @Nullable String stream,
        @Nullable String since,
        @Nullable String until,
        @Nullable Integer tailLines,
        @Nullable String contains,
        Map<String, String> after,
        boolean follow) {
    public LogQuery {
        instances = List.copyOf(instances);
        after = Map.copyOf(after);
    }
}
