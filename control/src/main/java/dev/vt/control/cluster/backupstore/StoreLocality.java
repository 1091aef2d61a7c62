package dev.vt.control.cluster.backupstore;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells whether a backup store would be lost with this machine. */
public final class StoreLocality {
    private static final Logger log = LoggerFactory.getLogger(StoreLocality.class);
    private static final Pattern NETWORK =
            Pattern.compile("nfs4?|cifs|smb3|ceph|glusterfs|lustre|9p|virtiofs|autofs|fuse(\\..+)?");
    private static final Pattern LOOPBACK = Pattern.compile("s3:https?://(localhost|127\\.[0-9.]+|\\[::1])[:/].*");

    private StoreLocality() {}

    /** Reads the mount table instead of the directory, which could block. */
    public static boolean isOnThisMachine(String location) {
        try {
            return isLocal(location, Files.readAllLines(Path.of("/proc/self/mounts"), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            log.debug("cannot read the mount table", e);
            return isLocal(location, List.of());
        }
    }

    /** Checks the first of the entries of {@code backup.stores}, which receives new backups. */
    public static boolean firstIsOnThisMachine(List<String> entries) {
        return entries.stream().limit(1).anyMatch(entry -> isOnThisMachine(entry.substring(entry.indexOf('=') + 1)));
    }

    static boolean isLocal(String location, List<String> mounts) {
        if (!location.startsWith("dir:")) {
            return LOOPBACK.matcher(location).matches();
        }
        String directory = location.substring("dir:".length()) + "/";
        return mounts.reversed().stream()
                .map(line -> line.split(" ", -1))
                .filter(fields -> fields[1].equals("/") || directory.startsWith(fields[1] + "/"))
                .max(Comparator.comparingInt(fields -> fields[1].length()))
                .map(fields -> !NETWORK.matcher(fields[2]).matches())
                .orElse(true);
    }
}
