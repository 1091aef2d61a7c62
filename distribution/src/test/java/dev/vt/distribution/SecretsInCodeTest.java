package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks which classes can access the plaintext of secrets. It reads the constant pools of the compiled classes. */
class SecretsInCodeTest {
    private static final String SECRET_BYTES = "dev/vt/manifest/secrets/SecretBytes";

    /** The classes that decrypt secrets or hold their plaintext. */
    private static final List<String> OPEN = List.of(
            "dev/vt/control/crypto/masterkey/",
            "dev/vt/manifest/secrets/SecretB",
            "javax/crypto/Cipher",
            "com/google/crypto/");

    /** The classes that may read a secret's bytes, each with its reason. Review any addition carefully. */
    private static final Map<String, String> REVEAL = new TreeMap<>(Map.ofEntries(
            Map.entry("dev/vt/manifest/secrets/SecretBundle", "writes the file that is delivered"),
            Map.entry("dev/vt/control/apps/secret/OrgFingerprints$OrgKey", "hashes them with the org's key"),
            Map.entry("dev/vt/control/apps/secret/SealedMaterial", "seals them"),
            Map.entry("dev/vt/control/apps/secret/SecretVault", "parses a file that it opened"),
            Map.entry("dev/vt/control/apps/secret/SecretEdit", "copies what an edit leaves as it is"),
            Map.entry(
                    "dev/vt/control/apps/secret/SecretHandlers",
                    "shows a generated value once, and exports values to an owner"),
            Map.entry("dev/vt/control/compute/exec/ArgvRedaction", "takes them out of commands"),
            Map.entry("dev/vt/control/compute/SecretFileDelivery", "hands them to the node that has the instance"),
            Map.entry(
                    "dev/vt/control/storage/volumebackup/BackupStores",
                    "hands a store's credentials to the node that has the job"),
            Map.entry("dev/vt/cli/export/ComposeProject", "writes the files of an export"),
            Map.entry("dev/vt/cli/secret/SecretsFile", "sends what a person imports")));

    private static Map<String, ClassModel> classes(String... modules) throws IOException {
        Map<String, ClassModel> out = new HashMap<>();
        for (String module : modules) {
            Path directory = Path.of(System.getProperty("vt.root"), module, "target/classes");
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".class")).toList()) {
                    ClassModel model = ClassFile.of().parse(file);
                    out.put(model.thisClass().asInternalName(), model);
                }
            }
        }
        return out;
    }

    private static Set<String> uses(ClassModel model) {
        Set<String> out = new TreeSet<>();
        for (PoolEntry entry : model.constantPool()) {
            if (entry instanceof ClassEntry type) {
                out.add(type.asInternalName());
            }
        }
        return out;
    }

    /**
     * Command handlers encrypt before the append. No code that apply runs may decrypt, directly or through another
     * class.
     */
    @Test
    void applyNeverDecrypts() throws IOException {
        Map<String, ClassModel> classes = classes("control", "eventlog", "eventlog-raft");
        List<String> apply = classes.keySet().stream()
                .filter(name -> name.matches(".*(Projection|Decider|EventCodec|AggregateTable)(\\$.*)?")
                        || name.startsWith("dev/vt/eventlog/"))
                .toList();
        assertThat(apply).hasSizeGreaterThan(100);
        assertThat(thatOpen(classes, apply)).isEmpty();
        assertThat(thatOpen(classes, List.of("dev/vt/control/apps/secret/SecretFeature")))
                .as("it sees what is there, also by way of others")
                .anyMatch(way -> way.contains("SecretHandlers > "));
    }

    /** Returns the dependency paths from the given classes to code that decrypts. */
    private static Set<String> thatOpen(Map<String, ClassModel> classes, List<String> roots) {
        Map<String, String> reached = new HashMap<>();
        roots.forEach(name -> reached.put(name, ""));
        Deque<String> open = new ArrayDeque<>(roots);
        Set<String> found = new TreeSet<>();
        while (!open.isEmpty()) {
            String name = open.remove();
            String way = reached.get(name) + name + " > ";
            for (String used : uses(Objects.requireNonNull(classes.get(name)))) {
                if (OPEN.stream().anyMatch(used::startsWith)) {
                    found.add(way + used);
                } else if (classes.containsKey(used) && !reached.containsKey(used)) {
                    reached.put(used, way);
                    open.add(used);
                }
            }
        }
        return found;
    }

    @Test
    void onlyListedClassesRevealSecretBytes() throws IOException {
        Set<String> found = new TreeSet<>();
        classes("manifest", "control", "cli", "distribution").forEach((name, model) -> {
            for (PoolEntry entry : model.constantPool()) {
                if (entry instanceof MemberRefEntry member
                        && member.owner().asInternalName().equals(SECRET_BYTES)
                        && member.name().stringValue().equals("reveal")) {
                    found.add(name);
                }
            }
        });
        assertThat(found).isEqualTo(REVEAL.keySet());
    }
}
