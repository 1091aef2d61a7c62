package dev.vt.cli.vm;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that create a VM from a disk file. */
final class ImportOptions {
    @Option(
            names = "--import",
            paramLabel = "FILE|URL",
            description = "Disk to import, instead of --image: raw, qcow2, VMDK, VHDX, VHD, VDI or OVA;"
                    + " it supplies defaults for --firmware and the size")
    private @Nullable String source;

    @Option(names = "--sha256", paramLabel = "HEX", description = "Checksum that the imported file must have")
    private @Nullable String sha256;

    boolean isGiven() {
        return source != null;
    }

    /**
     * Imports the disk, if there is one, completes the request with it, and sends that.
     *
     * @param resources the part of the body that has the sizes which the user gave
     */
    Doc create(Session session, Map<String, Object> body, Map<String, Object> resources, Supplier<Doc> send) {
        if (source == null) {

            return send.get();
        }
        requireFreeName(session, String.valueOf(body.get("name")));
        DiskImports.Result disk = DiskImports.disk(session, source, sha256);
        body.put("image", disk.image());
        body.computeIfAbsent("firmware", _ -> disk.firmware());
        resources.computeIfAbsent("cpu_millis", _ -> disk.cpuMillis());
        resources.computeIfAbsent("memory_bytes", _ -> disk.memoryBytes());
        resources.computeIfAbsent("disk_bytes", _ -> disk.diskBytes());
        long needed = disk.diskBytes() == null ? 0 : disk.diskBytes();
        try {
            if (resources.get("disk_bytes") instanceof Long given && given < needed) {
                throw usage("--disk is smaller than the imported disk", "use --disk " + (needed >> 20) + "Mi or more");
            }
            return send.get();
        } catch (CliException e) {
            session.note(Text.safe("to retry without a new import, replace --import with --image " + disk.image()
                    + " --firmware " + body.get("firmware") + " --disk " + (needed >> 20) + "Mi"));
            throw e;
        }
    }

    /** Fails before a long import instead of after it. */
    static void requireFreeName(Session session, String name) {
        if (!session.api()
                .list(ApiClient.path("/v1/vms", "name", name), "looking for VM " + name)
                .isEmpty()) {
            throw new CliException(
                    CliError.of("conflict", 5, "name_taken", "VM " + name + " already exists", "choose another name"));
        }
    }

    /** Returns the checksum unless it is that of an imported disk. */
    @Nullable
    String otherChecksum() {
        return source == null ? sha256 : null;
    }

    private static CliException usage(String message, String fix) {
        return new CliException(CliError.usage("invalid_argument", message, fix));
    }
}
