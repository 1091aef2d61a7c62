package dev.vt.cli.launch.convert;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * One entry of a service's {@code volumes}.
 *
 * @param source the name of a volume, a normalized path, or {@code PROCESS:TARGET} for an anonymous volume
 */
record ComposeMount(Section service, ProcessDraft process, String source, String target, boolean readOnly) {
    private static final Set<String> OPTIONS = Set.of(
            "",
            "ro",
            "rw",
            "z",
            "Z",
            "U",
            "nocopy",
            "cached",
            "delegated",
            "consistent",
            "shared",
            "slave",
            "private",
            "rshared",
            "rslave",
            "rprivate");

    /** @param owner the process that an anonymous volume belongs to */
    static ComposeMount parse(Section service, ProcessDraft owner, Object entry) {
        if (entry instanceof Map<?, ?> map) {
            String source = Objects.toString(map.get("source"), "");
            if (!Objects.toString(map.get("type"), "volume").matches("bind|volume")) {
                throw SourceFile.invalid(service.path("volumes") + ": the type must be bind, volume or tmpfs");
            }
            if ("bind".equals(map.get("type")) && !isPath(source)) {
                source = "./" + source;
            } else if (map.get("volume") instanceof Map<?, ?> options
                    && options.get("subpath") instanceof String below) {
                source += "/" + below;
            }
            return of(
                    service,
                    owner,
                    source,
                    String.valueOf(map.get("target")),
                    "true".equals(String.valueOf(map.get("read_only"))));
        }
        List<String> parts = List.of(entry.toString().split(":", -1));
        List<String> options = parts.size() > 2 ? List.of(parts.get(2).split(",", -1)) : List.of();
        if (parts.size() > 3 || !OPTIONS.containsAll(options)) {
            throw SourceFile.invalid(
                    service.path("volumes") + ": " + entry + " must have the form [SOURCE:]TARGET[:ro|rw]");
        }
        return parts.size() == 1
                ? of(service, owner, "", parts.getFirst(), false)
                : of(service, owner, parts.getFirst(), parts.get(1), options.contains("ro"));
    }

    static ComposeMount of(Section service, ProcessDraft process, String source, String target, boolean readOnly) {
        // A mount path must not lead through a link, which /var/run is in nearly all images.
        String path = normal(target).replaceFirst("^/var/run(?=/|$)", "/run");
        String from = source.startsWith(".")
                ? ("./" + normal(source)).replaceFirst("^\\./(?=\\.\\.(/|$))|/$", "")
                : normal(source);
        return new ComposeMount(service, process, source.isEmpty() ? process.name + ":" + path : from, path, readOnly);
    }

    private static String normal(String path) {
        return Path.of(path.replace("\0", "")).normalize().toString();
    }

    private static boolean isPath(String source) {
        return source.matches("(?s)[./~].*");
    }

    boolean isBind() {
        return isPath(source);
    }

    boolean isAnonymous() {
        return !isBind() && source.contains(":");
    }

    String id() {
        return service.path("volumes") + ":" + (isAnonymous() ? target : source);
    }

    /** Whether a path is the directory or lies below it. */
    static boolean within(String path, String directory) {
        return (path + "/").startsWith(directory + "/");
    }
}
