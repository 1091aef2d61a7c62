package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.kernel.Json;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.ProcessSettings;
import dev.vt.manifest.schema.ManifestSchema;
import dev.vt.manifest.schema.Shape;
import dev.vt.manifest.schema.Shape.KnownKey;
import dev.vt.scheduler.view.PlacementRules;
import dev.vt.scheduler.view.RolloutRules;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Finds manifest keys that are accepted and ignored. Changing a key must change a field of the effective manifest that the server
 * reads, and the agent and the scheduler must read each field that the server passes on. What a key does is tested with its feature.
 */
class ManifestKeyEffectsTest {
    private static final String NAME = "a.example";

    /** The keys that are not part of the effective manifest. */
    private static final Map<String, String> OTHER_USES = Map.ofEntries(
            Map.entry("schema_version", "has one valid value"),
            Map.entry("app.name", "selects the app in the CLI"),
            Map.entry("app.project", "selects the project in the CLI"),
            Map.entry("app.description", "is a note for readers"),
            Map.entry("image.ref", "selects the image when a release is created"),
            Map.entry("image.build.context", "is read by the client's build"),
            Map.entry("image.build.dockerfile", "is read by the client's build"),
            Map.entry("image.build.target", "is read by the client's build"),
            Map.entry("image.build.args", "is read by the client's build"),
            Map.entry("processes.image", "selects the image of a process when a release is created"),
            Map.entry("processes.build.context", "is read by the client's build"),
            Map.entry("processes.build.dockerfile", "is read by the client's build"),
            Map.entry("processes.build.target", "is read by the client's build"),
            Map.entry("processes.build.args", "is read by the client's build"),
            Map.entry("processes.copy.source", "is read when the client adds the files to the image"),
            Map.entry("processes.copy.path", "is read when the client adds the files to the image"));

    /** The fields of a workload that only inform. The server derives the vCPUs and the CPU weight from {@code cpuMillis}. */
    private static final Set<String> UNREAD_BY_THE_AGENT =
            Set.of("Image.ref", "Image.indexDigest", "Port.name", "Resources.cpuMillis");

    @Test
    void everyKeyChangesAFieldThatTheServerReads() throws Exception {
        Set<String> read = accessorsCalledBy("control");
        List<String> keys = new ArrayList<>();
        collectKeys("", ManifestSchema.ROOT, keys);
        List<String> ignored = new ArrayList<>();
        for (String key : keys) {
            Set<String> changed = new TreeSet<>();
            collectChanges("", effective(key, false), effective(key, true), changed);
            if (changed.stream().noneMatch(read::contains)) {
                ignored.add(key);
            }
        }

        assertThat(keys).contains("image.pull_policy", "processes.health.path", "environments.volumes.size");
        assertThat(ignored).as("keys without an effect").containsExactlyInAnyOrderElementsOf(OTHER_USES.keySet());
    }

    @Test
    void theAgentReadsEverySettingOfAWorkload() throws IOException {
        assertThat(unread(accessorsCalledBy("agent"), WorkloadSpec.class.getDeclaredClasses()))
                .containsExactlyInAnyOrderElementsOf(UNREAD_BY_THE_AGENT);
    }

    @Test
    void theSchedulerReadsEveryPlacementAndRolloutSetting() throws IOException {
        assertThat(unread(accessorsCalledBy("scheduler"), PlacementRules.class, RolloutRules.class))
                .isEmpty();
    }

    /** Skips unsupported keys, and choices with only one value. */
    private static void collectKeys(String path, Shape shape, List<String> keys) {
        switch (shape) {
            case Shape.TableShape table ->
                table.keys().stream()
                        .filter(key -> key.unsupported() == null)
                        .forEach(key -> collectKeys(child(path, key), key.shape(), keys));
            case Shape.MapShape map -> collectKeys(path, map.value(), keys);
            case Shape.ListShape list -> collectKeys(path, list.element(), keys);
            case Shape.ChoiceShape choice when choice.values().size() == 1 -> {}
            default -> keys.add(path);
        }
    }

    private static EffectiveManifest effective(String key, boolean changed) {
        return Manifest.ofNormalized(sample("", ManifestSchema.ROOT, key, changed))
                .effective(NAME);
    }

