package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.BackupStore;
import dev.vt.backup.ResticEngine;
import dev.vt.backup.format.BackupFile;
import dev.vt.backup.format.Frames;
import dev.vt.backup.format.ResourceKey;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.backup.recovery.Catalog;
import dev.vt.backup.recovery.RecoveryFile;
import dev.vt.backup.recovery.RecoveryObjects;
import dev.vt.cli.Cli;
import dev.vt.cli.shell.Interrupts;
import dev.vt.cli.shell.Shell;
import dev.vt.kernel.Digests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code vt backups extract} with the real restic, e2fsprogs and PostgreSQL. */
@Tag("slow")
class ExtractBackupTest {
    private static final String KEY = "ab".repeat(32);
    private static final Instant TAKEN = Instant.parse("2030-01-02T03:04:05Z");

    private final Path home;
    private final BackupStore store;
    private final List<Catalog.Subject> subjects = new ArrayList<>();
    private String path = System.getenv().getOrDefault("PATH", "");

    ExtractBackupTest(@TempDir Path home) throws IOException {
        this.home = home;
        this.store = directory(Files.createDirectory(home.resolve("store")).toString());
    }

    @Test
    void aVolumeBecomesFilesAndItsNamesCannotLeaveTheDirectory() throws Exception {
        sh("""
    mkdir -p in/a/b outside; echo hello >'in/a/b/ two words'; echo bytes >in/$'\\xff\\n\\xc3\\xa9'
    echo x >in/one; ln in/one in/two; ln -s "$PWD/outside" in/twin1; mkdir in/twin2; echo x >in/twin2/file
    echo x >in/..-..-escape; mkfs.ext4 -q -b 4096 -O ^metadata_csum -d in good 16M
    sed 's,twin2,twin1,; s,[.][.]-[.][.]-escape,../../escape,' good >crafted
    # A change that is only in the journal.
    echo y >in/one; cp in/one block; truncate -s 4096 block
    printf 'jo\\njw -b %s block\\njc\\n' "$(debugfs -R 'bmap one 0' good 2>/dev/null)" | debugfs -w -f - good
    """);
        add(
                Catalog.Kind.VOLUME,
                "data",
                stored("bak_1", ResticEngine.VOLUME_FILE, "crafted"),
                stored("bak_2", ResticEngine.VOLUME_FILE, "good"));
        String listing = "find store/repo -printf '%p %T@\\n' | sort";
        String before = sh(listing);

        assertThat(vt(0, "data --out out")).doesNotContain("note:");
        assertThat(sh("diff -r --no-dereference -x lost+found in out/files; ls -A out"))
                .isEqualTo("files");

        assertThat(vt(0, "data --out old --backup bak_1"))
                .contains("some files were not extracted", "../../escape", "twin1");
        assertThat(home.resolve("outside")).isEmptyDirectory();
        assertThat(home.resolve("escape")).doesNotExist();
        assertThat(Files.mismatch(home.resolve("old/volume.raw"), home.resolve("crafted")))
                .isEqualTo(-1);
        assertThat(sh(listing)).isEqualTo(before);
    }

    @Test
    void aVmBecomesRawDisks() throws Exception {
        ByteBuffer stream = ByteBuffer.allocate(5 * Frames.HEADER_BYTES + 11);
        stream.put(Frames.FORMAT).putLong(1).putInt(0);
        stream.put(Frames.DISK).putLong(3).putInt(4).put("root".getBytes(StandardCharsets.UTF_8));
        stream.put(Frames.DATA).putLong(1).putInt(1).put((byte) 7);
        stream.put(Frames.DISK).putLong(4096).putInt(6).put("disk_1".getBytes(StandardCharsets.UTF_8));
        stream.put(Frames.END).putLong(0).putInt(0);
        Files.write(home.resolve("stream"), stream.array());
        add(Catalog.Kind.VM, "box", stored("vbk_1", ResticEngine.VM_FILE, "stream"));

        assertThat(vt(0, "box --out out --json")).contains("vt.extracted_backup/v1", "changes to the image alpine");
        assertThat(home.resolve("out/root.raw")).hasBinaryContent(new byte[] {0, 7, 0});
        assertThat(home.resolve("out/disk-logs.raw")).hasSize(4096);
    }

