package dev.vt.control.compute.disktransfer;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Range;
import org.jspecify.annotations.Nullable;

/** The state of an export. */
record DiskExport(
        String id,
        String vmId,
        Status status,
        String fileName,

        @Doc("The progress of converting or sending.") @Range(min = 0, max = 100)
        int percent,

        @Doc("The length of the qcow2 file, once it is ready.") @Nullable
        Long sizeBytes,

        @Doc("The checksum of the qcow2 file, once it is ready.") @Nullable
        String sha256,

        @Nullable TransferFailure failure) {
    enum Status {
        CONVERTING,
        READY,
        SENDING,
        SUCCEEDED,
        FAILED
    }
}
