package dev.vt.cli.launch.convert;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Assigns the mounted directories and files to volumes. A VM has three disk slots, so only the first directory of a process and the first
 * two shared ones get a volume each; the others become subpaths. A recorded place never changes, because it holds data.
 */
final class VolumeLayout {
    private static final int SHARED_OF_THEIR_OWN = 2;

    private final List<ComposeMount> mounts;
    private final Predicate<ComposeMount> isFile;
    private final Conversion out;

    VolumeLayout(List<ComposeMount> mounts, Predicate<ComposeMount> isFile, Conversion out) {
        this.mounts = mounts;
        this.isFile = isFile;
        this.out = out;
    }

    void assign() {
        for (ComposeMount mount : mounts) {
            boolean outermost = mounts.stream()
                    .noneMatch(other -> mount.source().startsWith(other.source() + "/") && !mount.isAnonymous());
            if (outermost && place(mount).isEmpty()) {
                out.storage.put(mount.source(), newPlace(mount));
            }
        }
        for (ComposeMount mount : mounts) {
            String[] place = place(mount).orElseThrow().split("/", 2);
            mount.process()
                    .mounts
                    .add(new TomlTable()
                            .set("path", mount.target())
                            .set("read_only", Optional.of(true).filter(_ -> mount.readOnly()))
                            .set("volume", place[0])
                            .set("subpath", Stream.of(place).skip(1).findFirst())
                            .set("file", Optional.of(true).filter(_ -> place.length > 1 && isFile.test(mount))));
            if (out.volumes.putIfAbsent(place[0], Conversion.VOLUME_SIZE) == null) {
                out.harmless(
                        mount.service().path("volumes"),
                        "volume " + place[0] + " is new, with " + Conversion.VOLUME_SIZE);
            }
            if (isShared(users(place[0]))) {
                out.sharedVolumes.add(place[0]);
            }
        }
    }

    private Optional<String> place(ComposeMount mount) {
        return out.storage.entrySet().stream()
                .filter(stored -> mount.isAnonymous()
                        ? mount.source().equals(stored.getKey())
                        : ComposeMount.within(mount.source(), stored.getKey()))
                .max(Comparator.comparingInt(stored -> stored.getKey().length()))
                .map(stored -> stored.getValue()
                        + mount.source().substring(stored.getKey().length()));
    }

    private List<ProcessDraft> users(String volume) {
        return users(mount ->
                place(mount).filter(place -> ComposeMount.within(place, volume)).isPresent());
    }

    private List<ProcessDraft> users(Predicate<ComposeMount> filter) {
        return mounts.stream()
                .filter(filter)
                .map(ComposeMount::process)
                .distinct()
                .toList();
    }

    private static boolean isShared(List<ProcessDraft> users) {
        return users.size() > 1 || users.stream().anyMatch(process -> process.replicas > 1);
    }

    private String newPlace(ComposeMount mount) {
        boolean shared = isShared(users(other -> ComposeMount.within(other.source(), mount.source())));
        long ofTheirOwn = out.storage.values().stream()
                .filter(place -> !place.contains("/"))
                .map(volume -> users(volume))
                .filter(users -> shared ? isShared(users) : users.equals(List.of(mount.process())))
                .count();
        String last = mount.source().replaceFirst(".*/", "");
        if (!isFile.test(mount) && ofTheirOwn < (shared ? SHARED_OF_THEIR_OWN : 1)) {
            return Conversion.unique(
                    Values.name(mount.isAnonymous() ? mount.process().name + "-" + last : last)
                            .orElse("data"),
                    name -> out.storage.values().stream().anyMatch(place -> ComposeMount.within(place, name)));
        }
        String volume = Conversion.unique(
                shared ? "shared" : Values.name(mount.process().name + "-files").orElseThrow(),
                out.storage::containsValue);
        return volume + "/"
                + Conversion.unique(
                        last.replaceAll("[^\\w.-]|^\\.", "_"), name -> out.storage.containsValue(volume + "/" + name));
    }
}
