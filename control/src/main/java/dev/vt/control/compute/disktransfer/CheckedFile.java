package dev.vt.control.compute.disktransfer;

import dev.vt.control.compute.disktransfer.TransferFailure.Reason;
import dev.vt.kernel.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A file whose end can be read only if it has the expected length and checksum. One thread reads; any may observe. */
final class CheckedFile extends InputStream {
    private final InputStream in;
    private final @Nullable Long expectedBytes;
    private final @Nullable String expectedSha256;
    private final MessageDigest hash = Digests.newSha256();
    private volatile long bytes;
    private volatile @Nullable String sha256;

    CheckedFile(InputStream in, @Nullable Long expectedBytes, @Nullable String expectedSha256) {
        this.in = in;
        this.expectedBytes = expectedBytes;
        this.expectedSha256 = expectedSha256;
    }

    long bytes() {
        return bytes;
    }

    /** Returns null until the whole file has been read. */
    @Nullable
    String sha256() {
        return sha256;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = in.read(buffer, offset, length);
        long total = bytes + Math.max(0, count);
        bytes = total;
        if (expectedBytes != null && (count < 0 ? total != expectedBytes : total > expectedBytes)) {
            throw new IOException("the file does not have the announced length of " + expectedBytes + " bytes");
        }
        if (count >= 0) {
            hash.update(buffer, offset, count);
            return count;
        }
        if (sha256 == null) {
            sha256 = HexFormat.of().formatHex(hash.digest());
        }
        if (expectedSha256 != null && !expectedSha256.equalsIgnoreCase(sha256)) {
            throw new TransferException(
                    Reason.CHECKSUM_MISMATCH,
                    "the file's SHA-256 is " + sha256 + ", not " + expectedSha256,
                    "download the file again, and compare the checksum with its publisher's");
        }
        return -1;
    }
}
