package dev.vt.control.crypto.masterkey;

import dev.vt.kernel.IdSource;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;

/**
 * Implements {@code vt admin keys}, which manages the master keys of a data directory without the server. Each method returns
 * the exit code, and prints key ids but never keys. A retired key is moved, never deleted, because backups may still need it.
 */
public final class MasterKeyCommand {
    static final int OK = 0;
    private static final int INVALID_USAGE = 2;
    private static final int FORBIDDEN = 3;
    private static final int NOT_FOUND = 4;
    static final int CONFLICT = 5;

    private final Path keyset;
    private final PrintStream out;
    private final PrintStream err;
    private final IdSource ids;
    private final SecureRandom random;

    /** @param keyset the {@code master.key} file */
    public MasterKeyCommand(Path keyset, PrintStream out, PrintStream err, IdSource ids, SecureRandom random) {
        this.keyset = keyset;
        this.out = out;
        this.err = err;
        this.ids = ids;
        this.random = random;
    }

    public int list() {
        return withKeys(keys -> {
            keys.ids().forEach(id -> out.println(id + (id.equals(keys.primaryKeyId()) ? "  primary" : "")));
            return OK;
        });
    }

    /** Generates a key. The primary key does not change. */
    public int add() {
        return changeKeys(keys -> {
            String id = ids.next("mk");
            keys.withNew(id, random).save(keyset);
            out.println(id);
            return OK;
        });
    }

    /** Imports the keys of another keyset file. */
    public int addFrom(Path file) {
        return changeKeys(keys -> {
            MasterKeyFile all = keys.with(MasterKeyFile.open(file));
            all.save(keyset);
            all.ids().stream().filter(id -> !keys.ids().contains(id)).forEach(out::println);
            return OK;
        });
    }

    /** Makes a key the primary one. */
    public int use(String id) {
        return changeKeys(keys -> {
            if (!keys.ids().contains(id)) {
                return unknownKey(id);
            }
            keys.using(id).save(keyset);
            out.println("restart the server to make " + id + " the primary key");
            return OK;
        });
    }

    /** Moves a key from the keyset to a new file. */
    public int retire(String id, Path file) {
        Path to = file.toAbsolutePath();
        return changeKeys(keys -> {
            if (Files.exists(to)) {
                return fail(CONFLICT, to + " already exists");
            }
            if (!keys.ids().contains(id)) {
                return unknownKey(id);
            }
            MasterKeyFile remaining = keys.without(id);
            keys.only(id).save(to);
            remaining.save(keyset);
            out.println("moved " + id + " to " + to + "; restart the server to stop using it");
            return OK;
        });
    }

    /** Stores the keys in the keyset file itself, replacing a key source program. */
    public int sourceFile() {
        return withKeys(keys -> {
            keys.save(keyset);
            return OK;
        });
    }

    /** Replaces the keys in the keyset file with the command line of a program that prints the same keys. */
    public int sourceProgram(List<String> program) {
        return withKeys(keys -> {
            keys.leaveTo(new KeysetProgram(program), keyset);
            out.println("the program supplies the keys, and " + keyset + " no longer contains them;"
                    + " wipe any other copies that you do not need");
            return OK;
        });
    }

    /** Writes one share to each file, such that any {@code threshold} of them restore the keyset. */
    public int split(List<Path> files, int threshold) {
        List<Path> absolute =
                files.stream().map(file -> file.toAbsolutePath().normalize()).toList();
        return withKeys(keys -> {
            KeyShareCommand.split(absolute, threshold, keys, out, random);
            return OK;
        });
    }

    /**
     * Restores the keyset from shares, or compares them with the existing keyset.
     *
     * @param sources file names, or {@code -} to read from {@code in}
     */
    public int combine(List<String> sources, InputStream in) {
        return reportFailure(() -> KeyShareCommand.combine(sources, keyset, in, out, err));
    }

    private int withKeys(ToIntFunction<MasterKeyFile> action) {
        if (!Files.exists(keyset)) {
            return fail(NOT_FOUND, keyset + " does not exist; to restore it from its shares: vt admin keys combine");
        }
        return reportFailure(() -> action.applyAsInt(MasterKeyFile.open(keyset)));
    }

    private int changeKeys(ToIntFunction<MasterKeyFile> change) {
        return reportFailure(() -> {
            if (Files.exists(keyset) && MasterKeyFile.namesProgram(keyset)) {
                return fail(
                        CONFLICT,
                        "a program supplies these keys; run vt admin keys source file first,"
                                + " and encrypt the keys again after the change");
            }
            return withKeys(change);
        });
    }

    private int reportFailure(IntSupplier action) {
        try {
            return action.getAsInt();
        } catch (MasterKeyUnavailableException | UncheckedIOException e) {
            return fail(FORBIDDEN, String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            return fail(INVALID_USAGE, String.valueOf(e.getMessage()));
        }
    }

    private int unknownKey(String id) {
        return fail(NOT_FOUND, "master key " + id + " does not exist; see: vt admin keys list");
    }

    private int fail(int exitCode, String message) {
        err.println("error: " + message);
        return exitCode;
    }
}