    /**
     * Builds normalized JSON with the key, the other keys of its table and the mandatory ones. Any further key could
     * override the one under test.
     */
    private static JsonNode sample(String path, Shape shape, String tested, boolean changed) {
        boolean other = changed && path.equals(tested);
        return switch (shape) {
            case Shape.TableShape table -> {
                ObjectNode out = Json.object();
                boolean holdsKey =
                        table.keys().stream().anyMatch(key -> child(path, key).equals(tested));
                for (KnownKey key : table.keys()) {
                    String child = child(path, key);
                    // An override of a volume needs the volume, and sharing it needs a mount.
                    boolean needed = key.absentCode() != null
                            || tested.startsWith(child + ".")
                            || child.equals("volumes")
                            || (tested.equals("volumes.shared") && child.equals("processes.mounts"));
                    if (key.unsupported() == null && (holdsKey || needed)) {
                        out.set(key.jsonName(), sample(child, key.shape(), tested, changed));
                    }
                }
                yield out;
            }
            case Shape.MapShape map -> Json.object().set(NAME, sample(path, map.value(), tested, changed));
            case Shape.ListShape list -> Json.array().add(sample(path, list.element(), tested, changed));
            case Shape.TextShape _ when path.endsWith(".schedule") -> Json.toTree(other ? "@weekly" : "@daily");
            case Shape.TextShape _
            when path.endsWith(".schedule_timezone") -> Json.toTree(other ? "Asia/Tokyo" : "UTC");
            case Shape.TextShape _ -> Json.toTree(other ? "b.example" : NAME);
            case Shape.ChoiceShape choice -> Json.toTree(choice.values().get(other ? 1 : 0));
            case Shape.FlagShape _ -> Json.toTree(other);
            case Shape.IntegerShape _, Shape.MillisShape _, Shape.SizeShape _, Shape.PortShape _ ->
                Json.toTree(other ? 2 : 1);
        };
    }

    private static String child(String path, KnownKey key) {
        return path.isEmpty() ? key.name() : path + "." + key.name();
    }

    /** Adds the accessors of the innermost record components that differ. */
    private static void collectChanges(String accessor, @Nullable Object from, @Nullable Object to, Set<String> changed)
            throws ReflectiveOperationException {
        if (from instanceof Record && to instanceof Record) {
            for (RecordComponent component : from.getClass().getRecordComponents()) {
                // The hash changes with every key.
                if (!component.getName().equals("hash")) {
                    collectChanges(
                            accessor(component),
                            component.getAccessor().invoke(from),
                            component.getAccessor().invoke(to),
                            changed);
                }
            }
        } else if (from instanceof ProcessSettings before && to instanceof ProcessSettings after) {
            // The settings hold every key, but the server reads only this one from them.
            collectChanges("dev/vt/manifest/ProcessSettings.aliases", before.aliases(), after.aliases(), changed);
        } else if (from instanceof Map<?, ?> before && to instanceof Map<?, ?> after) {
            collectChanges(accessor, List.copyOf(before.values()), List.copyOf(after.values()), changed);
        } else if (from instanceof Collection<?> before
                && to instanceof Collection<?> after
                && before.size() == 1
                && after.size() == 1) {
            collectChanges(accessor, before.iterator().next(), after.iterator().next(), changed);
        } else if (!Objects.equals(from, to)) {
            changed.add(accessor);
        }
    }

    private static List<String> unread(Set<String> read, Class<?>... records) {
        return Stream.of(records)
                .filter(Class::isRecord)
                .flatMap(type -> Stream.of(type.getRecordComponents()))
                .map(ManifestKeyEffectsTest::accessor)
                .filter(accessor -> !read.contains(accessor))
                .map(accessor -> accessor.replaceAll(".*[/$]", ""))
                .toList();
    }

    private static String accessor(RecordComponent component) {
        return component.getDeclaringRecord().getName().replace('.', '/') + "." + component.getName();
    }

    /** Leaves out the classes that only describe or copy a process. */
    private static Set<String> accessorsCalledBy(String module) throws IOException {
        Set<String> called = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of(System.getProperty("vt.root"), module, "target/classes"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                if (file.endsWith("ProcessDiff.class") || file.endsWith("TaskWorkloads.class")) {
                    continue;
                }
                for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
                    if (entry instanceof MethodRefEntry method) {
                        called.add(method.owner().asInternalName() + "."
                                + method.name().stringValue());
                    }
                }
            }
        }
        return called;
    }
}
