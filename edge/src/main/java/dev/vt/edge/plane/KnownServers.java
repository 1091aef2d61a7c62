package dev.vt.edge.plane;

import dev.vt.api.proto.MemberAddress;
import dev.vt.api.proto.ServerList;
import dev.vt.identity.ServerAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The configured servers, and those that the edge has learned from them. The latter are stored one per line, so that a
 * restarted edge finds the cluster even if its configured servers no longer exist. Updated by the follower's thread; any
 * thread may read it.
 */
public final class KnownServers {
    private static final Logger log = LoggerFactory.getLogger(KnownServers.class);

    private final Path file;
    private final List<ServerAddress> configured;
    private volatile List<ServerAddress> learned;

    public KnownServers(Path dataDir, List<ServerAddress> configured) {
        this.file = dataDir.resolve("servers.txt");
        this.configured = List.copyOf(configured);
        this.learned = load(file);
    }

    /** Returns the configured servers, followed by the others. */
    public List<ServerAddress> all() {
        return Stream.concat(configured.stream(), learned.stream()).distinct().toList();
    }

    /** Returns the server to try after this one. */
    ServerAddress after(ServerAddress server) {
        List<ServerAddress> all = all();
        return all.get((all.indexOf(server) + 1) % all.size());
    }

    /**
     * Replaces the learned servers.
     *
     * @param sender the address that led to the list's sender; it is retained instead of the advertised one, because it works
     */
    void learn(ServerAddress sender, ServerList list) {
        Stream<String> others = list.getServersList().stream()
                .filter(server -> !server.getId().equals(list.getServerId()))
                .map(MemberAddress::getAddress);
        List<ServerAddress> next = Stream.concat(Stream.of(sender), others.flatMap(KnownServers::parse))
                .distinct()
                .sorted(Comparator.comparing(ServerAddress::toString))
                .toList();
        if (next.equals(learned)) {
            return;
        }
        learned = next;
        log.info("server list updated servers={}", next);
        String lines = next.stream().map(server -> server + "\n").collect(Collectors.joining());
        try {
            EdgeIdentity.write(file, lines.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            log.error("server list could not be saved file={}", file, e);
        }
    }

    private static List<ServerAddress> load(Path file) {
        try {
            return Files.readAllLines(file).stream()
                    .flatMap(KnownServers::parse)
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            log.warn("server list is unreadable, using the configured servers file={}", file, e);
            return List.of();
        }
    }

    private static Stream<ServerAddress> parse(String address) {
        try {
            return Stream.of(ServerAddress.parse(address.strip()));
        } catch (IllegalArgumentException e) {
            log.warn("ignoring an invalid server address reason={}", e.getMessage());
            return Stream.empty();
        }
    }
}
