package dev.vt.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The content of a driver's {@code vm.json}, which lets a restarted agent adopt the VM. It is written before the
 * process starts.
 *
 * @param uid the VM's uid, or the first of its range, or −1 if it runs as the agent's user
 * @param hotDisks how many of the spec's last disks were hot-plugged
 * @param group the name of its cgroup: its id, or the id of the standby VM that it was created from
 */
public record SavedVm(VmSpec spec, int uid, int hotDisks, String group) {
    /** Creates the record of a newly started VM. */
    public SavedVm(VmSpec spec, int uid) {
        this(spec, uid, 0, spec.id());
    }

    public ObjectNode toJson() {
        ObjectNode json = Json.object();
        json.put("id", spec.id());
        json.put("boot_id", spec.bootId());
        json.put("uid", uid);
        json.put("hot_disks", hotDisks);
        json.put("group", group);
        switch (spec.boot()) {
            case VmSpec.Kernel kernel -> json.put("kernel", kernel.bundle().toString());
            case VmSpec.Firmware firmware -> json.put("firmware", firmware.name());
        }
        json.put("vcpus", spec.vcpus());
        json.put("memory_bytes", spec.memoryBytes());
        json.put("cpu_weight", spec.cpuWeight());
        json.put("nested", spec.nested());
        VmSpec.Peripherals peripherals = spec.peripherals();
        if (peripherals != null) {
            json.putObject("peripherals").put("iso", Objects.toString(peripherals.iso(), null));
        }
        ArrayNode disks = json.putArray("disks");
        for (VmSpec.Disk disk : spec.disks()) {
            ObjectNode saved = disks.addObject()
                    .put("path", disk.path().toString())
                    .put("format", disk.format().name())
                    .put("read_only", disk.readOnly())
                    .put("serial", disk.serial())
                    .put("exclusive", disk.exclusive())
                    .put("empty_bytes", disk.emptyBytes());
            VmSpec.HostMount mount = disk.hostMount();
            if (mount != null) {
                saved.put("mount_path", mount.path()).put("fs_uuid", mount.fsUuid());
            }
        }
        ArrayNode nics = json.putArray("nics");
        for (VmSpec.Nic nic : spec.nics()) {
            nics.addObject().put("tap", nic.tap()).put("mac", nic.mac()).put("mtu", nic.mtu());
        }
        ObjectNode labels = json.putObject("labels");
        new TreeMap<>(spec.labels()).forEach(labels::put);
        return json;
    }

    /** @throws IllegalArgumentException if a field is missing */
    public static SavedVm fromJson(JsonNode json) {
        List<VmSpec.Disk> disks = new ArrayList<>();
        for (JsonNode disk : json.path("disks")) {
            disks.add(new VmSpec.Disk(
                    Path.of(text(disk, "path")),
                    VmSpec.Format.valueOf(disk.path("format").asText(VmSpec.Format.RAW.name())),
                    disk.path("read_only").asBoolean(),
                    textOrNull(disk.path("serial")),
                    disk.path("exclusive").asBoolean(),
                    disk.path("empty_bytes").asLong(),
                    disk.has("mount_path")
                            ? new VmSpec.HostMount(text(disk, "mount_path"), text(disk, "fs_uuid"))
                            : null));
        }
        List<VmSpec.Nic> nics = new ArrayList<>();
        for (JsonNode nic : json.path("nics")) {
            nics.add(new VmSpec.Nic(
                    text(nic, "tap"), text(nic, "mac"), nic.path("mtu").asInt()));
        }
        Map<String, String> labels = new TreeMap<>();
        json.path("labels")
                .properties()
                .forEach(e -> labels.put(e.getKey(), e.getValue().asText()));
        VmSpec spec = new VmSpec(
                text(json, "id"),
                text(json, "boot_id"),
                json.has("firmware")
                        ? VmSpec.Firmware.valueOf(text(json, "firmware"))
                        : new VmSpec.Kernel(Path.of(text(json, "kernel"))),
                json.path("vcpus").asInt(),
                json.path("memory_bytes").asLong(),
                json.path("cpu_weight").asInt(),
                disks,
                nics,
                labels,
                json.path("nested").asBoolean(),
                peripherals(json.path("peripherals")),
                null);
        return new SavedVm(
                spec,
                json.path("uid").asInt(-1),
                json.path("hot_disks").asInt(),
                json.path("group").asText(spec.id()));
    }

    private static VmSpec.@Nullable Peripherals peripherals(JsonNode json) {
        String iso = textOrNull(json.path("iso"));
        return json.isObject() ? new VmSpec.Peripherals(iso == null ? null : Path.of(iso)) : null;
    }

    private static String text(JsonNode json, String field) {
        JsonNode value = json.path(field);
        if (!value.isTextual()) {
            throw new IllegalArgumentException("vm.json lacks " + field);
        }
        return value.asText();
    }

    private static @Nullable String textOrNull(JsonNode value) {
        return value.isTextual() ? value.asText() : null;
    }
}
