package dev.vt.eventlog.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The binaries of an installed PostgreSQL, such as Debian's {@code postgresql-15}. They belong to the system and
 * receive its updates.
 *
 * @param directory holds {@code postgres} and {@code initdb}
 * @param major the version, as in a cluster's {@code PG_VERSION}
 */
record PostgresBinaries(Path directory, int major) {
    /** The oldest version with which the log and its views are tested. */
    static final int OLDEST = 15;

    private static final int DEBIAN_12_VERSION = 15;
    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final Path RED_HAT = Path.of("/usr");
    private static final Pattern VERSION = Pattern.compile("(?:pgsql-)?(\\d+)");

    /**
     * Returns the binaries for a cluster: those of its version, since no other can read it, or the latest for a new
     * cluster.
     *
     * @throws PostgresException if they are not installed; the message names the package to install
     */
    static PostgresBinaries forCluster(Path data) throws IOException {
        return choose(installed(), madeBy(data), data);
    }

    /** @throws PostgresException if no supported version is installed */
    static PostgresBinaries newest() throws IOException {
        return choose(installed(), Optional.empty(), Path.of(""));
    }

    static PostgresBinaries choose(List<PostgresBinaries> installed, Optional<Integer> wanted, Path data) {
        if (wanted.isPresent()) {
            return installed.stream()
                    .filter(programs -> programs.major() == wanted.get())
                    .findFirst()
                    .orElseThrow(() -> new PostgresException(missing(installed, wanted.get(), data)));
        }
        return installed.stream()
                .filter(programs -> programs.major() >= OLDEST)
                .max(Comparator.comparingInt(PostgresBinaries::major))
                .orElseThrow(() -> new PostgresException("PostgreSQL " + OLDEST
                        + " or newer is not installed: apt-get install postgresql, or name a"
                        + " database with --postgres-url"));
    }

    /** A distribution upgrade replaces the package, but only the old version can read the old data. */
    private static String missing(List<PostgresBinaries> installed, int wanted, Path data) {
        String cause = "the database in " + data + " was created by PostgreSQL " + wanted + ", which is not installed";
        String install = "apt-get install postgresql-" + wanted;
        int newest = installed.stream().mapToInt(PostgresBinaries::major).max().orElse(0);
        if (newest < wanted) {
            return cause + ": " + install;
        }
        String source = wanted != DEBIAN_12_VERSION ? "" : """
                  # On Debian 13, version 15 comes from Debian 12, on this machine's mirror:
                  apt-get update
                  apt-get indextargets --format 'deb $(REPO_URI) bookworm main' 'Label: Debian' | sort -u > /etc/apt/sources.list.d/bookworm.list
                  apt-get update
                """;
        return cause + ". The data is intact. To upgrade it to PostgreSQL " + newest + ", run as root:\n" + source
                + "  " + install + "\n  vt admin upgrade-postgres --data-dir "
                + data.resolve("../..").normalize();
    }

    private static Optional<Integer> madeBy(Path data) throws IOException {
        Path version = data.resolve("PG_VERSION");
        return Files.exists(version)
                ? Optional.of(Integer.valueOf(Files.readString(version).strip()))
                : Optional.empty();
    }

    private static List<PostgresBinaries> installed() throws IOException {
        List<PostgresBinaries> found = new ArrayList<>();
        for (Path parent : List.of(DEBIAN, RED_HAT)) {
            if (!Files.isDirectory(parent)) {
                continue;
            }
            try (Stream<Path> versions = Files.list(parent)) {
                for (Path version : versions.toList()) {
                    Matcher name = VERSION.matcher(version.getFileName().toString());
                    Path programs = version.resolve("bin");
                    if (name.matches() && Files.isExecutable(programs.resolve("initdb"))) {
                        found.add(new PostgresBinaries(programs, Integer.parseInt(name.group(1))));
                    }
                }
            }
        }
        return found;
    }
}
