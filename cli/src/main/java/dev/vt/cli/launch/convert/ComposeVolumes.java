package dev.vt.cli.launch.convert;

import dev.vt.manifest.MountPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts the mounts of all services. What a service can write to is stored in a volume, and the project's files are copied. */
final class ComposeVolumes {
    private static final Pattern PROVIDED =
            Pattern.compile("/etc/(?:localtime|timezone|machine-id)|/dev/(?:shm|u?random)|/usr/share/zoneinfo.*");
    private static final Pattern OF_THE_HOST = Pattern.compile(
            "/|/(?:dev|proc|sys|run|var/run|lib/modules|var/lib/docker)(?:/.*)?|/etc(?:/passwd|/group|/hosts)?|/var/log|.*\\.sock");

    /** Scripts and server configuration, which no program rewrites although they are seldom marked read-only. */
    private static final Pattern NEVER_WRITTEN =
            Pattern.compile(".*\\.(?:sh|sql|cnf|template)|/etc/nginx/.*\\.conf|.*/Caddyfile");

    private static final Pattern FILE_NAME = Pattern.compile(
            "(?i)(?!.*/\\.?acme\\.sh$).*(?:\\.(?:db|sqlite3?|json|ya?ml|toml|ini|conf|cfg|cnf|xml|env|php|py|js|sh|sql|txt|log|pem|crt|key|template|properties|htpasswd)|/Caddyfile)");

    private final ComposeProject project;
    private final Section root;
    private final Conversion out;
    private final ComposeFiles files;
    private final List<ComposeMount> mounts = new ArrayList<>();

    ComposeVolumes(ComposeProject project, Section root, ComposeFiles files, Conversion out) {
        this.project = project;
        this.root = root;
        this.files = files;
        this.out = out;
    }

    /** @param imageVolumes the paths of the image's {@code VOLUME} */
    void add(Section service, ProcessDraft process, List<String> imageVolumes) throws IOException {
        String path = service.path("volumes");
        List<String> targets = new ArrayList<>();
        List<String> readOnly = new ArrayList<>();
        Object tmpfs = service.peek("tmpfs");
        (tmpfs instanceof List<?> list ? list.stream() : Stream.ofNullable(tmpfs))
                .forEach(entry -> targets.add(String.valueOf(entry).replaceFirst(":.*", "")));
        for (Object entry : service.items("volumes")) {
            Optional<Withheld> withheld = (entry instanceof Map<?, ?> map ? map.values().stream() : Stream.of(entry))
                    .filter(Withheld.class::isInstance)
                    .map(Withheld.class::cast)
                    .findFirst();
            if (withheld.isPresent()) {
                // Accepting one missing mount must not accept the next.
                String variable = withheld.get() instanceof Withheld.Unresolved unset ? ":" + unset.variable() : "";
                out.lose(
                        path + variable,
                        "a mount is missing, because " + withheld.get().reason());
                ComposeRestrictions.mountLost(service, withheld.get().source(), out);
            } else if (entry instanceof Map<?, ?> map && "tmpfs".equals(map.get("type"))) {
                targets.add(String.valueOf(map.get("target")));
                out.harmless(path, map.get("target") + " is on the scratch disk, not in memory");
            } else {
                ComposeMount mount = ComposeMount.parse(service, process, entry);
                (mount.readOnly() ? readOnly : targets).add(mount.target());
                add(mount);
            }
        }
        for (String directory : imageVolumes) {
            ComposeMount mount = ComposeMount.of(service, process, "", directory, false);
            if (targets.stream().noneMatch(target -> ComposeMount.within(mount.target(), target))
                    && !readOnly.contains(mount.target())
                    && MountPaths.problem(mount.target(), List.of()).isEmpty()) {
                targets.add(mount.target());
                add(mount);
            }
        }
        for (Object entry : service.items("configs")) {
            config(service, process, entry instanceof Map<?, ?> map ? map : Map.of("source", entry));
        }
    }

    private void add(ComposeMount mount) {
        Optional<String> problem = MountPaths.problem(mount.target(), List.of());
        if (PROVIDED.matcher(mount.source()).matches()) {
            out.harmless(mount.id(), "the instance has its own; its time zone is UTC unless TZ is set");
        } else if (mount.source().endsWith("docker.sock")) {
            out.lose(mount.id(), "there is no Docker socket, so the process cannot see or start containers");
        } else if (OF_THE_HOST.matcher(mount.source()).matches()) {
            out.lose(mount.id(), "the process has no access to the host");
        } else if (problem.isPresent()) {
            files.missing(mount, "its target " + problem.get());
        } else if (isBuiltIn(mount)) {
            out.skip(
                    mount.id(),
                    "it is not mounted, so " + mount.target()
                            + " has what the Dockerfile puts there, and is reset at each restart");
        } else if (mount.isAnonymous() && mount.process().replicas > 1) {
            out.skip(mount.id(), "it is reset at each restart, because replicas cannot have a volume each");
        } else {
            mounts.add(mount);
        }
    }

