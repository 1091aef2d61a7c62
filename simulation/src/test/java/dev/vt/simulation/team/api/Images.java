package dev.vt.simulation.team.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.kernel.Json;
import dev.vt.simulation.team.lab.Installation;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Pushes tiny images to the built-in registry. */
public final class Images {
    private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
    private static final int TAR_BLOCK = 512;
    private static final byte[] LAYER = tar("etc/passwd", "root:x:0:0::/:\npostgres:x:999:999::/:\n");

    private final Api api;
    private final Installation installation;
    /** When each image was last pushed, whatever the name of the org was. */
    private final Map<String, Instant> pushed = new HashMap<>();

    Images(Api api, Installation installation) {
        this.api = api;
        this.installation = installation;
    }

    /** Returns the reference of an image, after pushing it unless that happened today. The version is also its {@code PG_MAJOR}. */
    public String push(String name, int version) {
        String repository = api.get("orgs.get").text("name") + "/" + name;
        String path = "/v2/" + repository + "/manifests/" + version;
        if (pushed.getOrDefault(name + version, Instant.MIN)
                .isBefore(installation.now().minus(Duration.ofDays(1)))) {
            pushed.put(name + version, installation.now());
            byte[] config = Json.bytes(Map.of(
                    "os",
                    "linux",
                    "architecture",
                    "amd64",
                    "config",
                    Map.of("Cmd", List.of(name), "Env", List.of("PG_MAJOR=" + version)),
                    "rootfs",
                    Map.of("type", "layers", "diff_ids", List.of(digest(LAYER)))));
            byte[] manifest = Json.bytes(Map.of(
                    "schemaVersion",
                    2,
                    "mediaType",
                    MANIFEST,
                    "config",
                    blob(repository, "config.v1+json", config),
                    "layers",
                    List.of(blob(repository, "layer.v1.tar", LAYER))));
            Api.reply("push", api.send(Actor.CI, "PUT", path, manifest, "Content-Type", MANIFEST))
                    .require();
        }
        return installation.address() + "/" + repository + ":" + version;
    }

    private Map<String, ?> blob(String repository, String type, byte[] content) {
        Api.reply(
                        "push",
                        api.send(
                                Actor.CI,
                                "POST",
                                "/v2/" + repository + "/blobs/uploads/?digest=" + digest(content),
                                content,
                                "Content-Type",
                                "application/octet-stream"))
                .require();
        return Map.of(
                "mediaType", "application/vnd.oci.image." + type, "digest", digest(content), "size", content.length);
    }

    private static String digest(byte[] content) {
        try {
            return "sha256:"
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns an archive of one short file. The header has its name, mode, owner, size, time, checksum and type. */
    private static byte[] tar(String name, String content) {
        ByteBuffer tar = ByteBuffer.allocate(4 * TAR_BLOCK).put(name.getBytes(UTF_8));
        tar.put(
                100,
                "%07o %07o %07o %011o %011o %8s0"
                        .formatted(0644, 0, 0, content.length(), 0, "")
                        .getBytes(UTF_8));
        tar.put(
                148,
                "%06o"
                        .formatted(IntStream.range(0, TAR_BLOCK).map(tar::get).sum())
                        .getBytes(UTF_8));
        return tar.put(TAR_BLOCK, content.getBytes(UTF_8)).array();
    }
}
