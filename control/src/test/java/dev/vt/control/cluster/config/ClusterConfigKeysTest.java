package dev.vt.control.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.config.section.Key;
import dev.vt.kernel.ByteSize;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that each key is in the schema and the record, and is either read by some code or marked as having no effect.
 */
class ClusterConfigKeysTest {
    private static final String PACKAGE = "dev/vt/control/cluster/config/";

    @Test
    void everyComponentIsAKeyWithADefaultInItsRange() {
        for (ConfigKey key : ConfigSchema.keys()) {
            assertThat(key.validate(key.defaultValue())).as(key.path()).isEmpty();
            assertThat(key.component().getType())
                    .as(key.path())
                    .isIn(int.class, boolean.class, String.class, List.class, Duration.class, ByteSize.class);
            boolean duration = key.component().getType() == Duration.class;
            assertThat(key.rules().unit() != Key.Unit.NONE).as(key.path()).isEqualTo(duration);
            assertThat(key.read(ClusterConfig.DEFAULT)).as(key.path()).isEqualTo(key.value(key.defaultValue()));
        }
        assertThat(ConfigSchema.keys().stream().map(ConfigKey::path)).doesNotHaveDuplicates();
    }

    @Test
    void aKeyIsMarkedAsHavingNoEffectExactlyWhenNoCodeReadsIt() throws IOException, URISyntaxException {
        Map<String, Set<String>> readers = readers();
        for (ConfigKey key : ConfigSchema.keys()) {
            String accessor = key.component().getDeclaringRecord().getName().replace('.', '/') + "."
                    + key.component().getName();
            Set<String> found = readers.getOrDefault(accessor, Set.of());
            if (key.noEffect().isEmpty()) {
                assertThat(found)
                        .as("%s is never read; read it, or give the reason in @Key(noEffect)", key.path())
                        .isNotEmpty();
            } else {
                assertThat(found)
                        .as("%s is read, so it must not be marked as having no effect", key.path())
                        .isEmpty();
            }
        }
    }

    @Test
    void changingAKeyThatHasNoEffectIsValidAndWarns() {
        ConfigSchema.Reading reading =
                ConfigSchema.read(ConfigDocuments.parse("{\"network\": {\"node_cooldown_days\": 7}}"));

        assertThat(ConfigRules.advice(((ConfigSchema.Reading.Valid) reading).config(), true))
                .containsExactly(new ConfigRules.Advice(
                        "no_effect",
                        "network.node_cooldown_days",
                        "has no effect: the address of a node is never reused"));
        assertThat(ConfigRules.advice(ClusterConfig.DEFAULT, true)).isEmpty();
    }

    @Test
    void aKeyThatAnotherKeyDisablesWarns() {
        ClusterConfig config = ConfigDocuments.of("""
                {"detection": {"failover_after_seconds": 20, "offline_after_seconds": 120},
                 "network": {"egress_list": ["[2001:db8::/32]:443"]}}""");

        assertThat(ConfigRules.advice(config, true))
                .extracting(ConfigRules.Advice::path)
                .containsExactly("detection.failover_after_seconds", "network.egress_list");
    }

    @Test
    void onlyTheKeysThatConfigureTheRaftLogNeedARestart() {
        assertThat(ConfigSchema.keys())
                .filteredOn(key -> key.rules().restart())
                .extracting(ConfigKey::section)
                .containsOnly("raft");
    }

    /** Returns, for each accessor, the classes outside this package that use it. */
    private static Map<String, Set<String>> readers() throws IOException, URISyntaxException {
        Path classes = Path.of(ClusterConfig.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Map<String, Set<String>> out = new TreeMap<>();
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file : (Iterable<Path>) files.filter(f -> f.toString().endsWith(".class"))::iterator) {
                ClassModel model = ClassFile.of().parse(file);
                String reader = model.thisClass().asInternalName();
                if (reader.startsWith(PACKAGE)) {
                    continue;
                }
                for (PoolEntry entry : model.constantPool()) {
                    if (entry instanceof MemberRefEntry member
                            && member.owner().asInternalName().startsWith(PACKAGE + "section/")) {
                        out.computeIfAbsent(
                                        member.owner().asInternalName() + "."
                                                + member.name().stringValue(),
                                        k -> new TreeSet<>())
                                .add(reader);
                    }
                }
            }
        }
        return out;
    }
}
