package dev.vt.eventlog.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A locked, initialized directory that holds one database cluster. */
final class ServerHome implements AutoCloseable {
    static final String USER = "vt";
    private static final Duration INITDB_DEADLINE = Duration.ofMinutes(2);

    private final Path path;
    private final Path data;
    private final PostgresBinaries programs;
    private final UnprivilegedUser user;
    private final HomeLock lock;
    private final String password;

    private ServerHome(
            Path path, Path data, PostgresBinaries programs, UnprivilegedUser user, HomeLock lock, String password) {
        this.path = path;
        this.data = data;
        this.programs = programs;
        this.user = user;
        this.lock = lock;
        this.password = password;
    }

    /** Locks the home and creates whatever is missing. Each step can be repeated after a crash. */
    static ServerHome prepare(Path wanted) throws IOException {
        Path path = wanted.toAbsolutePath().normalize();
        Files.createDirectories(path);
        path = path.toRealPath();
        HomeLock lock = HomeLock.take(path);
        try {
            ClusterDirectories.finishCommit(path);
            Path data = ClusterDirectories.active(path);
            UnprivilegedUser user = UnprivilegedUser.forHome(path);
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
            PostgresBinaries programs = PostgresBinaries.forCluster(data);
            ServerHome home = new ServerHome(path, data, programs, user, lock, password(path));
            if (!Files.exists(home.data().resolve("PG_VERSION"))) {
                home.initialise();
            }
            return home;
        } catch (RuntimeException | IOException e) {
            lock.close();
            throw e;
        }
    }

    Path path() {
        return path;
    }

    Path data() {
        return data;
    }

    int major() {
        return programs.major();
    }

    /** Returns the cluster that an upgrade writes. It shares this home's lock and password; do not close it. */
    ServerHome staged(PostgresBinaries target) {
        return new ServerHome(path, ClusterDirectories.staged(path), target, user, lock, password);
    }

    Path program(String name) {
        return programs.directory().resolve(name);
    }

    UnprivilegedUser user() {
        return user;
    }

    String password() {
        return password;
    }

    void initialise() throws IOException {
        // A cluster without PG_VERSION was left by an interrupted initdb, and never held data.
        FileTrees.delete(data());
        Path partial = path.resolve("data-initdb");
        FileTrees.delete(partial);
        Path passwordForInitdb = path.resolve("initdb-password");
        Files.deleteIfExists(passwordForInitdb);
        byte[] salt = new byte[16];
        new SecureRandom().nextBytes(salt);
        writePrivately(passwordForInitdb, ScramVerifier.of(password, salt) + "\n");
        user.own(passwordForInitdb);
        try {
            run(user.command(List.of(
                    program("initdb").toString(),
                    "--pgdata=" + user.inside(partial),
                    "--username=" + USER,
                    "--pwfile=" + user.inside(passwordForInitdb),
                    "--auth=scram-sha-256",
                    "--encoding=UTF8",
                    "--locale=C",
                    "--no-instructions")));
        } finally {
            Files.deleteIfExists(passwordForInitdb);
        }
        Files.writeString(partial.resolve("pg_hba.conf"), "host all all 127.0.0.1/32 scram-sha-256\n");
        ClusterDirectories.sync(partial.resolve("pg_hba.conf"));
        ClusterDirectories.rename(path, partial, data());
    }

    private void run(List<String> command) throws IOException {
        Path output = path.resolve("initdb.log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(path.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        plainEnvironment(builder);
        Process process = builder.start();
        try {
            if (!process.waitFor(INITDB_DEADLINE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new PostgresException("initdb took longer than " + INITDB_DEADLINE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PostgresException("interrupted during initdb", e);
        } finally {
            process.destroyForcibly();
        }
        if (process.exitValue() != 0) {
            throw new PostgresException("initdb failed; its output was:\n" + Files.readString(output));
        }
    }

    private static String password(Path home) throws IOException {
        Path file = home.resolve("password");
        if (!Files.exists(file)) {
            byte[] random = new byte[32];
            new SecureRandom().nextBytes(random);
            Path partial = home.resolve("password.partial");
            Files.deleteIfExists(partial);
            writePrivately(partial, HexFormat.of().formatHex(random));
            ClusterDirectories.sync(partial);
            ClusterDirectories.rename(home, partial, file);
        }
        return Files.readString(file).strip();
    }

    private static void writePrivately(Path file, String text) throws IOException {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, text, StandardOpenOption.WRITE);
    }

    /** Prevents the database from inheriting this process's environment. */
    static void plainEnvironment(ProcessBuilder builder) {
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
        builder.environment().put("LC_ALL", "C");
        builder.environment().put("TZ", "UTC");
    }

    @Override
    public void close() {
        lock.close();
    }
}
