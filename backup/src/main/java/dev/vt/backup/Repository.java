package dev.vt.backup;

import dev.vt.api.node.BackupStore;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * The location and password of one backup repository. The receiver must call {@link #wipe}.
 *
 * @param path the path within the store: lower-case words separated by slashes; a word after the first may contain hyphens
 * @param password the repository password, owned by this record
 */
public record Repository(BackupStore store, String path, byte[] password) {
    private static final Pattern PATH = Pattern.compile("[0-9a-z_]{1,64}(/[0-9a-z_][0-9a-z_-]{0,63}){0,7}");

    /** @throws IllegalArgumentException if the path could escape the store */
    public Repository {
        if (!PATH.matcher(path).matches()) {
            throw new IllegalArgumentException("invalid repository path");
        }
    }

    public void wipe() {
        Arrays.fill(password, (byte) 0);
    }

    @Override
    public String toString() {
        return "Repository[" + path + " in " + store.name() + "]";
    }
}
