package dev.vt.control.storage.volume;

import dev.vt.control.framework.resource.Change;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.kernel.SharedVolumes;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.EffectiveManifest.VolumeSpec;
import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.Sizes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Compares the volumes and mounts of a manifest with those of the environment, and plans the changes. Pure. */
public final class VolumePlanner {
    /**
     * The current volumes and attachments of an environment.
     *
     * @param volumes the live volumes that have a name in its manifest or are attached in it
     * @param attachments its live attachments
     */
    public record Present(List<Volume> volumes, List<Attachment> attachments) {
        public Present {
            volumes = List.copyOf(volumes);
            attachments = List.copyOf(attachments);
        }

        public static Present nothing() {
            return new Present(List.of(), List.of());
        }
    }

    /**
     * The part of the manifest that is deployed.
     *
     * @param processes the processes to deploy; all must be in the manifest
     * @param whole whether the whole manifest is deployed, which detaches the volumes of processes that it no longer
     *     names
     * @param shrinking whether to ignore a size below the volume's rather than refuse it, as a rollback past a resize
     *     requires
     */
    public record Scope(Set<String> processes, boolean whole, boolean shrinking) {
        public Scope {
            processes = Set.copyOf(processes);
        }
    }

    /**
     * The planned actions.
     *
     * @param changes the summary for users: volumes, then attachments, each sorted by name
     */
    public record Result(List<VolumeAction> actions, List<Change> changes) {
        public Result {
            actions = List.copyOf(actions);
            changes = List.copyOf(changes);
        }
    }

    private record Mounted(String processType, ProcessSpec.Mount mount) {
        String line() {
            return mount.volume() + " -> " + processType + ":" + mount.path();
        }
    }

    private final Present present;
    private final Scope scope;
    private final Map<String, Volume> byId = new TreeMap<>();
    private final List<VolumeAction> actions = new ArrayList<>();
    private final SortedMap<String, Change> volumes = new TreeMap<>();
    private final SortedMap<String, Change> attachments = new TreeMap<>();

    private VolumePlanner(Present present, Scope scope) {
        this.present = present;
        this.scope = scope;
        present.volumes().forEach(volume -> byId.put(volume.id(), volume));
    }

    /** @throws ProblemException {@code invalid_argument} if the manifest would shrink a volume */
    public static Result plan(EffectiveManifest manifest, Present present, Scope scope) {
        return new VolumePlanner(present, scope).plan(manifest);
    }

    private Result plan(EffectiveManifest manifest) {
        SortedMap<String, Mounted> wanted = new TreeMap<>();
        manifest.processes().forEach((name, process) -> {
            if (scope.processes().contains(name)) {
                process.mounts().forEach(mount -> wanted.put(mount.volume(), new Mounted(name, mount)));
            }
        });
        Set<String> kept = new HashSet<>();
        for (Attachment attachment : present.attachments()) {
            if (!attachment.managed() || !concerned(attachment, manifest)) {
                continue;
            }
            Mounted same = wanted.get(String.valueOf(attachment.definition().manifestName()));
            if (same != null && matches(attachment, same)) {
                kept.add(same.mount().volume());
                line("same", same.line(), attachment.id(), false);
            } else {
                actions.add(new VolumeAction.Detach(attachment));
                // A volume that becomes shared or private, or gains or loses bind mounts, stays in use.
                boolean remounted = same != null
                        && (same.mount().path().startsWith(SharedVolumes.ROOT)
                                || attachment.definition().mountPath().startsWith(SharedVolumes.ROOT));
                line("delete", name(attachment), attachment.id(), !remounted);
            }
        }
        for (VolumeSpec spec : manifest.volumes()) {
            Mounted mounted = wanted.get(spec.name());
            if (mounted == null && !scope.whole()) {
                continue;
            }
            Volume volume = find(spec.name()).orElse(null);
            volume(spec, volume, mounted == null ? null : mounted.processType());
            if (mounted != null && !kept.contains(spec.name())) {
                ProcessSpec.Mount mount = mounted.mount();
                actions.add(new VolumeAction.Attach(
                        spec.name(), volume, mounted.processType(), mount.path(), mount.readOnly()));
                line("create", mounted.line(), null, false);
            }
        }
        List<Change> changes = new ArrayList<>(volumes.values());
        changes.addAll(attachments.values());
        return new Result(actions, changes);
    }

    /**
     * Whether this deploy affects the attachment: its process is deployed, or a deploy of the whole manifest removes
     * it.
     */
    private boolean concerned(Attachment attachment, EffectiveManifest manifest) {
        String process = attachment.definition().processType();
        return scope.processes().contains(process)
                || (scope.whole() && !manifest.processes().containsKey(process));
    }

    private static boolean matches(Attachment attachment, Mounted wanted) {
        return attachment.definition().processType().equals(wanted.processType())
                && attachment.definition().mountPath().equals(wanted.mount().path())
                && attachment.definition().readOnly() == wanted.mount().readOnly();
    }

    private static String name(Attachment attachment) {
        return attachment.definition().manifestName() + " -> "
                + attachment.definition().place();
    }

    /** Returns the volume that is attached under the name, or else the one that last was. */
    private Optional<Volume> find(String manifestName) {
        return present.attachments().stream()
                .filter(attachment ->
                        manifestName.equals(attachment.definition().manifestName()))
                .map(attachment -> byId.get(attachment.definition().volumeId()))
                .filter(java.util.Objects::nonNull)
                .findFirst()
                .or(() -> present.volumes().stream()
                        .filter(volume ->
                                manifestName.equals(volume.definition().manifestName()))
                        .findFirst());
    }

    private void volume(VolumeSpec spec, @Nullable Volume volume, @Nullable String processType) {
        if (volume == null) {
            actions.add(new VolumeAction.Create(spec.name(), spec.sizeBytes(), spec.backupEnabled(), processType));
            volumes.put(spec.name(), change("create", null, spec.name(), Sizes.text(spec.sizeBytes())));
            return;
        }
        List<String> parts = new ArrayList<>();
        long size = volume.definition().sizeBytes();
        if (spec.sizeBytes() > size) {
            actions.add(new VolumeAction.Grow(volume, spec.sizeBytes()));
            parts.add(Sizes.text(size) + " -> " + Sizes.text(spec.sizeBytes()));
        } else if (spec.sizeBytes() < size && !scope.shrinking()) {
            Problem problem = VolumeDecider.shrinking(spec.name(), size);
            throw new ProblemException(problem.withHint(
                    "set volumes." + spec.name() + ".size to " + Sizes.text(size) + " or more in vt.toml"));
        }
        if (spec.backupEnabled() != volume.definition().backupEnabled()) {
            actions.add(new VolumeAction.SetBackup(volume, spec.backupEnabled()));
            parts.add("backups " + (spec.backupEnabled() ? "on" : "off"));
        }
        volumes.put(
                spec.name(),
                change(parts.isEmpty() ? "same" : "update", volume.id(), spec.name(), String.join(", ", parts)));
    }

    private static Change change(String op, @Nullable String id, String name, String summary) {
        return new Change(op, "volume", id, name, summary, false);
    }

    private void line(String op, String name, @Nullable String id, boolean destructive) {
        // Detaching and reattaching at the same path shows as two lines.
        attachments.put(name + " " + op, new Change(op, "attachment", id, name, "", destructive));
    }
}
