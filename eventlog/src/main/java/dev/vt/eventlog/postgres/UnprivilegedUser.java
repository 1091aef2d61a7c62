package dev.vt.eventlog.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs a program as an unprivileged user if this process is root, and as the current user otherwise.
 *
 * <p>The user is the owner of existing data, or else the first of {@code vt-postgres}, {@code postgres} and
 * {@code nobody} that exists. It needs an entry in {@code /etc/passwd}, because initdb looks up its own name.
 *
 * <p>If the home is below a directory that this user cannot enter, such as {@code /root}, it is mounted at {@code /mnt}
 * in a private mount namespace, so that no permissions have to change.
 */
final class UnprivilegedUser {
    private static final List<String> PREFERRED = List.of("vt-postgres", "postgres", "nobody");
    private static final Path MOUNT_POINT = Path.of("/mnt");

    private record Account(int uid, int gid) {}

    private final Account account;
    private final boolean root;
    private final Path home;
    private final boolean mounted;

    private UnprivilegedUser(Account account, boolean root, Path home, boolean mounted) {
        this.account = account;
        this.root = root;
        this.home = home;
        this.mounted = mounted;
    }

    /**
     * @param home must exist; its owner becomes the user
     * @throws PostgresException if there is no such user, or the user cannot be given access
     */
    static UnprivilegedUser forHome(Path home) throws IOException {
        int self = (int) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
        if (self != 0) {
            return new UnprivilegedUser(new Account(self, -1), false, home, false);
        }
        Account account = account(home.resolve("data"));
        Path parent = home.resolveSibling(".").normalize();
        boolean reachable = reachable(parent, account);
        if (!reachable && !namespacesWork()) {
            throw new PostgresException("PostgreSQL does not run as root, and user id " + account.uid()
                    + " may not enter " + parent + ": choose a data directory below one with mode 0755, for"
                    + " example /var/lib/vt");
        }
        UnprivilegedUser user = new UnprivilegedUser(account, true, home, !reachable);
        user.own(home);
        return user;
    }

    private static Account account(Path existing) throws IOException {
        if (Files.isDirectory(existing)) {
            int owner = (int) Files.getAttribute(existing, "unix:uid");
            if (owner != 0) {
                return new Account(owner, (int) Files.getAttribute(existing, "unix:gid"));
            }
        }
        Map<String, Account> accounts = new HashMap<>();
        for (String line : Files.readAllLines(Path.of("/etc/passwd"))) {
            String[] fields = line.split(":", -1);
            if (fields.length >= 4) {
                accounts.put(fields[0], new Account(Integer.parseInt(fields[2]), Integer.parseInt(fields[3])));
            }
        }
        for (String name : PREFERRED) {
            Account found = accounts.get(name);
            if (found != null) {
                return found;
            }
        }
        throw new PostgresException(
                "PostgreSQL does not run as root, and /etc/passwd has none of the users " + PREFERRED);
    }

    private static boolean reachable(Path directory, Account account) throws IOException {
        for (@Nullable Path path = directory; path != null; path = path.getParent()) {
            if (!searchable(path, account)) {
                return false;
            }
        }
        return true;
    }

    private static boolean searchable(Path path, Account account) throws IOException {
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
        if ((int) Files.getAttribute(path, "unix:uid") == account.uid()) {
            return permissions.contains(PosixFilePermission.OWNER_EXECUTE);
        }
        if ((int) Files.getAttribute(path, "unix:gid") == account.gid()) {
            return permissions.contains(PosixFilePermission.GROUP_EXECUTE);
        }
        return permissions.contains(PosixFilePermission.OTHERS_EXECUTE);
    }

    /** Root inside a container may lack permission to mount. */
    private static boolean namespacesWork() throws IOException {
        Process probe = new ProcessBuilder("unshare", "--mount", "--propagation", "private", "true")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            return probe.waitFor(10, TimeUnit.SECONDS) && probe.exitValue() == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            probe.destroyForcibly();
        }
    }

    /** Returns the path at which the program sees a file of the home. */
    Path inside(Path file) {
        return mounted && file.startsWith(home) ? MOUNT_POINT.resolve(home.relativize(file)) : file;
    }

    /** Returns the command line, prefixed with the commands that drop privileges. */
    List<String> command(List<String> program) {
        List<String> command = new ArrayList<>();
        // Use a new session, so that Ctrl-C reaches only the server, which then stops its database cleanly.
        command.add("setsid");
        if (mounted) {
            command.addAll(List.of("unshare", "--mount", "--propagation", "private", "sh", "-c"));
            command.add("mount --bind \"$0\" " + MOUNT_POINT + " && cd " + MOUNT_POINT + " && exec \"$@\"");
            command.add(home.toString());
        }
        if (root) {
            command.addAll(List.of(
                    "setpriv",
                    "--reuid=" + account.uid(),
                    "--regid=" + account.gid(),
                    "--clear-groups",
                    "--inh-caps=-all",
                    "--no-new-privs"));
        }
        command.addAll(program);
        return command;
    }

    void own(Path path) throws IOException {
        if (root) {
            Files.setAttribute(path, "unix:uid", account.uid(), LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(path, "unix:gid", account.gid(), LinkOption.NOFOLLOW_LINKS);
        }
    }
}
