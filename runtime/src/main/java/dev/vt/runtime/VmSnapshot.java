package dev.vt.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmDriverException.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of a VM: a directory with {@code snapshot.json}, a copy of each writable disk and, for
 * {@link Contents#FULL}, the driver's memory and device state. It can be copied to another host. A full snapshot
 * contains the guest's memory, including its secrets, so only its owner may access the directory.
 *
 * @param machine a driver-specific id of the machine configuration; a full snapshot can be restored only on the same
 *     one
 * @param disks in device order; empty for a read-only disk, which the caller must provide again
 */
public record VmSnapshot(
        Path directory,
        Contents contents,
        String driver,
        String machine,
        String guestId,
        String guestBootId,
        List<Optional<Path>> disks)
        implements SavedGuest {
    static final String DESCRIPTION = "snapshot.json";

    public VmSnapshot {
        disks = List.copyOf(disks);
    }

    public enum Contents {
        /** Memory, devices and disks: the guest resumes where it was. */
        FULL,
        /** Disks only, as after a power loss. Freeze the guest's file systems first, or they will need recovery. */
        DISK
    }

    /**
     * Reads a snapshot that {@link VmDriver#snapshot} created on any host.
     *
     * @throws VmDriverException permanent, {@code snapshot}, if it is missing or unreadable
     */
    public static VmSnapshot read(Path directory) {
        try {
            JsonNode json = Json.parse(Files.readAllBytes(directory.resolve(DESCRIPTION)));
            List<Optional<Path>> disks = new ArrayList<>();
            for (JsonNode saved : json.path("disks")) {
                disks.add(
                        saved.asBoolean() ? Optional.of(directory.resolve(diskName(disks.size()))) : Optional.empty());
            }
            return new VmSnapshot(
                    directory,
                    Contents.valueOf(json.path("contents").asText()),
                    json.path("driver").asText(),
                    json.path("machine").asText(),
                    json.path("guest_id").asText(),
                    json.path("guest_boot_id").asText(),
                    disks);
        } catch (IOException | IllegalArgumentException e) {
            throw new VmDriverException(Kind.PERMANENT, "snapshot", "the snapshot is missing or unreadable", e);
        }
    }

    static String diskName(int index) {
        return "disk" + index;
    }
}