    @Test
    void aSiteBecomesItsArchiveUnlessTheChecksumDiffers() throws Exception {
        sh("echo archive >site");
        add(
                Catalog.Kind.SITE,
                "blog",
                stored("sbak_2", ResticEngine.SITE_FILE, "site"),
                Catalog.Backup.of("sbak_1", TAKEN, "main", new Catalog.Snapshot("repo", "sbak_2", KEY, Map.of())));

        assertThat(vt(1, "blog --out out --backup sbak_1")).contains("checksum");
        vt(0, "blog --out out");
        assertThat(home.resolve("out/site.tar")).hasContent("archive");
    }

    @Test
    void postgresRecoversWhatWasCommittedAfterTheBaseBackup() throws Exception {
        String asOwner = """
    bin=$(ls -d /usr/lib/postgresql/*/bin | tail -1); as=(); export PGHOST=$PWD PGUSER=postgres
    if [ "$(id -u)" = 0 ]; then chown -R nobody .; as=(setpriv --reuid nobody); fi
    pg() { "${as[@]}" "$bin/$1" "${@:2}"; }
    start() { export PGDATA=$1; trap 'pg pg_ctl -s stop -m immediate' EXIT; pg pg_ctl -s -l log -o "-F -h '' -k $PWD" start; }
    """;
        String first = sh(asOwner + """
    pg initdb -N -A trust -U postgres --wal-segsize=4 db >/dev/null; start db
    pg pg_basebackup -D - -F tar -X none --checkpoint=fast --no-manifest >base 2>/dev/null
    pg psql -Xqc 'CREATE TABLE t AS SELECT 42'; split -n 2 -d base part
    tar -xOf base backup_label | sed -n '1s/.*file \\(.*\\))/\\1/p'
    """);
        seal("part00", "base/base_1/0");
        seal("part01", "base/base_1/1");
        for (String segment : sh("ls db/pg_wal | grep -E '^.{24}$'").lines().toList()) {
            seal("db/pg_wal/" + segment, "wal/" + segment.toLowerCase(Locale.ROOT));
        }
        add(Catalog.Kind.DATABASE, "shop", Catalog.Backup.of("base_1", TAKEN, "main", new Catalog.Base(2, first)));

        assertThat(vt(0, "shop --out out")).contains("postgres -D").doesNotContain("the data ends");
        assertThat(sh(asOwner + "start out/data; pg psql -XAtc 'TABLE t'")).isEqualTo("42");

        seal("log", "wal/0000000100000001000000aa");
        assertThat(vt(0, "shop --out gap")).contains("has lost the WAL segment");

        sh(asOwner + """
    touch db/standby.signal; echo 'wal_keep_size = 1GB' >>db/postgresql.conf; chown --reference db db/standby.signal
    start db; pg pg_ctl -s promote; pg psql -Xqc 'INSERT INTO t VALUES (1)'
    """);
        for (String file : sh("ls db/pg_wal | grep ^00000002").lines().toList()) {
            seal("db/pg_wal/" + file, "wal/" + file.toLowerCase(Locale.ROOT));
        }
        assertThat(vt(0, "shop --out promoted")).doesNotContain("the data ends");
        assertThat(sh(asOwner + """
    start promoted/data; for _ in {1..300}; do pg pg_isready -q && break; sleep 0.1; done
    pg psql -XAtc 'SELECT count(*) FROM t'
    """)).isEqualTo("2");
    }

