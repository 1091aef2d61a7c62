package dev.vt.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.SharedVolumes;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The command that must succeed in a new release before its rollout starts.
 *
 * @param argv replaces the image's cmd
 * @param process the process whose variables, secrets, user and resources the command gets
 */
public record ReleaseCommand(List<String> argv, String process, int timeoutSeconds) {
    static final List<String> KEYS = List.of("release_command", "release_process", "release_timeout_seconds");

    private static final int DEFAULT_TIMEOUT_SECONDS = 600;

    public ReleaseCommand {
        argv = List.copyOf(argv);
    }

    /** Returns null if the table has no command or an empty one, which is how an environment disables it. */
    static @Nullable ReleaseCommand of(JsonNode deploy, SortedMap<String, ProcessSpec> processes) {
        List<String> argv = EffectiveManifest.list(deploy.path("release_command"), String.class);
        if (argv.isEmpty()) {
            return null;
        }
        return new ReleaseCommand(
                argv,
                deploy.path("release_process").asText(defaultProcess(processes.keySet())),
                deploy.path("release_timeout_seconds").asInt(DEFAULT_TIMEOUT_SECONDS));
    }

    /** Returns the process of a release command that names none. */
    public static String defaultProcess(Collection<String> processes) {
        return processes.contains("web")
                ? "web"
                : Collections.min(
                        processes,
                        Comparator.comparing((String name) -> name.equals(SharedVolumes.SERVER))
                                .thenComparing(Comparator.naturalOrder()));
    }
}
