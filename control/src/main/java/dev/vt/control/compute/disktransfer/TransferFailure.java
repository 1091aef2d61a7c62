package dev.vt.control.compute.disktransfer;

import dev.vt.control.framework.json.Schema.Doc;

/** Why a transfer failed. */
record TransferFailure(
        Reason reason,
        String detail,
        @Doc("What the user can do.") String hint) {
    enum Reason {
        DISK_REFUSED,
        CHECKSUM_MISMATCH,
        DOWNLOAD_FAILED,
        CONVERSION_FAILED,
        STORAGE_FAILED,
        ABANDONED,
        CANCELLED
    }
}
