package dev.vt.control.compute.vm.guest;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Normalizes and checks cloud-init user data. cloud-init ignores what it cannot read, so the user would otherwise learn of a mistake
 * only from a VM that refuses the login. Messages never quote the text. Pure.
 */
final class UserDataText {
    static final int MAX_BYTES = 64 << 10;

    private static final String CLOUD_CONFIG = "#cloud-config";

    /** The last one is for cloudbase-init on Windows. */
    private static final List<String> OTHER_HEADERS = List.of(
            "#!",
            "#include",
            "#cloud-boothook",
            "#cloud-config-archive",
            "#cloud-config-jsonp",
            "#part-handler",
            "## template:",
            "content-type: multipart/",
            "mime-version:",
            "#ps1");

    private static final Pattern LEADING_BLANK_LINES = Pattern.compile("\\A\\s*\\n");

    private UserDataText() {}

    /** Removes a byte order mark and carriage returns, which break the first line of a script. */
    static String normalized(String text) {
        String withoutMark = text.startsWith("\uFEFF") ? text.substring(1) : text;
        return withoutMark.replace("\r\n", "\n").replace('\r', '\n');
    }

    /** Returns what the guest receives: a script must start with its header. */
    static String withoutLeadingBlankLines(String text) {
        return LEADING_BLANK_LINES.matcher(text).replaceFirst("");
    }

    /** Returns the cause and the fix if cloud-init would not understand this normalized text. */
    static Optional<String> problem(String text) {
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_BYTES) {
            return Optional.of("has " + bytes + " bytes, and the limit is " + MAX_BYTES
                    + ": download large files in the guest instead");
        }
        if (text.indexOf('\0') >= 0) {
            return Optional.of("must be UTF-8 text, not compressed or binary");
        }
        String start = withoutLeadingBlankLines(text).toLowerCase(Locale.ROOT);
        if (OTHER_HEADERS.stream().anyMatch(start::startsWith)) {
            return Optional.empty();
        }
        return start.stripLeading().startsWith(CLOUD_CONFIG)
                ? yamlProblem(text)
                : Optional.of(
                        "must start with a line that cloud-init knows: #cloud-config for YAML, #!/bin/sh for a script, or"
                                + " Content-Type: multipart/mixed for several parts");
    }

    /** Reads parser events only, so that neither aliases nor nesting can exhaust memory or the stack. */
    private static Optional<String> yamlProblem(String text) {
        boolean atRoot = false;
        int documents = 0;
        try {
            for (Event event : new Parse(LoadSettings.builder().build()).parseString(text)) {
                if (atRoot && !isMappingOrEmpty(event)) {
                    return Optional.of("must have KEY: VALUE lines after #cloud-config, such as hostname: db");
                }
                atRoot = event.getEventId() == Event.ID.DocumentStart;
                if (atRoot && ++documents > 1) {
                    return Optional.of(
                            "must be one YAML document: remove the --- in line " + line(event.getStartMark()));
                }
            }
            return Optional.empty();
        } catch (MarkedYamlEngineException e) {
            return Optional.of("is not valid YAML in line " + line(e.getProblemMark())
                    + ": check the quotes, and indent with spaces");
        } catch (YamlEngineException e) {
            return Optional.of("is not valid YAML: remove its control characters");
        }
    }

    private static boolean isMappingOrEmpty(Event root) {
        return root.getEventId() == Event.ID.MappingStart
                || root instanceof ScalarEvent scalar && scalar.getValue().isEmpty();
    }

    private static int line(Optional<Mark> mark) {
        return mark.map(Mark::getLine).orElse(0) + 1;
    }
}
