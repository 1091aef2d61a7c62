package dev.vt.control.deploy.rollout;

import dev.vt.control.framework.resource.Change;
import dev.vt.control.network.route.RouteAction;
import dev.vt.control.storage.volume.VolumeAction;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The changes that a deploy would make.
 *
 * @param hash equal for the same changes to the same content, regardless of who plans them
 * @param effectiveHash the hash of the manifest with the environment's overrides applied
 * @param changes shown to users, in the order release, release command, processes, scales, volumes, routes
 * @param sets the process types that get the release; sorted
 * @param removes the process types that are removed; sorted
 * @param clamps the new values of the scales that the manifest no longer allows
 * @param selective whether it replaces only the instances that it affects, instead of those of an older release
 * @param retries the failing process types that it restarts although their settings stay the same
 * @param routes the changes to the manifest's routes
 * @param volumes the changes to the manifest's volumes and attachments
 * @param strategy {@code rolling}, {@code replace} or {@code mixed}
 * @param previous the current release of each process type that has one
 * @param needsSecrets the process types with {@code secrets.required}
 * @param weakenings changes that remove nothing but need an admin in a protected environment, such as {@code switching
 *     backups of data off}
 * @param warnings what the user should know before the deploy; not part of the hash
 */
record DeployPlan(
        String hash,
        String effectiveHash,
        List<Change> changes,
        List<String> sets,
        List<String> removes,
        SortedMap<String, Integer> clamps,
        boolean selective,
        List<String> retries,
        List<RouteAction> routes,
        List<VolumeAction> volumes,
        String strategy,
        SortedMap<String, String> previous,
        List<String> needsSecrets,
        List<String> weakenings,
        List<String> warnings,
        ReservationChange reservationChange) {
    DeployPlan {
        changes = List.copyOf(changes);
        sets = List.copyOf(sets);
        removes = List.copyOf(removes);
        clamps = new TreeMap<>(clamps);
        retries = List.copyOf(retries);
        routes = List.copyOf(routes);
        volumes = List.copyOf(volumes);
        previous = new TreeMap<>(previous);
        needsSecrets = List.copyOf(needsSecrets);
        weakenings = List.copyOf(weakenings);
        warnings = List.copyOf(warnings);
    }

    DeployPlan withWarnings(List<String> more) {
        return new DeployPlan(
                hash,
                effectiveHash,
                changes,
                sets,
                removes,
                clamps,
                selective,
                retries,
                routes,
                volumes,
                strategy,
                previous,
                needsSecrets,
                weakenings,
                Stream.concat(warnings.stream(), more.stream()).toList(),
                reservationChange);
    }

    boolean destructive() {
        return changes.stream().anyMatch(Change::destructive);
    }

    /** Whether the plan changes nothing. */
    boolean isEmpty() {
        return changes.stream().allMatch(change -> change.op().equals("same"));
    }
}
