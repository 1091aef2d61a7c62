package dev.vt.control.crypto.masterkey;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Digests;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * A keyset stored in a file that only its owner can read. The file holds either {@code {"primary": "mk_…", "keys":
 * {"mk_…": "<base64>"}}} or {@code {"command": […]}}, which names a program that prints the keyset. It has several keys
 * during a rotation. Immutable and thread-safe.
 */
public final class MasterKeyFile implements KeyWrapper {
    private static final Set<PosixFilePermission> OWNER_READ = PosixFilePermissions.fromString("r--------");
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");

    private static final int PACKED_DIGEST = 8;

    private final String primary;
    private final Map<String, byte[]> keys;

    private MasterKeyFile(String primary, Map<String, byte[]> keys) {
        this.primary = primary;
        this.keys = keys;
    }

    /** Opens the file, first creating it durably with one new key if it does not exist. */
    public static MasterKeyFile createIfAbsent(Path file, IdSource ids, SecureRandom random) {
        if (!Files.exists(file)) {
            create(file, ids, random);
        }
        return open(file);
    }

    private static void create(Path file, IdSource ids, SecureRandom random) {
        String id = ids.next("mk");
        new MasterKeyFile(id, Map.of(id, newKey(random))).save(file);
    }

    private static byte[] newKey(SecureRandom random) {
        byte[] key = new byte[Sealing.KEY_BYTES];
        random.nextBytes(key);
        return key;
    }

    /** Returns the ids of all keys, oldest first. */
    SortedSet<String> ids() {
        return new TreeSet<>(keys.keySet());
    }

    /** Returns a copy with one new key. The primary key is unchanged. */
    MasterKeyFile withNew(String id, SecureRandom random) {
        return with(new MasterKeyFile(id, Map.of(id, newKey(random))));
    }

    /** Returns a copy that also has the other file's keys. The primary key is unchanged. */
    MasterKeyFile with(MasterKeyFile other) {
        Map<String, byte[]> all = new HashMap<>(other.keys);
        all.putAll(keys);
        return new MasterKeyFile(primary, all);
    }

    /** Returns a copy with the given key as the primary key. */
    MasterKeyFile using(String id) {
        key(id);
        return new MasterKeyFile(id, keys);
    }

    /** Returns a keyset with only the given key. */
    MasterKeyFile only(String id) {
        return new MasterKeyFile(id, Map.of(id, key(id)));
    }

    /** Returns a copy without the given key, which must not be the primary key. */
    MasterKeyFile without(String id) {
        if (id.equals(primary)) {
            throw new IllegalArgumentException(id + " is the primary key: switch to another key first");
        }
        Map<String, byte[]> rest = new HashMap<>(keys);
        rest.remove(id);
        return new MasterKeyFile(primary, rest);
    }

    /** Replaces the file atomically and durably. */
    void save(Path file) {
        replace(file, keyset());
    }

    /** Returns the keys in the format of the file, for the holder of a recovery file. */
    public String export() {
        return keyset().toString();
    }

    /** Writes the result of {@link #export} to a key file. Keys that the file already has remain in it. */
    public static MasterKeyFile restore(String exported, Path file) {
        MasterKeyFile given = parse(file, Json.parse(exported));
        MasterKeyFile all = Files.exists(file) ? given.with(open(file)) : given;
        all.save(file);
        return all;
    }

    private ObjectNode keyset() {
        ObjectNode keyset = Json.object().put("primary", primary);
        ObjectNode content = keyset.putObject("keys");
        keys.forEach((id, key) -> content.put(id, Base64.getEncoder().encodeToString(key)));
        return keyset;
    }

    /**
     * Replaces the keys in the file with a reference to a program, after checking that the program prints the same
     * keys.
     *
     * @throws MasterKeyUnavailableException if it prints different keys, or none
     */
    void leaveTo(KeysetProgram program, Path file) {
        MasterKeyFile printed = printed(file, program);
        if (!holdsTheSameAs(printed)) {
            throw new MasterKeyUnavailableException(program + " prints master keys that differ from those in " + file);
        }
        replace(file, program.json());
    }