    /** For development, the build context is mounted over its copy in the image, with a volume that uncovers the dependencies. */
    private boolean isBuiltIn(ComposeMount mount) {
        return mount.service().peek("build") instanceof Map<?, ?> build
                && (mount.target().endsWith("/node_modules")
                        || (mount.isBind()
                                && project.path(Objects.toString(build.get("context"), "."))
                                        .startsWith(project.path(mount.source()))));
    }

    private void config(Section service, ProcessDraft process, Map<?, ?> use) throws IOException {
        String name = String.valueOf(use.get("source"));
        String target = "/" + Objects.toString(use.get("target"), name);
        Section config = root.table("configs").table(name);
        Object content = config.peek("environment") instanceof String variable
                ? Interpolation.resolve("${" + variable + "}", project.variables())
                : config.peek("content");
        if (config.peek("file") instanceof String file) {
            add(ComposeMount.of(service, process, file.startsWith("/") ? file : "./" + file, target, true));
        } else if (content != null) {
            boolean executable = String.valueOf(use.get("mode")).matches("0o?[1357].*");
            files.content(ComposeMount.of(service, process, name, target, true), content, executable);
        } else {
            out.lostRestrictions.add(service.path("configs"));
            out.lose(service.path("configs") + ":" + name, "it is missing, because it has no file or content");
        }
    }

    /** Runs after all services were added. */
    void convert(Map<String, ProcessDraft> processes) throws IOException {
        root.table("configs").useAll();
        processes.forEach((name, process) -> inherit(root.table("services").table(name), process, processes));
        List<ComposeMount> stored =
                new ArrayList<>(mounts.stream().filter(this::persists).toList());
        for (ComposeMount mount : mounts) {
            if (!persists(mount)) {
                showWrittenParts(mount, stored);
            }
        }
        new VolumeLayout(stored, this::isFile, out).assign();
        for (ComposeMount mount : mounts) {
            if (mount.isBind() && !(persists(mount) && mount.readOnly())) {
                files.copy(mount, persists(mount), isFile(mount), stored);
            }
            if (mount.target().matches("/run/.*|.*/sock(et)?s?")
                    && mounts.stream()
                            .anyMatch(other -> other.source().equals(mount.source())
                                    && !other.process().equals(mount.process()))) {
                out.lose(mount.id(), "a Unix socket in a shared volume does not connect two processes; use TCP");
            }
        }
        if (mounts.stream().anyMatch(mount -> !mount.isBind() && !mount.isAnonymous())) {
            out.skip(
                    "volumes",
                    "the data of Docker's volumes is not copied; a new volume gets the image's files at its path");
        }
        if (!out.sharedVolumes.isEmpty()) {
            out.skip(
                    "volumes",
                    "processes share " + String.join(", ", out.sharedVolumes)
                            + "; Unix sockets, inotify and SQLite in WAL mode do not work between them");
        }
    }

    private void inherit(Section service, ProcessDraft process, Map<String, ProcessDraft> processes) {
        for (String entry : service.texts("volumes_from")) {
            ProcessDraft from = processes.get(entry.replaceFirst(":r[ow]$", ""));
            if (from == null) {
                out.lose(
                        service.path("volumes_from") + ":" + entry,
                        "it is not a service of the app, so its volumes are missing");
            }
            for (ComposeMount mount : List.copyOf(mounts)) {
                Predicate<ComposeMount> own = other ->
                        other.process().equals(process) && other.target().equals(mount.target());
                if (mount.process().equals(from)) {
                    mounts.removeIf(own.and(ComposeMount::isAnonymous));
                    if (mounts.stream().noneMatch(own)) {
                        mounts.add(new ComposeMount(
                                service,
                                process,
                                mount.source(),
                                mount.target(),
                                mount.readOnly() || entry.endsWith(":ro")));
                    }
                }
            }
        }
    }

    /** A service that reads a directory of the project also sees what others write into parts of it. */
    private static void showWrittenParts(ComposeMount reader, List<ComposeMount> stored) {
        for (ComposeMount part : List.copyOf(stored)) {
            if (ComposeMount.within(part.source(), reader.source())) {
                String target = reader.target()
                        + part.source().substring(reader.source().length());
                if (stored.stream()
                        .noneMatch(other -> other.process().equals(reader.process())
                                && other.target().equals(target))) {
                    stored.add(new ComposeMount(reader.service(), reader.process(), part.source(), target, true));
                }
            }
        }
    }

    private boolean persists(ComposeMount mount) {
        return !mount.isBind()
                || mounts.stream()
                        .anyMatch(writer -> !writer.readOnly()
                                && !isNeverWritten(writer)
                                && ComposeMount.within(mount.source(), writer.source()));
    }

    /** A directory can be named like a script, as {@code /etc/acme.sh} is. */
    private boolean isNeverWritten(ComposeMount mount) {
        return mount.target().startsWith("/docker-entrypoint")
                || (NEVER_WRITTEN.matcher(mount.target()).matches() && isFile(mount));
    }

    private boolean isFile(ComposeMount mount) {
        Path source = project.path(mount.source());
        return mount.isBind()
                && (Files.exists(source)
                        ? !Files.isDirectory(source)
                        : FILE_NAME.matcher(mount.target()).matches());
    }
}
