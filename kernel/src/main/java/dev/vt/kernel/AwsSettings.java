package dev.vt.kernel;

import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the credentials of an S3 store as other tools write them: {@code NAME=VALUE} lines, or the variables of the environment. */
public final class AwsSettings {
    private static final Pattern LINE = Pattern.compile("(?:export +)?(\\w+) *= *([\"']?)(.*)\\2");

    private AwsSettings() {}

    /** Returns the settings by their name without {@code AWS_}. The text takes precedence over the environment. */
    public static Function<String, @Nullable String> of(String text, Function<String, @Nullable String> environment) {
        Map<String, String> file = text.replace("\uFEFF", "")
                .lines()
                .map(line -> LINE.matcher(line.strip()))
                .filter(Matcher::matches)
                .collect(Collectors.toMap(
                        line -> line.group(1).toUpperCase(Locale.ROOT), line -> line.group(3), (_, last) -> last));
        return setting ->
                file.containsKey("AWS_" + setting) ? file.get("AWS_" + setting) : environment.apply("AWS_" + setting);
    }
}
