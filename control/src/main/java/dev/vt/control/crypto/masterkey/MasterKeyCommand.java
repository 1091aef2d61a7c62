package dev.vt.control.crypto.masterkey;

import dev.vt.kernel.IdSource;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * {@code vt admin keys}: the master keys of a data directory, without the server (secrets.md §4). Prints ids, never keys. A key that is no
 * longer needed is moved, never deleted: nobody here knows which backups are kept.
 */
public final class MasterKeyCommand {
    public static final String USAGE = """
        Usage: vt admin keys list --data-dir DIR
               vt admin keys add --data-dir DIR [--from FILE]
               vt admin keys use ID --data-dir DIR
               vt admin keys retire ID --to FILE --data-dir DIR
               vt admin keys source file --data-dir DIR
               vt admin keys source --data-dir DIR -- PROGRAM [ARG...]
               vt admin keys split --data-dir DIR [--threshold K] --to FILE --to FILE...
               vt admin keys combine --data-dir DIR --from FILE --from FILE...

        Replaces the cluster's master key, which wraps all others, without touching a workload:
          1. vt admin keys add               on one server; it makes a new key and uses the old one on
          2. vt admin keys add --from FILE   on each other server, with the first one's master.key
          3. vt admin keys use ID            on every server, each restarted after it
        The leader then wraps everything anew; vt_secret_rewrap_remaining says how much is left. Backups made before
        need the old key: keep it as long as them. When nothing is left, retire moves it out of master.key into FILE, on
        every server; add --from FILE brings it back.

        source lets a program print the keys at each start, so that they are on no disk: seal a copy of master.key, then
          ... -- /usr/bin/systemd-creds decrypt --name=vt /etc/vt/master.cred -     sealed by the machine's TPM
          ... -- /usr/bin/age -d /etc/vt/master.age                                 sealed by a passphrase
        or the client of a KMS. It must print the same keys; then master.key names it instead of them. With the word
        file the keys come back into master.key: before add and use, and to leave the program.

        split writes a share of the keys into each FILE; any K of them (2, if you do not say) restore all keys, fewer say
        nothing. Bring them to different places, on sticks or printed. combine makes master.key of them again where it is
        lost, and only compares where it is there: that is the drill. --from - reads shares that are typed or piped in.
        Split again after add and use: shares hold the keys of their day.
        """;

    static final int OK = 0;
    private static final int INVALID_USAGE = 2;
    private static final int FORBIDDEN = 3;
    private static final int NOT_FOUND = 4;
    static final int CONFLICT = 5;

    private MasterKeyCommand() {}

    /**
     * @param args {@code keys}, and what follows
     * @param file of a data directory
     * @return the exit code of cli.md §7
     */
    public static int run(
            String[] args,
            Function<Path, Path> file,
            InputStream in,
            PrintStream out,
            PrintStream err,
            IdSource ids,
            SecureRandom random) {
        List<String> given = List.of(args).subList(1, args.length);
        int end = given.contains("--") ? given.indexOf("--") : given.size();
        List<String> words = given.subList(0, end);
        List<String> program = given.subList(Math.min(end + 1, given.size()), given.size());
        if (words.contains("--help") || words.contains("-h")) {
            out.print(USAGE);
            return OK;
        }
        int at = words.indexOf("--data-dir");
        if (at < 1 || at + 1 >= words.size()) {
            err.print("error: --data-dir is needed\n" + USAGE);
            return INVALID_USAGE;
        }
        Path keyset = file.apply(Path.of(words.get(at + 1)).toAbsolutePath().normalize());
        List<String> rest = new ArrayList<>(words);
        rest.subList(at, at + 2).clear();
        try {
            if (!rest.isEmpty() && rest.getFirst().equals("combine")) {
                return KeyShareCommand.combine(rest.subList(1, rest.size()), keyset, in, out, err);
            }
            if (!Files.exists(keyset)) {
                err.println(
                        "error: there is no " + keyset + "; of its shares it is made again by: vt admin keys combine");
                return NOT_FOUND;
            }
            boolean changes = rest.contains("add") || rest.contains("use") || rest.contains("retire");
            if (changes && MasterKeyFile.namesProgram(keyset)) {
                err.println("error: a program prints these keys; first: vt admin keys source file,"
                        + " and after the change seal them anew");
                return CONFLICT;
            }
            MasterKeyFile known = MasterKeyFile.open(keyset);
            if (rest.equals(List.of("source", "file"))) {
                known.save(keyset);
            } else if (rest.equals(List.of("source")) && !program.isEmpty()) {
                known.leaveTo(new KeysetProgram(program), keyset);
                out.println("it prints the keys of " + keyset + ", which holds them no longer;"
                        + " wipe all other copies that you do not keep on purpose");
            } else if (!rest.isEmpty() && rest.getFirst().equals("split")) {
                KeyShareCommand.split(rest.subList(1, rest.size()), known, out, random);
            } else if (rest.equals(List.of("list"))) {
                known.ids().forEach(id -> out.println(id + (id.equals(known.primaryKeyId()) ? "  primary" : "")));
            } else if (rest.equals(List.of("add"))) {
                String id = ids.next("mk");
                known.withNew(id, random).save(keyset);
                out.println(id);
            } else if (rest.size() == 3
                    && rest.getFirst().equals("add")
                    && rest.get(1).equals("--from")) {
                MasterKeyFile all = known.with(MasterKeyFile.open(Path.of(rest.get(2))));
                all.save(keyset);
                all.ids().stream().filter(id -> !known.ids().contains(id)).forEach(out::println);
            } else if (rest.size() == 4
                    && rest.getFirst().equals("retire")
                    && rest.get(2).equals("--to")) {
                String id = rest.get(1);
                Path to = Path.of(rest.get(3)).toAbsolutePath();
                if (!known.ids().contains(id) || Files.exists(to)) {
                    err.println(
                            "error: " + (Files.exists(to) ? to + " is there already" : "there is no master key " + id));
                    return Files.exists(to) ? CONFLICT : NOT_FOUND;
                }
                MasterKeyFile kept = known.without(id);
                known.only(id).save(to);
                kept.save(keyset);
                out.println("restart the server: it opens nothing by " + id + " from then on; " + to + " has it");
            } else if (rest.size() == 2 && rest.getFirst().equals("use")) {
                if (!known.ids().contains(rest.get(1))) {
                    err.println("error: there is no master key " + rest.get(1) + "; see: vt admin keys list");
                    return NOT_FOUND;
                }
                known.using(rest.get(1)).save(keyset);
                out.println("restart the server: it wraps by " + rest.get(1) + " from then on");
            } else {
                err.print("error: list, add, use ID, retire ID, source, split or combine\n" + USAGE);
                return INVALID_USAGE;
            }
            return OK;
        } catch (MasterKeyUnavailableException | UncheckedIOException e) {
            err.println("error: " + e.getMessage());
            return FORBIDDEN;
        } catch (IllegalArgumentException e) {
            err.println("error: " + e.getMessage());
            return INVALID_USAGE;
        }
    }
}
