package dev.vt.control.compute.disktransfer;

import static java.util.Objects.requireNonNull;

import dev.vt.api.node.DiskConversion;
import dev.vt.control.apps.registry.ClusterImages;
import dev.vt.control.apps.registry.Registries;
import dev.vt.control.compute.disktransfer.DiskImport.Kind;
import dev.vt.control.compute.disktransfer.DiskImport.Status;
import dev.vt.control.compute.disktransfer.TransferFailure.Reason;
import dev.vt.control.compute.exec.InstanceCommands;
import dev.vt.control.compute.vm.state.VmDefinition;
import dev.vt.control.fleet.node.Node;
import dev.vt.images.client.UrlDownload;
import dev.vt.images.disk.DiskException;
import dev.vt.images.disk.DiskHeader;
import dev.vt.images.disk.DiskImage;
import dev.vt.images.disk.OvaReader;
import dev.vt.images.disk.Ovf;
import dev.vt.images.disk.SparseStream;
import dev.vt.images.registry.RegistryAccess;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Turns a disk file or an ISO image into an image of the built-in registry. */
final class ImportJob extends Transfer {
    /** @param nodes the nodes that may convert a disk, in order of preference */
    record Services(
            InstanceCommands commands, Supplier<List<Node>> nodes, Registries registries, ClusterImages images) {}

    sealed interface Source {
        record Upload(UploadedFile file) implements Source {}

        record Url(URI url) implements Source {
            @Override
            public String toString() {
                return "Url[redacted]";
            }
        }
    }

    record Request(
            Kind kind,
            String fileName,
            Source source,
            @Nullable String sha256,
            RegistryAccess.Author author) {}

    private static final long MIB = 1 << 20;
    private static final int MAX_NAME_LENGTH = 63;

    private final Services services;
    private final Request request;
    private volatile Status status = Status.RECEIVING;
    private volatile @Nullable Long size;
    private volatile @Nullable CheckedFile received;
    private volatile int convertedPercent;
    private volatile @Nullable CheckedFile stored;
    private volatile long storedSize;
    private volatile @Nullable Ovf ovf;
    private volatile DiskImport.@Nullable Result result;

    ImportJob(String id, Services services, Request request) {
        super(id);
        this.services = services;
        this.request = request;
        this.size = upload().map(UploadedFile::size).orElse(null);
    }

    Optional<UploadedFile> upload() {
        return request.source() instanceof Source.Upload(UploadedFile file) ? Optional.of(file) : Optional.empty();
    }

    @Override
    DiskImport view() {
        boolean ended = hasEnded();
        TransferFailure failure = failure();
        Status shown = failure != null ? Status.FAILED : ended ? Status.SUCCEEDED : status;
        return new DiskImport(
                id(),
                request.kind(),
                shown,
                request.fileName(),
                size,
                upload().map(UploadedFile::received).orElseGet(() -> bytes(received)),
                switch (shown) {
                    case RECEIVING, FAILED -> 0;
                    case CONVERTING -> convertedPercent;
                    case STORING -> Math.clamp(100 * bytes(stored) / Math.max(1, storedSize), 0, 100);
                    case SUCCEEDED -> 100;
                },
                shown == Status.SUCCEEDED ? result : null,
                failure);
    }

    private static long bytes(@Nullable CheckedFile file) {
        return file == null ? 0 : file.bytes();
    }

    @Override
    void work() throws IOException, InterruptedException {
        try (InputStream source = open()) {
            CheckedFile file = new CheckedFile(source, size, request.sha256());
            received = file;
            byte[] head = file.readNBytes(DiskHeader.BYTES);
            PushbackInputStream content = new PushbackInputStream(file, DiskHeader.BYTES);
            content.unread(head);
            result = switch (request.kind()) {
                case DISK -> importDisk(head, content, file);
                case ISO -> importIso(head, content, file);
            };
        }
    }

    private InputStream open() throws InterruptedException {
        return switch (request.source()) {
            case Source.Upload(UploadedFile file) -> file;
            case Source.Url(URI url) -> {
                UrlDownload download =
                        UrlDownload.open(url, services.registries().addressGuard());
                download.size().ifPresent(announced -> size = announced);
                yield download;
            }
        };
    }

