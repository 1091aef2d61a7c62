package dev.vt.manifest;

import static dev.vt.manifest.FindingCode.E_DUPLICATE;
import static dev.vt.manifest.FindingCode.E_RANGE;
import static dev.vt.manifest.FindingCode.E_VALUE;
import static dev.vt.manifest.FindingCode.E_VOLUME_REPLICA_LIMIT;

import dev.vt.manifest.toml.TomlNode.Text;
import dev.vt.manifest.toml.TomlNode.Whole;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validation rules of the keys {@code regions} and {@code fallback} of one process. */
record RegionRules(Fields process, boolean hasPrivateVolume, Findings findings) {
    void check() {
        if (process.has("regions")) {
            counts(process.sub("regions"));
        }
        fallback(process.texts("fallback"));
    }

    private void counts(Fields regions) {
        long total = regions.table().entries().keySet().stream()
                .flatMap(name -> regions.whole(name).stream())
                .mapToLong(Whole::value)
                .sum();
        long min = process.sub("scaling").whole("min").map(Whole::value).orElse(1L);
        long max = process.sub("scaling").whole("max").map(Whole::value).orElse(100L);
        if (total == 0) {
            findings.add(E_RANGE, regions.at(), "at least one region must have a replica, as in { fra = 1 }");
        } else if (total > 1 && hasPrivateVolume) {
            findings.add(
                    E_VOLUME_REPLICA_LIMIT,
                    regions.at(),
                    "a process with a private volume has one replica, so name one region with the count 1");
        } else if (hasMounts()
                && regions.table().entries().keySet().stream()
                        .flatMap(name -> regions.whole(name).stream())
                        .noneMatch(count -> count.value() == total)) {
            findings.add(E_VALUE, regions.at(), "a process with mounts stays with its volumes, so name one region");
        } else if (total > max) {
            findings.add(
                    E_RANGE, regions.at(), "the counts add up to " + total + ", more than scaling.max (" + max + ")");
        } else if (total < min) {
            findings.add(
                    E_RANGE,
                    regions.at(),
                    "the counts add up to " + total + ", less than scaling.min (" + min
                            + "); raise them, or remove scaling.min");
        }
    }

    private void fallback(List<Text> fallback) {
        if (fallback.isEmpty()) {
            return;
        }
        if (!process.has("regions")) {
            findings.add(E_VALUE, fallback.getFirst().at(), "needs regions, as in regions = { fra = 1 }");
        } else if (hasMounts()) {
            findings.add(
                    E_VALUE,
                    fallback.getFirst().at(),
                    "a process with mounts stays with its volumes, so it has no fallback");
        }
        Set<String> seen = new HashSet<>();
        fallback.stream()
                .filter(region -> !seen.add(region.value()))
                .forEach(region -> findings.add(E_DUPLICATE, region.at(), "this region is listed twice"));
    }

    private boolean hasMounts() {
        return !process.elements("mounts").isEmpty();
    }
}