    @Test
    void listsTheStoreAndExplainsMistakes() throws Exception {
        Catalog.Backup backup =
                Catalog.Backup.of("bak_1", TAKEN, "main", new Catalog.Snapshot("repo", "bak_1", KEY, Map.of()));
        add(Catalog.Kind.VOLUME, "data", backup);
        add(Catalog.Kind.SITE, "data", backup);

        assertThat(vt(0, "")).containsPattern("volume +acme +data +volume_1 +bak_1 +2030-01-02T03:04:05Z");
        assertThat(vt(0, "--json")).contains("site_1").doesNotContain(KEY);
        assertThat(vt(2, "data --out out")).contains("ambiguous", "volume_1", "site_1");
        assertThat(vt(4, "other --out out")).contains("no backup of other");
        assertThat(vt(4, "data --out out --backup bak_9")).contains("no backup bak_9");
        assertThat(vt(2, "volume_1 --out store")).contains("not an empty directory");
        path = "";
        assertThat(vt(1, "volume_1 --out out")).contains("restic is not installed");
    }

    private static BackupStore directory(String location) {
        return new BackupStore("main", "dir", location, null, null, null, null, false, null, null, null);
    }

    private void add(Catalog.Kind kind, String name, Catalog.Backup... backups) {
        subjects.add(new Catalog.Subject(kind, kind.word() + "_1", "org_1", name, KEY, "alpine", List.of(backups)));
    }

    private Catalog.Backup stored(String id, String name, String file) throws Exception {
        sh("export RESTIC_REPOSITORY=store/repo RESTIC_PASSWORD=" + KEY
                + "; [ -d store/repo ] || restic init; restic --no-cache backup --stdin --stdin-filename " + name
                + " --tag " + id + " <" + file);
        String sha256 = Digests.sha256Hex(Files.readAllBytes(home.resolve(file)));
        return Catalog.Backup.of(id, TAKEN, "main", new Catalog.Snapshot("repo", id, sha256, Map.of("disk_1", "logs")));
    }

    private void seal(String file, String name) throws IOException {
        String object = "postgres/database_1/" + name;
        Path target = home.resolve("store").resolve(object);
        Files.createDirectories(Objects.requireNonNull(target.getParent()));
        BackupFile.create(
                target,
                new ResourceKey(HexFormat.of().parseHex(KEY), object),
                prefix -> prefix + "_1",
                TAKEN,
                new SecureRandom(),
                out -> Files.copy(home.resolve(file), out));
    }

    /** The cluster knew the store by another path, as when the user has a copy of it. */
    private void publish() throws IOException {
        RecoveryObjects.Keys keys = RecoveryObjects.Keys.generate();
        Catalog catalog = new Catalog(
                Map.of("main", directory("/original")),
                Map.of("rk_1", "dir:/original"),
                Map.of("org_1", "acme"),
                subjects);
        try (ObjectStore opened = ObjectStore.of(store, Clock.systemUTC())) {
            new RecoveryObjects(opened, "cl_1").put("rk_1", keys.publicKey(), Catalog.OBJECT, catalog);
        }
        Files.writeString(
                home.resolve("recovery.json"),
                new RecoveryFile(RecoveryFile.FORMAT, "cl_1", "rk_1", keys.privateKey(), store).text());
    }

    private String vt(int expectedExit, String arguments) throws IOException {
        publish();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        Shell shell = new Shell(
                both,
                both,
                InputStream.nullInputStream(),
                Map.of("HOME", home.toString(), "PATH", path),
                home,
                Clock.systemUTC(),
                () -> "key",
                Shell.Terminals.NONE,
                new Interrupts(),
                (_, _) -> 0);
        int exit = Cli.run(
                shell,
                ("backups extract --recovery-file recovery.json " + arguments)
                        .strip()
                        .split(" ", -1));
        String output = bytes.toString(StandardCharsets.UTF_8);
        assertThat(exit).as(output).isEqualTo(expectedExit);
        return output;
    }

    private String sh(String script) throws Exception {
        Process process = new ProcessBuilder(
                        "timeout", "300", "bash", "-ec", "export LC_ALL=C PATH=$PATH:/usr/sbin\n" + script)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
