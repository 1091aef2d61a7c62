package dev.vt.manifest;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A manifest error, or a warning if the code starts with {@code W}.
 *
 * @param path for example {@code processes.web.health.port}; empty for the whole file
 * @param line 1-based
 * @param column 1-based column of the key
 * @param message the description, without the location; never contains a variable's value
 * @param nearest a suggested correction for a misspelled name
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Finding(
        FindingCode code,
        String path,
        int line,
        int column,
        String message,
        @Nullable String nearest) {
    static final Comparator<Finding> IN_ORDER = Comparator.comparingInt(Finding::line)
            .thenComparingInt(Finding::column)
            .thenComparing(Finding::code)
            .thenComparing(Finding::path);
}
