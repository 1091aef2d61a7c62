package dev.vt.control.storage.volumebackup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.VmProtection;
import dev.vt.control.compute.vm.VmViews;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vmdisk.Disks;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.volume.Attachment;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.kernel.Json;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoint that lists the volumes, VMs and disks that would be lost with a node, each with its latest backup. */
final class ImpactHandlers {
    private static final int MAX_VOLUMES = 1000;

    private final StateReader state;
    private final Vms vms;
    private final Clock clock;

    ImpactHandlers(StateReader state, Vms vms, Clock clock) {
        this.vms = vms;
        this.state = state;
        this.clock = clock;
    }

    List<Endpoint> endpoints() {
        return List.of(Endpoint.get(
                "node_impact.get", "/v1/nodes/{node_id}/impact", Access.operator("cluster:read"), this::impact));
    }

    private Reply impact(Call call) {
        String nodeId = call.pathParameter("node_id");
        return state.read(handle -> {
            if (Nodes.find(handle, nodeId).isEmpty()) {
                throw Refusals.notFound();
            }
            ObjectNode out = Json.object().put("node_id", nodeId);
            ArrayNode items = out.putArray("volumes");
            List<Volume> volumes = Volumes.onNode(handle, nodeId, MAX_VOLUMES);
            Map<String, Backup> backups = latestBackups(handle, volumes);
            volumes.forEach(volume -> items.add(json(volume, backups.get(volume.id()))));
            VmViews views = vms.views(handle);
            ArrayNode vmItems = out.putArray("vms");
            views.on(nodeId)
                    .forEach(vm -> vmItems.add(
                            json(vm, views, vms.protection(handle, vm).latest())));
            ArrayNode diskItems = out.putArray("detached_disks");
            Disks.on(handle, nodeId).stream()
                    .filter(disk -> disk.attachment() == null && disk.hasData())
                    .forEach(disk -> diskItems
                            .addObject()
                            .put("disk_id", disk.id())
                            .put("name", disk.name())
                            .put("size_bytes", disk.sizeBytes()));
            return Reply.ok(out);
        });
    }

    /** Returns the latest successful backup of each volume that has one, by volume id. */
    private static Map<String, Backup> latestBackups(Handle handle, List<Volume> volumes) {
        return handle.createQuery("""
                        SELECT DISTINCT ON (volume_id) * FROM backups
                        WHERE volume_id = ANY(:volumes) AND status = 'succeeded' AND deleted_at IS NULL
                        ORDER BY volume_id, created_at DESC, id DESC""")
                .bindArray(
                        "volumes",
                        String.class,
                        volumes.stream().map(Volume::id).toList())
                .map((row, context) -> Backup.of(row))
                .collect(Collectors.toMap(backup -> backup.created().volumeId(), backup -> backup));
    }

    private ObjectNode json(Vm vm, VmViews views, VmProtection.@Nullable Latest backup) {
        Instant at = backup == null ? null : backup.dataTime();
        return Json.object()
                .put("vm_id", vm.id())
                .put("name", vm.name())
                .put("status", views.status(vm).status())
                .put("size_bytes", vm.definition().resources().diskBytes())
                .put("ha_state", views.ha(vm).state().word())
                .put("last_backup_id", backup == null ? null : backup.backupId())
                .put("last_backup_at", at == null ? null : at.toString())
                .put("loss_seconds", secondsSince(at));
    }

    private @Nullable Long secondsSince(@Nullable Instant time) {
        return time == null
                ? null
                : Math.max(0, Duration.between(time, clock.instant()).toSeconds());
    }

    /** A backup holds the data as of its start, so its age is the potential data loss. */
    private ObjectNode json(Volume volume, @Nullable Backup backup) {
        Instant at = backup == null ? null : backup.row().createdAt();
        Attachment attachment = volume.attachment();
        return Json.object()
                .put("volume_id", volume.id())
                .put("org_id", volume.row().orgId())
                .put("env_id", volume.row().envId())
                .put("name", volume.name())
                .put("size_bytes", volume.definition().sizeBytes())
                .put("status", volume.status().word())
                .put(
                        "process_type",
                        attachment == null ? null : attachment.definition().processType())
                .put("last_backup_id", backup == null ? null : backup.id())
                .put("last_backup_at", at == null ? null : at.toString())
                .put("loss_seconds", secondsSince(at));
    }
}
