package dev.vt.control.storage.volume;

import dev.vt.control.apps.env.Env;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.storage.volume.HomeNodePlanner.Choice;
import dev.vt.control.storage.volume.HomeNodePlanner.Wanted;
import dev.vt.kernel.SharedVolumes;
import dev.vt.manifest.ProcessSpec;
import dev.vt.scheduler.view.LabelTerm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Adds the actions that {@link VolumePlanner} planned for a deploy to that deploy's draft. Used by one thread. */
final class DeployedVolumes {
    private final Volumes volumes;
    private final Draft draft;
    private final Env env;
    private final Volumes.Deployed deployed;
    private final String appName;
    private final VolumeWriter writer;
    private final Map<String, Choice.Home> homes = new TreeMap<>();
    private final Map<String, Volume> made = new TreeMap<>();
    private @Nullable Set<String> regions;

    DeployedVolumes(Volumes volumes, Draft draft, Env env, Volumes.Deployed deployed, String appName) {
        this.volumes = volumes;
        this.draft = draft;
        this.env = env;
        this.deployed = deployed;
        this.appName = appName;
        this.writer = new VolumeWriter(
                volumes, draft, Objects.requireNonNull(env.row().orgId()), deployed.deployId());
    }

    /** Overrides the regions of the processes. */
    void restrict(Set<String> only, Set<String> excludedNodes) {
        regions = only;
        writer.exclude(excludedNodes);
    }

    void apply(List<VolumeAction> actions) {
        List<Attachment> left = new ArrayList<>(volumes.attachments(env.id()));
        for (VolumeAction action : actions) {
            if (action instanceof VolumeAction.Detach(Attachment attachment)) {
                left.removeIf(each -> each.id().equals(attachment.id()));
            }
        }
        Map<String, List<AttachmentDecider.Neighbour>> neighbours = new TreeMap<>();
        deployed.manifest()
                .processes()
                .keySet()
                .forEach(process -> neighbours.put(process, new ArrayList<>(volumes.neighbours(left, process))));
        place(actions, neighbours);
        for (VolumeAction action : actions) {
            switch (action) {
                case VolumeAction.Create create -> create(create);
                case VolumeAction.Grow(Volume volume, long size) -> writer.grow(volume, size);
                case VolumeAction.SetBackup(Volume volume, boolean enabled) ->
                    writer.update(volume, volume.name(), enabled);
                case VolumeAction.Detach(Attachment attachment) -> detach(attachment, left);
                case VolumeAction.Attach attach -> attach(attach, left, neighbours);
            }
        }
        writer.finish();
    }

    /** Places all new volumes of a process together, on the node of its existing volumes. */
    private void place(List<VolumeAction> actions, Map<String, List<AttachmentDecider.Neighbour>> neighbours) {
        Map<String, Long> sizes = new TreeMap<>();
        Map<String, String> given = new TreeMap<>();
        for (VolumeAction action : actions) {
            if (action instanceof VolumeAction.Create create) {
                sizes.merge(key(create), create.sizeBytes(), Long::sum);
            } else if (action instanceof VolumeAction.Attach attach && attach.volume() != null) {
                given.put(
                        colocated(attach.processType()),
                        attach.volume().definition().homeNodeId());
            }
        }
        sizes.forEach((process, size) -> {
            String home = neighbours.entrySet().stream()
                    .filter(each -> colocated(each.getKey()).equals(process))
                    .flatMap(each -> each.getValue().stream())
                    .map(AttachmentDecider.Neighbour::homeNodeId)
                    .findFirst()
                    .orElse(given.get(process));
            Wanted wanted = deployed.manifest()
                    .process(process)
                    .map(spec -> wanted(spec, size, home))
                    .orElseGet(
                            () -> Wanted.anywhere(size).within(volumes.regions().byDefault()));
            writer.place(wanted).ifPresent(found -> homes.put(process, found));
        });
    }

    /** Unmounted volumes are grouped under the empty string, which is never a process type. */
    private String key(VolumeAction.Create create) {
        return colocated(Objects.requireNonNullElse(create.processType(), ""));
    }

    /** The private volumes of a process with shared ones are placed with those of their server. */
    private String colocated(String process) {
        return deployed.manifest()
                        .process(process)
                        .filter(ProcessSpec::sharesVolumes)
                        .isPresent()
                ? SharedVolumes.SERVER
                : process;
    }

