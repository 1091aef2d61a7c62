package dev.vt.cli.launch.convert;

import dev.vt.cli.json.JsonReader;
import dev.vt.images.ImageHealthCheck;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what the last stage of a Dockerfile declares, but not what it inherits from its base image. */
public final class Dockerfiles {
    private static final Pattern HEALTH_CHECK = Pattern.compile("(?i)(.*?)\\bCMD\\s+(.+)");
    private static final Pattern OPTION = Pattern.compile("--([a-z-]+)=(\\S+)");

    private Dockerfiles() {}

    public static ImageFacts read(String dockerfile) {
        String joined = dockerfile.replaceAll("(?m)^[ \\t]*#.*\\R", "").replaceAll("\\\\[ \\t]*\\R", "");
        String[] stages = joined.split("(?im)^\\s*FROM\\s", -1);
        String stage = stages[stages.length - 1];
        return new ImageFacts(
                ImageFacts.tcpPorts(words(stage, "EXPOSE")),
                words(stage, "VOLUME")
                        .filter(path -> path.matches("/[^$]+"))
                        .distinct()
                        .toList(),
                arguments(stage, "HEALTHCHECK")
                        .reduce((earlier, later) -> later)
                        .flatMap(Dockerfiles::healthCheck)
                        .orElse(null));
    }

    private static Stream<String> arguments(String stage, String instruction) {
        return stage.lines()
                .map(String::strip)
                .filter(line -> line.matches("(?i)" + instruction + "\\s.*"))
                .map(line -> line.substring(instruction.length()).strip());
    }

    private static Stream<String> words(String stage, String instruction) {
        return arguments(stage, instruction).flatMap(Pattern.compile("[\\s\\[\\],\"]+")::splitAsStream);
    }

    private static Optional<ImageHealthCheck> healthCheck(String arguments) {
        Matcher parts = HEALTH_CHECK.matcher(arguments);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Map<String, String> options = new HashMap<>();
        OPTION.matcher(parts.group(1)).results().forEach(option -> options.put(option.group(1), option.group(2)));
        return Optional.of(new ImageHealthCheck(
                command(parts.group(2)),
                seconds(options, "interval"),
                seconds(options, "timeout"),
                seconds(options, "start-period"),
                Values.integer(0, Integer.MAX_VALUE)
                        .apply(options.getOrDefault("retries", ""))
                        .orElse(0)));
    }

    private static int seconds(Map<String, String> options, String name) {
        return Optional.ofNullable(options.get(name))
                .flatMap(Values.seconds("s", 0, Integer.MAX_VALUE))
                .orElse(0);
    }

    /** As in Docker, text that is not a JSON array is a line for the shell. */
    private static List<String> command(String text) {
        List<String> shell = ImageHealthCheck.command(List.of("CMD-SHELL", text));
        try {
            return JsonReader.read(text.getBytes(StandardCharsets.UTF_8)).value() instanceof List<?> words
                            && !words.isEmpty()
                    ? words.stream().map(String::valueOf).toList()
                    : shell;
        } catch (IOException notJson) {
            return shell;
        }
    }
}
