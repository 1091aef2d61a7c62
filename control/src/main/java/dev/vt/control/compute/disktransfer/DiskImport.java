package dev.vt.control.compute.disktransfer;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Range;
import org.jspecify.annotations.Nullable;

/** The state of an import. */
record DiskImport(
        String id,
        Kind kind,
        Status status,
        String fileName,

        @Doc("The length of the file, if it is known.") @Nullable
        Long sizeBytes,

        @Doc("How much of the file has arrived. The next part of an upload starts here.")
        long receivedBytes,

        @Doc("The progress of converting or storing.") @Range(min = 0, max = 100)
        int percent,

        @Nullable Result result,
        @Nullable TransferFailure failure) {
    enum Kind {
        DISK,
        ISO
    }

    enum Status {
        RECEIVING,
        CONVERTING,
        STORING,
        SUCCEEDED,
        FAILED
    }

    /** What a VM is created from. */
    record Result(
            @Doc("The reference to use as a VM's image or ISO.")
            String image,

            @Doc("The checksum of the imported file.") String sha256,

            @Doc("The smallest disk_bytes of a VM with this disk.") @Nullable
            Long diskBytes,

            @Doc("bios or uefi: from the descriptor of an OVA, or else from the partition table.") @Nullable
            String firmware,

            @Doc("From the descriptor of an OVA.") @Nullable Long cpuMillis,
            @Doc("From the descriptor of an OVA.") @Nullable Long memoryBytes) {}
}