    /** Returns the memory that the node of a process's volumes needs. */
    private long memoryBytes(ProcessSpec process) {
        return process.resources().memoryBytes()
                + deployed.manifest().processes().values().stream()
                        .filter(other -> process.servesVolumes() && other.sharesVolumes() && other.schedule() == null)
                        .mapToLong(other -> other.resources().memoryBytes()
                                * deployed.replicas().getOrDefault(other.name(), 1))
                        .sum();
    }

    private Wanted wanted(ProcessSpec process, long size, @Nullable String home) {
        return new Wanted(
                        size,
                        home,
                        deployed.images().of(process.name()).image().architectures(),
                        home == null
                                ? memoryBytes(process)
                                : process.resources().memoryBytes(),
                        process.placement().require().stream()
                                .map(LabelTerm::parse)
                                .toList())
                .within(regions == null ? volumes.regions().of(env.id(), process) : regions);
    }

    /** An app in another project, or one that has since been renamed, may have a volume with the preferred name. */
    private String unusedName(String preferred) {
        Set<String> taken = new TreeSet<>(
                volumes.namesStartingWith(Objects.requireNonNull(env.row().orgId()), preferred));
        made.values().forEach(volume -> taken.add(volume.name()));
        String name = preferred;
        for (int number = 2; taken.contains(name); number++) {
            name = preferred + "-" + number;
        }
        return name;
    }

    private void create(VolumeAction.Create create) {
        Choice.Home home = homes.get(key(create));
        if (home == null) {
            // The draft is already refused.
            return;
        }
        String id = draft.newId("vol");
        VolumeDefinition definition = new VolumeDefinition(
                unusedName(appName + "-" + env.name() + "-" + create.manifestName()),
                create.sizeBytes(),
                VolumeDefinition.FILESYSTEM,
                VolumeWriter.fsUuid(id),
                home.pool().name(),
                create.backupEnabled(),
                home.nodeId(),
                null,
                VolumeDefinition.MANIFEST,
                create.manifestName());
        if (writer.create(id, env.owner(), definition)) {
            made.put(create.manifestName(), Volume.fresh(id, env.owner(), definition, draft.now()));
        }
    }

    private void detach(Attachment attachment, List<Attachment> left) {
        volumes.find(attachment.definition().volumeId())
                .ifPresent(volume -> writer.detach(
                        attachment,
                        volume.definition().homeNodeId(),
                        null,
                        true,
                        left.stream()
                                .noneMatch(each -> each.definition()
                                        .processType()
                                        .equals(attachment.definition().processType()))));
    }

    private void attach(
            VolumeAction.Attach attach,
            List<Attachment> left,
            Map<String, List<AttachmentDecider.Neighbour>> neighbours) {
        Volume volume = attach.volume() == null ? made.get(attach.manifestName()) : attach.volume();
        if (volume == null) {
            return;
        }
        String holder = left.stream()
                .filter(each -> each.definition().volumeId().equals(volume.id()))
                .map(Attachment::id)
                .findFirst()
                .orElseGet(() -> elsewhere(volume));
        List<AttachmentDecider.Neighbour> others =
                neighbours.computeIfAbsent(attach.processType(), process -> new ArrayList<>());
        boolean attached = writer.attach(
                draft.newId("att"),
                env,
                new AttachmentDefinition(
                        volume.id(),
                        attach.processType(),
                        attach.mountPath(),
                        attach.readOnly(),
                        VolumeDefinition.MANIFEST,
                        attach.manifestName()),
                volume.definition().homeNodeId(),
                new AttachmentDecider.Facts(
                        true,
                        deployed.replicas().getOrDefault(attach.processType(), 1),
                        volume.state(),
                        holder,
                        others));
        if (attached) {
            others.add(new AttachmentDecider.Neighbour(
                    volume.id(),
                    volume.definition().homeNodeId(),
                    volume.definition().fsUuid(),
                    attach.mountPath()));
        }
    }

    /** Returns the volume's attachment if it is in another environment. The caller checks this environment. */
    private @Nullable String elsewhere(Volume volume) {
        Attachment attachment = volume.attachment();
        return attachment == null || env.id().equals(attachment.row().envId()) ? null : attachment.id();
    }
}
