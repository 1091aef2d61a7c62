package dev.vt.cli.launch.convert;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts the mounts of a Compose service. */
final class ComposeVolumes {
    /** The directories in which a bind mount holds configuration, code or a part of the host, and not data. */
    private static final Pattern NO_DATA = Pattern.compile(
            "/(?:etc|dev|proc|sys|run|var/run|usr/local/etc|docker-entrypoint[^/]*)(?:/.*)?|.*/[^/]+\\.[A-Za-z]\\w{0,5}");

    private final ComposeProject project;
    private final Conversion out;
    private final ComposeFiles files;

    ComposeVolumes(ComposeProject project, Conversion out) {
        this.project = project;
        this.out = out;
        this.files = new ComposeFiles(project, out);
    }

    /** @param source empty for an anonymous volume */
    private record Mount(String source, String target, boolean readOnly) {
        static Mount of(Object entry) {
            if (entry instanceof Map<?, ?> map) {
                return new Mount(
                        Objects.toString(map.get("source"), ""),
                        trim(map.get("target")),
                        "true".equals(String.valueOf(map.get("read_only"))));
            }
            List<String> parts = List.of(String.valueOf(entry).split(":", -1));
            return parts.size() == 1
                    ? new Mount("", trim(parts.getFirst()), false)
                    : new Mount(
                            parts.getFirst(),
                            trim(parts.get(1)),
                            parts.size() > 2
                                    && List.of(parts.get(2).split(",", -1)).contains("ro"));
        }

        private static String trim(@Nullable Object path) {
            return String.valueOf(path).replaceAll("/+", "/").replaceFirst("(.)/$", "$1");
        }
    }

    /** Returns the paths of all mounts, including those that were left out. */
    List<String> convert(Section service, ProcessDraft process) throws IOException {
        String path = service.path("volumes");
        List<String> targets = new ArrayList<>();
        for (Object entry : service.items("volumes")) {
            if (entry instanceof Withheld withheld) {
                out.skip(path, "a mount is missing, because " + withheld.reason());
                ComposeRestrictions.mountLost(service, withheld.source(), out);
                continue;
            }
            Mount mount = Mount.of(entry);
            targets.add(mount.target());
            if (entry instanceof Map<?, ?> map && "tmpfs".equals(map.get("type"))) {
                out.skip(path, mount.target() + " is on the scratch disk, not in memory");
            } else if (mount.source().isEmpty()) {
                out.skip(
                        path,
                        mount.target() + " has no name, so it stays on the scratch disk and is reset at each restart");
            } else if (mount.source().matches("[A-Za-z0-9][A-Za-z0-9_.-]*")) {
                out.mount(
                        process,
                        path,
                        Values.name(mount.source()).orElse("data"),
                        Conversion.VOLUME_SIZE,
                        table(mount));
            } else if (mount.source().endsWith("docker.sock")) {
                out.skip(path, "there is no Docker socket, so the process cannot see or start containers");
            } else if (holdsData(mount, service.peek("build") != null)) {
                out.mountData(process, path, mount.target());
            } else if (service.peek("build") == null || mount.target().matches("(/usr/local)?/etc/.*")) {
                if (!files.copy(process, path, mount.source(), mount.target())) {
                    ComposeRestrictions.mountLost(service, mount.target(), out);
                }
            } else {
                ComposeRestrictions.mountLost(service, mount.target(), out);
                out.skip(
                        path,
                        mount.source() + " is not mounted, so " + mount.target()
                                + " has only what the Dockerfile puts there");
            }
        }
        return targets;
    }

    private static TomlTable table(Mount mount) {
        TomlTable table = new TomlTable().set("path", mount.target());
        return mount.readOnly() ? table.set("read_only", true) : table;
    }

    /** Most directories that are mounted into a built image are its source code, which an empty volume would hide. */
    private boolean holdsData(Mount mount, boolean built) {
        Path source = project.path(mount.source());
        if (mount.readOnly()
                || NO_DATA.matcher(mount.target()).matches()
                || project.path(".").startsWith(source)) {
            return false;
        }
        return (Files.isDirectory(source) || !Files.exists(source))
                && (!built || mount.target().matches(".*/(data|db|uploads|media|storage)"));
    }
}
