package dev.vt.images.disk;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.images.Descriptor;
import dev.vt.images.ImageLimits;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.images.Platform;
import dev.vt.images.layer.TarEntry;
import dev.vt.images.layer.TarWriter;
import dev.vt.kernel.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Collections;
import java.util.List;

/** The parts of an OCI image whose only file is a disk or an ISO image in {@code /disk}. The layer is not compressed. */
public final class DiskImage {
    /** Leaves space for the tar headers in a layer that nodes accept. */
    public static final long MAX_FILE_BYTES = ImageLimits.DEFAULT.uncompressedBytes() - (1L << 30);

    private static final int BLOCK = 512;

    private DiskImage() {}

    /** @param content exactly {@code bytes} long */
    public static InputStream layer(String fileName, long bytes, InputStream content) throws IOException {
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        TarWriter tar = new TarWriter(headers);
        tar.write(TarEntry.directory("disk/", 0755), null);
        tar.write(TarEntry.file("disk/" + fileName, 0444, bytes), null);
        byte[] end = new byte[Math.floorMod(-bytes, BLOCK) + 2 * BLOCK];
        return new SequenceInputStream(Collections.enumeration(
                List.of(new ByteArrayInputStream(headers.toByteArray()), content, new ByteArrayInputStream(end))));
    }

    public static byte[] config(OciDigest layer) {
        ObjectNode config =
                Json.object().put("architecture", Platform.LINUX_AMD64.arch()).put("os", Platform.LINUX_AMD64.os());
        config.putObject("rootfs").put("type", "layers").putArray("diff_ids").add(layer.toString());
        return Json.bytes(config);
    }

    public static byte[] manifest(byte[] config, OciDigest layer, long layerBytes) {
        ObjectNode manifest = Json.object().put("schemaVersion", 2).put("mediaType", MediaTypes.OCI_MANIFEST);
        manifest.set("config", new Descriptor(MediaTypes.OCI_CONFIG, OciDigest.of(config), config.length).toJson());
        manifest.putArray("layers").add(new Descriptor(MediaTypes.OCI_LAYER, layer, layerBytes).toJson());
        return Json.bytes(manifest);
    }
}
