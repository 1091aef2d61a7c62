package dev.vt.control.cluster.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The data directory's {@code raft.json}, which records that this server uses Raft mode and how it joined.
 *
 * @param seed the gRPC address of the server through which it joined; empty on the first server of a cluster
 * @param refused the ids of servers from before a recovery, which must be refused even before the log is open
 * @param flags the flags that set this server's advertised addresses, stored because the other servers know it by them
 * @param region the region with which it joined, for its first start, when it has no log yet; empty for none
 */
public record RaftFile(Optional<URI> seed, Set<String> refused, SortedMap<String, String> flags, String region) {
    private static final String NAME = "raft.json";

    public RaftFile {
        refused = Set.copyOf(refused);
        flags = Collections.unmodifiableSortedMap(new TreeMap<>(flags));
    }

    public RaftFile(Optional<URI> seed, Set<String> refused, SortedMap<String, String> flags) {
        this(seed, refused, flags, "");
    }

    public RaftFile(Optional<URI> seed) {
        this(seed, Set.of(), new TreeMap<>());
    }

    /** Returns empty in direct mode. */
    public static Optional<RaftFile> load(Path dataDir) {
        Path file = dataDir.resolve(NAME);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            JsonNode json = Json.parse(Files.readAllBytes(file));
            Set<String> refused = new TreeSet<>();
            json.path("refused").forEach(id -> refused.add(id.asText()));
            SortedMap<String, String> flags = new TreeMap<>();
            json.path("flags")
                    .properties()
                    .forEach(flag -> flags.put(flag.getKey(), flag.getValue().asText()));
            return Optional.of(new RaftFile(
                    Optional.ofNullable(json.path("seed").textValue()).map(URI::create),
                    refused,
                    flags,
                    json.path("region").asText()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    public void save(Path dataDir) {
        ObjectNode json = Json.object().put("mode", "raft");
        seed.ifPresent(uri -> json.put("seed", uri.toString()));
        if (!refused.isEmpty()) {
            new TreeSet<>(refused).forEach(json.putArray("refused")::add);
        }
        if (!flags.isEmpty()) {
            ObjectNode kept = json.putObject("flags");
            flags.forEach(kept::put);
        }
        if (!region.isEmpty()) {
            json.put("region", region);
        }
        DataDir.publish(dataDir.resolve(NAME), json + "\n");
    }
}
