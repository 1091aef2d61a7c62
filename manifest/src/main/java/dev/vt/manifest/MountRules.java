package dev.vt.manifest;

import static dev.vt.manifest.FindingCode.E_DUPLICATE;
import static dev.vt.manifest.FindingCode.E_MOUNT_PATH;
import static dev.vt.manifest.FindingCode.E_RANGE;
import static dev.vt.manifest.FindingCode.E_VALUE;
import static dev.vt.manifest.FindingCode.E_VOLUME_SHARED;
import static dev.vt.manifest.FindingCode.E_VOLUME_UNKNOWN;

import dev.vt.kernel.SharedVolumes;
import dev.vt.manifest.toml.TomlNode.Text;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Validation rules of volumes and their mounts. */
final class MountRules {
    private static final String USE_SUBPATHS = "; mount several directories of one volume with subpath";

    private final Fields root;
    private final Findings findings;
    private final Set<String> names = new HashSet<>();
    private final Set<String> shared = new HashSet<>();
    private final Map<String, String> owners = new HashMap<>();

    MountRules(Fields root, Findings findings) {
        this.root = root;
        this.findings = findings;
    }

    static boolean hasPrivateVolume(Fields root, Fields process) {
        List<String> shared = root.elements("volumes").stream()
                .filter(volume -> volume.isTrue("shared"))
                .map(volume -> text(volume, "name"))
                .toList();
        return process.elements("mounts").stream().anyMatch(mount -> !shared.contains(text(mount, "volume")));
    }

    private static String text(Fields table, String key) {
        return table.text(key).map(Text::value).orElse("");
    }

    void check() {
        root.elements("volumes").forEach(volume -> volume.text("name").ifPresent(name -> volume(volume, name)));
        root.tables("processes").forEach((name, table) -> {
            if (name.equals(SharedVolumes.SERVER)) {
                findings.add(E_VALUE, table.at(), "this name is reserved for the server of shared volumes");
            }
            List<Fields> mounts = new Fields(table).elements("mounts");
            references(name, mounts);
            paths(mounts);
            mounts.forEach(this::subpath);
        });
    }

    private void volume(Fields volume, Text name) {
        if (!names.add(name.value())) {
            findings.add(E_DUPLICATE, name.at(), "two volumes are named " + name.value());
        } else if (volume.isTrue("shared") && shared.add(name.value()) && shared.size() > SharedVolumes.MAX_SHARED) {
            findings.add(
                    E_RANGE,
                    name.at(),
                    "at most " + SharedVolumes.MAX_SHARED + " volumes can be shared" + USE_SUBPATHS);
        }
    }

    private void references(String process, List<Fields> mounts) {
        List<Text> volumes =
                mounts.stream().flatMap(mount -> mount.text("volume").stream()).toList();
        boolean shares = volumes.stream().anyMatch(volume -> shared.contains(volume.value()));
        Set<String> own = new HashSet<>();
        for (Text volume : volumes) {
            if (shared.contains(volume.value())) {
                continue;
            }
            String owner = owners.computeIfAbsent(volume.value(), name -> process);
            if (!names.contains(volume.value())) {
                findings.add(E_VOLUME_UNKNOWN, volume.at(), "no volume has this name", volume.value(), names);
            } else if (!owner.equals(process)) {
                findings.add(
                        E_VOLUME_SHARED,
                        volume.at(),
                        "process " + owner + " already mounts this volume; set shared = true on the volume");
            } else if (shares && own.add(volume.value()) && own.size() > SharedVolumes.MAX_PRIVATE_OF_SHARER) {
                findings.add(
                        E_RANGE,
                        volume.at(),
                        "a process with a shared volume can have at most " + SharedVolumes.MAX_PRIVATE_OF_SHARER
                                + " private ones" + USE_SUBPATHS);
            }
        }
    }

    private void paths(List<Fields> mounts) {
        Set<String> seen = new HashSet<>();
        for (Text path :
                mounts.stream().flatMap(mount -> mount.text("path").stream()).toList()) {
            if (!seen.add(path.value())) {
                findings.add(E_DUPLICATE, path.at(), "the process mounts two volumes at this path");
            } else if (MountPaths.overlaps(path.value(), "/.vt")) {
                findings.add(E_MOUNT_PATH, path.at(), "must not be at or below /.vt");
            } else if (mounts.stream()
                    .anyMatch(other -> other.isTrue("file") && path.value().startsWith(text(other, "path") + "/"))) {
                findings.add(E_MOUNT_PATH, path.at(), "must not be below the mount of a file");
            } else {
                MountPaths.problem(path.value(), List.of())
                        .ifPresent(problem -> findings.add(E_MOUNT_PATH, path.at(), problem));
            }
        }
    }

    private void subpath(Fields mount) {
        if (mount.isTrue("file") && !mount.has("subpath")) {
            findings.add(E_VALUE, mount.any("file").orElseThrow().at(), "needs subpath, the file's name in the volume");
        }
        mount.text("subpath")
                .filter(subpath -> MountPaths.problem(SharedVolumes.ROOT + subpath.value(), List.of())
                        .isPresent())
                .ifPresent(subpath -> findings.add(
                        E_MOUNT_PATH, subpath.at(), "must be a relative path without an empty, . or .. segment"));
    }
}