    private DiskImport.Result importIso(byte[] head, InputStream content, CheckedFile file)
            throws IOException, InterruptedException {
        if (!DiskHeader.isIso(head)) {
            throw DiskHeader.foreign(head)
                    .orElseGet(() -> new DiskException(
                            "the file is not an ISO image", "for a disk, use vt vms create NAME --import FILE"));
        }
        Long bytes = size;
        if (bytes == null) {
            throw new TransferException(
                    Reason.DOWNLOAD_FAILED,
                    "the web server does not announce the length of the file",
                    "download the file and use that");
        }
        if (DiskHeader.isoBytes(head) > bytes) {
            throw DiskException.damaged(
                    "the ISO image is truncated: it has " + bytes + " of " + DiskHeader.isoBytes(head) + " bytes");
        }
        String image = store("isos/", "image.iso", bytes, content);
        return new DiskImport.Result(image, requireNonNull(file.sha256()), null, null, null, null);
    }

    private DiskImport.Result importDisk(byte[] head, InputStream content, CheckedFile file)
            throws IOException, InterruptedException {
        boolean archive = DiskHeader.isTar(head);
        if (!archive) {
            requireDisk(head);
        }
        try (NodeConversion conversion = convert(node -> send(archive, content, node))) {
            DiskConversion.Result disk = conversion.await(percent -> convertedPercent = percent);
            if (disk.diskBytes() > VmDefinition.MAX_DISK) {
                throw new DiskException("the disk is larger than that of a VM can be", "shrink it first");
            }
            CheckedFile qcow2 = new CheckedFile(conversion.file(), disk.fileBytes(), null);
            stored = qcow2;
            storedSize = disk.fileBytes();
            status = Status.STORING;
            Optional<Ovf> settings = Optional.ofNullable(ovf);
            return new DiskImport.Result(
                    store("disks/", "disk.qcow2", disk.fileBytes(), qcow2),
                    requireNonNull(file.sha256()),
                    mebibytes(disk.diskBytes(), VmDefinition.MIN_DISK),
                    settings.map(Ovf::firmware).orElse(disk.firmware()),
                    settings.map(Ovf::cpus).map(cpus -> cpus * 1000L).orElse(null),
                    settings.map(Ovf::memoryBytes)
                            .map(bytes -> mebibytes(bytes, VmDefinition.MIN_MEMORY))
                            .orElse(null));
        }
    }

    /** Refuses early what the node would refuse after receiving all of it. */
    private static void requireDisk(byte[] head) {
        DiskHeader.format(head);
        if (DiskHeader.isoBytes(head) > 0) {
            throw DiskHeader.isoAsDisk();
        }
    }

    private NodeConversion convert(InstanceCommands.Input input) {
        TransferException declined = new TransferException(
                Reason.CONVERSION_FAILED, "no node is online to convert the disk", "vt nodes list");
        for (Node node : services.nodes().get()) {
            try {
                return NodeConversion.start(
                        services.commands(), node, new DiskConversion(null, null, true), input, this::hasEnded);
            } catch (TransferException e) {
                declined = e;
            }
        }
        throw declined;
    }

    /** Ends the stream, which starts the conversion, only after every checksum has matched. */
    private void send(boolean archive, InputStream content, OutputStream node) throws IOException {
        SparseStream sparse = new SparseStream(node);
        if (archive) {
            ovf = OvaReader.read(content, disk -> {
                byte[] head = disk.readNBytes(DiskHeader.BYTES);
                requireDisk(head);
                PushbackInputStream whole = new PushbackInputStream(disk, DiskHeader.BYTES);
                whole.unread(head);
                sparse.write(whole);
            });
            content.transferTo(OutputStream.nullOutputStream());
        } else {
            sparse.write(content);
        }
        status = Status.CONVERTING;
        sparse.finish();
    }

    private String store(String directory, String fileName, long bytes, InputStream content)
            throws IOException, InterruptedException {
        if (bytes > DiskImage.MAX_FILE_BYTES) {
            throw new DiskException(
                    "the file needs " + (bytes >> 30) + " GiB in the registry, which stores at most "
                            + (DiskImage.MAX_FILE_BYTES >> 30) + " GiB for one image",
                    "zero the disk's free space with virt-sparsify, or move data to another disk");
        }
        return services.registries().builtInHost() + "/"
                + services.images()
                        .add(request.author(), directory + name(), DiskImage.layer(fileName, bytes, content));
    }

    /** Returns the file's name as a part of a repository's path. */
    private String name() {
        String name = request.fileName()
                .toLowerCase(Locale.ROOT)
                .replaceFirst("\\.[a-z][a-z0-9]*$", "")
                .replaceAll("[^a-z0-9]+", "-");
        name = name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)).replaceAll("^-|-$", "");
        return name.isEmpty() ? "unnamed" : name;
    }

    private static long mebibytes(long bytes, long min) {
        return Math.max(min, Math.ceilDiv(bytes, MIB) * MIB);
    }
}
