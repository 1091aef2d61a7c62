package dev.vt.agent.pool;

import dev.vt.agent.pool.ToolSandbox.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Creates and checks file systems on unattached devices, using e2fsprogs in a sandbox. Thread-safe. */
public final class FileSystemTools {
    private static final Duration MAKE_LIMIT = Duration.ofMinutes(1);
    private static final Duration CHECK_LIMIT = Duration.ofMinutes(15);
    /** Exit codes of e2fsck(8): no errors; errors corrected, which here means that the journal was replayed. */
    private static final int CLEAN = 0;

    private static final int CORRECTED = 1;

    private final ToolSandbox sandbox = new ToolSandbox();

    /**
     * Creates an ext4 file system on a zeroed device. The same device and UUID give the same result, except for
     * timestamps.
     *
     * @throws ToolException on failure
     */
    public void makeExt4(Path device, String uuid) throws InterruptedException {
        Result ended = sandbox.run(
                device,
                MAKE_LIMIT,
                List.of(
                        "mke2fs",
                        "-q",
                        "-F",
                        "-t",
                        "ext4",
                        "-m",
                        "0",
                        "-U",
                        uuid,
                        "-E",
                        "root_owner=0:0,nodiscard,assume_storage_prezeroed=1,hash_seed=" + uuid,
                        "/dev/stdin"));
        if (ended.status() != 0) {
            throw new ToolException("mke2fs exited with status " + ended.status() + ": " + ended.output());
        }
    }

    /**
     * Replays the journal and returns whether the ext4 file system has no errors. A copy of a device in use needs the
     * replay, as after a power failure.
     */
    public boolean passesCheck(Path device) throws InterruptedException {
        Result replayed = sandbox.run(device, CHECK_LIMIT, List.of("e2fsck", "-E", "journal_only", "-p", "/dev/stdin"));
        if (replayed.status() != CLEAN && replayed.status() != CORRECTED) {
            return false;
        }
        return isClean(device);
    }

    /** Returns whether the ext4 file system has no errors, without changing it. Its journal is ignored. */
    public boolean isClean(Path device) throws InterruptedException {
        return sandbox.inspect(device, CHECK_LIMIT, List.of("e2fsck", "-f", "-n", "/dev/stdin"))
                        .status()
                == CLEAN;
    }
}
