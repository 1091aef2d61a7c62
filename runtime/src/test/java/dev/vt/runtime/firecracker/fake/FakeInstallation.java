package dev.vt.runtime.firecracker.fake;

import dev.vt.kernel.Digests;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Fake Firecracker and jailer binaries with their pins file, installed as an operator would. The jailer behaves like
 * the real one, and also mounts a JVM into the jail for the fake Firecracker.
 */
public final class FakeInstallation {
    private static final String FIRECRACKER = """
            #!/bin/sh
            exec /java/bin/java -Xshare:auto -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xmx48m \\
                --enable-native-access=ALL-UNNAMED -cp '/double/classes:/double/*' @MAIN@ "$@"
            """;
    private static final String JAILER = """
            #!/bin/sh
            set -eu
            refuse() { echo "Jailer error: $*" >&2; exit 1; }
            base=/srv/jailer
            while [ "$#" -gt 0 ] && [ "$1" != -- ]; do
                case $1 in
                    --id) id=$2 ;;
                    --exec-file) program=$2 ;;
                    --uid) uid=$2 ;;
                    --gid) gid=$2 ;;
                    --chroot-base-dir) base=$2 ;;
                    --resource-limit)
                        case $2 in
                            no-file=*) ulimit -n "${2#*=}" ;;
                            *) refuse "Invalid resource argument: $2" ;;
                        esac ;;
                    *) refuse "Failed to parse arguments: Found argument '$1' which wasn't expected" ;;
                esac
                shift 2
            done
            [ "$#" = 0 ] || shift
            exec 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
            case $id in *[!A-Za-z0-9-]* | '') refuse "Invalid instance ID: $id" ;; esac
            [ "${#id}" -le 64 ] || refuse "Invalid instance ID: too long"
            name=$(basename "$program")
            case $name in *firecracker*) ;; *) refuse "Invalid filename: $name" ;; esac
            [ -d "$base" ] || refuse "Failed to canonicalize path $base"
            root=$base/$name/$id/root
            mkdir -p "$root/dev/net" "$root/run"
            cp "$program" "$root/$name"
            mknod -m 0600 "$root/dev/kvm" c 10 232
            mknod -m 0600 "$root/dev/net/tun" c 10 200
            mknod -m 0600 "$root/dev/urandom" c 1 9
            chmod 0700 "$root" "$root/dev" "$root/dev/net" "$root/run"
            chown "$uid:$gid" "$root" "$root/dev" "$root/dev/net" "$root/run" "$root/dev/kvm" "$root/dev/net/tun" "$root/dev/urandom"
            for directory in bin lib lib64; do
                if [ -L "/$directory" ]; then
                    cp -P "/$directory" "$root/$directory"
                elif [ -d "/$directory" ]; then
                    mkdir "$root/$directory"
                    mount --bind "/$directory" "$root/$directory"
                fi
            done
            mkdir "$root/usr" "$root/proc" "$root/double" "$root/java"
            # Debian's JDK links its configuration to /etc.
            for configuration in /etc/java-*; do
                [ -d "$configuration" ] || continue
                install -d -m 0755 "$root/etc"
                cp -a "$configuration" "$root/etc/"
            done
            mount --bind /usr "$root/usr"
            mount --bind '@DOUBLE@' "$root/double"
            mount --bind '@JAVA@' "$root/java"
            mount -t proc proc "$root/proc"
            exec chroot --userspec="$uid:$gid" --groups= "$root" "/$name" --id "$id" --start-time-us 1 --start-time-cpu-us 1 "$@"
            """;

    private final Path directory;

    private FakeInstallation(Path directory) {
        this.directory = directory;
    }

    public static FakeInstallation in(Path directory) throws IOException {
        FakeInstallation installation = new FakeInstallation(directory);
        Path shared = Files.createDirectories(installation.shared());
        copyClasses(shared);
        Files.createDirectories(installation.binaries());
        program(
                installation.binaries().resolve("firecracker"),
                FIRECRACKER.replace("@MAIN@", FakeFirecracker.class.getName()));
        program(
                installation.binaries().resolve("jailer"),
                JAILER.replace("@DOUBLE@", shared.toAbsolutePath().toString())
                        .replace("@JAVA@", System.getProperty("java.home")));
        Files.writeString(
                installation.pins(),
                "# version, firecracker, jailer\nv1.17.0 "
                        + hash(installation.binaries().resolve("firecracker")) + " "
                        + hash(installation.binaries().resolve("jailer")) + "\n");
        return installation;
    }

    public static String hash(Path file) throws IOException {
        return Digests.sha256Hex(Files.readAllBytes(file));
    }

    private static void program(Path file, String text) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Copies the classes of {@link FakeFirecracker} to where an unprivileged user can read them. */
    private static void copyClasses(Path target) throws IOException {
        // Surefire's own property: its class path is one jar that only names the others.
        String path = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        for (String entry : path.split(File.pathSeparator)) {
            Path from = Path.of(entry);
            if (Files.isDirectory(from.resolve("dev/vt"))) {
                copyTree(from, target.resolve("classes"));
            } else if (String.valueOf(from.getFileName()).matches("(jackson|slf4j-api|jspecify).*\\.jar")) {
                Files.copy(from, target.resolve(from.getFileName()));
            }
        }
    }

    private static void copyTree(Path from, Path to) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Path copy = to.resolve(from.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                if (!Files.exists(copy)) {
                    Files.copy(file, copy);
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private Path shared() {
        return directory.resolve("double");
    }

    public Path binaries() {
        return directory.resolve("binaries");
    }

    public Path pins() {
        return directory.resolve("pins");
    }

    /** Sets the faults for all later calls of every VM: see {@link FakeFirecracker}. */
    public void misbehave(String... faults) throws IOException {
        Path fresh = shared().resolve("faults.new");
        Files.write(fresh, String.join("\n", faults).getBytes(StandardCharsets.UTF_8));
        Files.move(
                fresh,
                shared().resolve("faults"),
                java.nio.file.StandardCopyOption.ATOMIC_MOVE,
                java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    }
}