    private static void replace(Path file, ObjectNode content) {
        Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent(), "a file has a directory");
        try {
            Files.createDirectories(directory);
            Path part = Files.createTempFile(
                    directory, ".master", ".part", PosixFilePermissions.asFileAttribute(OWNER_ONLY));
            Files.write(part, Json.bytes(content));
            Files.setPosixFilePermissions(part, OWNER_READ);
            force(part, StandardOpenOption.READ);
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            force(directory, StandardOpenOption.READ);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the master key file " + file, e);
        }
    }

    private static void force(Path path, StandardOpenOption how) throws IOException {
        try (FileChannel channel = FileChannel.open(path, how)) {
            channel.force(true);
        }
    }

    /**
     * @throws MasterKeyUnavailableException if the file is missing, malformed, owned by another user or accessible to
     *     others
     */
    public static MasterKeyFile open(Path file) {
        try {
            PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
            if (!OWNER_ONLY.containsAll(attributes.permissions())) {
                throw new MasterKeyUnavailableException(
                        "the master key file " + file + " is accessible to other users; it must have mode 0400");
            }
            if (!attributes.owner().getName().equals(System.getProperty("user.name"))) {
                throw new MasterKeyUnavailableException("the master key file " + file + " belongs to another user");
            }
            JsonNode content = Json.parse(Files.readAllBytes(file));
            Optional<KeysetProgram> program = KeysetProgram.of(content);
            return program.isPresent() ? printed(file, program.get()) : parse(file, content);
        } catch (IOException e) {
            throw new MasterKeyUnavailableException("cannot read the master key file " + file, e);
        } catch (IllegalArgumentException e) {
            // Drop the cause: a parser error quotes its input.
            throw new MasterKeyUnavailableException("the master key file " + file + " is not a keyset");
        }
    }

    /** Returns whether the file names a program, without running the program. */
    public static boolean namesProgram(Path file) {
        try {
            return KeysetProgram.of(Json.parse(Files.readAllBytes(file))).isPresent();
        } catch (IOException e) {
            throw new MasterKeyUnavailableException("cannot read the master key file " + file, e);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static MasterKeyFile printed(Path file, KeysetProgram program) {
        byte[] keyset = program.run();
        try {
            return parse(file, Json.parse(keyset));
        } catch (IllegalArgumentException e) {
            // Drop the cause: a parser error quotes its input.
            throw new MasterKeyUnavailableException(program + " does not print a keyset");
        } finally {
            Arrays.fill(keyset, (byte) 0);
        }
    }

    private static MasterKeyFile parse(Path file, JsonNode keyset) {
        Map<String, byte[]> keys = new HashMap<>();
        keyset.path("keys")
                .properties()
                .forEach(entry -> keys.put(
                        entry.getKey(),
                        Base64.getDecoder().decode(entry.getValue().asText())));
        String primary = keyset.path("primary").asText();
        if (!keys.containsKey(primary) || keys.values().stream().anyMatch(key -> key.length != Sealing.KEY_BYTES)) {
            throw new MasterKeyUnavailableException("the master key file " + file + " has no usable primary key");
        }
        return new MasterKeyFile(primary, keys);
    }

    /**
     * Encodes the keyset compactly for splitting into shares, the primary key first: {@code first 8 bytes of the
     * SHA-256 of the rest | (length u8 | id | key)…}. The caller must wipe the result.
     */
    byte[] packed() {
        List<String> order = new ArrayList<>(ids());
        order.remove(primary);
        order.addFirst(primary);
        ByteBuffer out = ByteBuffer.allocate(PACKED_DIGEST
                + order.stream()
                        .mapToInt(id -> 1 + id.length() + Sealing.KEY_BYTES)
                        .sum());
        out.position(PACKED_DIGEST);
        for (String id : order) {
            out.put((byte) id.length())
                    .put(id.getBytes(StandardCharsets.US_ASCII))
                    .put(key(id));
        }
        byte[] digest = Digests.sha256(Arrays.copyOfRange(out.array(), PACKED_DIGEST, out.capacity()));
        return out.put(0, digest, 0, PACKED_DIGEST).array();
    }

    /**
     * @throws IllegalArgumentException if the bytes are not a keyset, as when too few or mismatched shares were
     *     combined
     */
    static MasterKeyFile unpack(byte[] packed) {
        if (packed.length > PACKED_DIGEST) {
            byte[] content = Arrays.copyOfRange(packed, PACKED_DIGEST, packed.length);
            byte[] digest = Arrays.copyOf(Digests.sha256(content), PACKED_DIGEST);
            if (MessageDigest.isEqual(digest, Arrays.copyOf(packed, PACKED_DIGEST))) {
                return unpack(ByteBuffer.wrap(content));
            }
        }
        throw new IllegalArgumentException("these shares do not combine into a keyset");
    }

    private static MasterKeyFile unpack(ByteBuffer content) {
        Map<String, byte[]> keys = new LinkedHashMap<>();
        while (content.hasRemaining()) {
            byte[] id = new byte[content.get() & 0xff];
            byte[] key = new byte[Sealing.KEY_BYTES];
            content.get(id).get(key);
            keys.put(new String(id, StandardCharsets.US_ASCII), key);
        }
        return new MasterKeyFile(keys.keySet().iterator().next(), keys);
    }

    /** Returns whether both have the same keys and the same primary key. */
    boolean holdsTheSameAs(MasterKeyFile other) {
        return other.primary.equals(primary)
                && other.keys.keySet().equals(keys.keySet())
                && keys.entrySet().stream()
                        .allMatch(entry -> MessageDigest.isEqual(entry.getValue(), other.key(entry.getKey())));
    }

    @Override
    public String primaryKeyId() {
        return primary;
    }

    @Override
    public byte[] wrap(byte[] key, byte[] context) {
        return Sealing.seal(key(primary), key, context);
    }

    @Override
    public byte[] unwrap(String masterKeyId, byte[] wrapped, byte[] context) {
        return Sealing.open(key(masterKeyId), wrapped, context, "a key wrapped by " + masterKeyId);
    }

    /** Uses HKDF-SHA-256 (RFC 5869). The master key is uniformly random, so no salt is needed. */
    @Override
    public byte[] derive(String masterKeyId, byte[] context) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveData(HKDFParameterSpec.ofExtract()
                            .addIKM(key(masterKeyId))
                            .thenExpand(context, Sealing.KEY_BYTES));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HKDF-SHA256", e);
        }
    }

    private byte[] key(String id) {
        byte[] key = keys.get(id);
        if (key == null) {
            throw new MasterKeyUnavailableException("there is no master key " + id);
        }
        return key;
    }

    @Override
    public String toString() {
        return "MasterKeyFile[primary=" + primary + "]";
    }
}
