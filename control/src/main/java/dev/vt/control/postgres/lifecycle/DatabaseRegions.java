package dev.vt.control.postgres.lifecycle;

import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.guest.PostgresManifest;
import dev.vt.control.storage.volume.Volumes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Looks up the regions of databases, which are those of their volumes. The empty string stands for none. Thread-safe. */
public record DatabaseRegions(Databases databases, Volumes volumes) {
    /** @param standbyRegion null if it has no standby */
    public record Located(
            Database database, String region, @Nullable String standbyRegion) {}

    public List<Located> all() {
        return databases.live().stream()
                .map(database -> new Located(
                        database,
                        ofPrimary(database),
                        Optional.ofNullable(database.replication().standby())
                                .flatMap(member -> of(database, member))
                                .orElse(null)))
                .toList();
    }

    /** Returns the region of each database that is attached to an environment, by name. */
    public Map<String, String> attachedTo(String envId) {
        Map<String, String> regions = new TreeMap<>();
        databases.live().stream()
                .filter(database -> database.clients().of(envId).isPresent())
                .forEach(database -> regions.put(database.name(), ofPrimary(database)));
        return regions;
    }

    public String ofPrimary(Database database) {
        return of(database, database.replication().primary())
                .orElse(database.spec().region());
    }

    /** A standby stays in the region of its primary, unless two regions were requested. */
    public String forStandby(Database database) {
        String primary = ofPrimary(database);
        Database.Spec spec = database.spec();
        if (spec.standbyRegion().isEmpty()) {
            return primary;
        }
        return primary.equals(spec.standbyRegion()) && !spec.region().isEmpty() ? spec.region() : spec.standbyRegion();
    }

    private Optional<String> of(Database database, String member) {
        return volumes.ownedOrAttached(database.envId()).stream()
                .filter(volume -> PostgresManifest.volumeOf(member)
                        .equals(volume.definition().manifestName()))
                .findFirst()
                .flatMap(volumes::region);
    }
}
