package dev.vt.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.kernel.SharedVolumes;
import dev.vt.manifest.ProcessSpec.Bind;
import dev.vt.manifest.ProcessSpec.Mount;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Splits the {@code mounts} of a process into devices and bind mounts. A private volume that is mounted once, whole and
 * not nested needs no bind mount, so older nodes can run it.
 */
record MountLayout(List<Mount> devices, List<Bind> binds) {
    private static final long SERVER_MEMORY_BYTES = 192L << 20;
    private static final long SERVER_DISK_BYTES = 1L << 30;
    private static final int SERVER_CPU_MILLIS = 250;

    /** How long the server waits for the processes that use its volumes to stop. */
    private static final int SERVER_GRACE_SECONDS = 120;

    static MountLayout of(JsonNode process, JsonNode document) {
        List<String> shared = process.has(ProcessSpec.SERVES_VOLUMES) ? List.of() : sharedNames(document);
        List<Bind> all = process.path("mounts")
                .valueStream()
                .map(mount -> new Bind(
                        mount.path("volume").asText(),
                        mount.path("path").asText(),
                        mount.path("read_only").asBoolean(),
                        mount.path("subpath").asText(),
                        mount.path("file").asBoolean(),
                        shared.contains(mount.path("volume").asText())))
                .toList();
        Set<String> bound = all.stream()
                .filter(mount -> needsBind(mount, all))
                .map(Bind::volume)
                .collect(Collectors.toSet());
        return new MountLayout(
                all.stream()
                        .filter(mount -> !mount.shared())
                        .map(mount -> bound.contains(mount.volume())
                                ? new Mount(mount.volume(), SharedVolumes.ROOT + mount.volume(), false)
                                : new Mount(mount.volume(), mount.path(), mount.readOnly()))
                        .distinct()
                        .toList(),
                all.stream().filter(mount -> bound.contains(mount.volume())).toList());
    }

    private static boolean needsBind(Bind mount, List<Bind> all) {
        return mount.shared()
                || !mount.subpath().isEmpty()
                || all.stream()
                        .filter(other -> !other.equals(mount))
                        .anyMatch(other -> other.volume().equals(mount.volume())
                                || MountPaths.overlaps(other.path(), mount.path()));
    }

    private static List<String> sharedNames(JsonNode document) {
        return document.path("volumes")
                .valueStream()
                .filter(volume -> volume.path("shared").asBoolean())
                .map(volume -> volume.path("name").asText())
                .toList();
    }

    /**
     * Returns the process that serves the shared volumes, if any are mounted. It inherits only placement rules, so that
     * other changes of the manifest do not restart it. Its settings are part of the spec hash of stored releases.
     */
    static Optional<ProcessSpec> server(Collection<ProcessSpec> processes) {
        List<ProcessSpec> sharers =
                processes.stream().filter(ProcessSpec::sharesVolumes).toList();
        if (sharers.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode document = Json.object();
        ObjectNode server = document.putObject("processes").putObject(SharedVolumes.SERVER);
        server.put(ProcessSpec.SERVES_VOLUMES, true);
        server.putArray("command").add(SharedVolumes.SERVER);
        server.putObject("resources")
                .put("memory_bytes", SERVER_MEMORY_BYTES)
                .put("disk_bytes", SERVER_DISK_BYTES)
                .put("cpu_millis", SERVER_CPU_MILLIS);
        server.putObject("stop").put("grace_seconds", SERVER_GRACE_SECONDS);
        server.putObject("secrets").putArray("only");
        sharers.stream()
                .flatMap(sharer -> sharer.binds().stream())
                .filter(Bind::shared)
                .map(Bind::volume)
                .distinct()
                .forEach(name -> server.withArrayProperty("mounts")
                        .addObject()
                        .put("volume", name)
                        .put("path", SharedVolumes.ROOT + name));
        sharers.stream()
                .flatMap(sharer -> sharer.placement().require().stream())
                .distinct()
                .forEach(server.putObject("placement").putArray("require")::add);
        sharers.stream()
                .flatMap(sharer -> sharer.regions().ranked().stream())
                .findFirst()
                .ifPresent(region -> server.putObject("regions").put(region, 1));
        return Optional.of(ProcessSpec.of(SharedVolumes.SERVER, Normalizer.complete(document)));
    }
}
