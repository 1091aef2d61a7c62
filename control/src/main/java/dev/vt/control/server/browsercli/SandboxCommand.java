package dev.vt.control.server.browsercli;

import dev.vt.kernel.prompt.PromptProtocol;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the bubblewrap command line that runs the prompt. The sandbox starts with an empty root, so it contains only
 * what is listed here.
 *
 * @param classPath absolute paths
 * @param dataDir the server's data directory, which no mount may contain
 * @param searchPath the directories with bwrap and setpriv, as in {@code PATH}
 */
record SandboxCommand(Path javaHome, List<Path> classPath, Path dataDir, String searchPath) {
    private static final String MAIN_CLASS = "dev.vt.distribution.Main";
    private static final String HOME = "/home/vt";
    private static final String NOBODY = "65534";
    private static final int HOME_BYTES = 16 << 20;

    /** There is no {@code /usr/bin}, and so no shell. */
    private static final List<Path> SYSTEM =
            Stream.of("/usr/lib", "/usr/lib64", "/lib", "/lib64").map(Path::of).toList();

    /** On NixOS, the loader and the libraries of the Java runtime are in other directories of the store. */
    private static final Path NIX_STORE = Path.of("/nix/store");

    private static final List<String> JVM_OPTIONS = List.of(
            "-Xmx128m",
            "-XX:MaxMetaspaceSize=128m",
            "-XX:MaxDirectMemorySize=32m",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:+UseSerialGC",
            "-XX:+UseCompactObjectHeaders",
            "-XX:TieredStopAtLevel=1",
            "-XX:ActiveProcessorCount=1",
            "-XX:-UsePerfData",
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable",
            "--enable-native-access=ALL-UNNAMED",
            "-Duser.home=" + HOME,
            "-Djava.io.tmpdir=" + HOME);

    SandboxCommand {
        classPath = List.copyOf(classPath);
    }

    /** Uses the JDK and the class path of the running server. */
    static SandboxCommand ofThisProcess(Path dataDir) {
        return new SandboxCommand(
                Path.of(System.getProperty("java.home")),
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                        .toList(),
                dataDir,
                Objects.requireNonNullElse(System.getenv("PATH"), "/usr/bin:/bin"));
    }

    /** @throws IOException if a program is missing, or the sandbox would contain the data directory */
    List<String> build(Path apiSocket) throws IOException {
        String java = javaHome.resolve("bin/java").toString();
        List<Path> mounts = readOnlyMounts();
        // bubblewrap refuses to run with capabilities, and would inherit the one that lets the service bind port 80.
        List<String> command = new ArrayList<>(List.of(program("setpriv"), "--inh-caps=-all", "--ambient-caps=-all"));
        command.addAll(List.of(program("bwrap"), "--die-with-parent", "--new-session"));
        command.addAll(List.of("--unshare-all", "--unshare-user", "--disable-userns", "--hostname", "vt"));
        command.addAll(List.of("--uid", NOBODY, "--gid", NOBODY, "--cap-drop", "ALL"));
        command.addAll(List.of("--clearenv", "--setenv", "HOME", HOME, "--setenv", "LANG", "C.UTF-8"));
        command.addAll(List.of("--size", Integer.toString(HOME_BYTES), "--tmpfs", HOME, "--chdir", HOME));
        for (Path path : mounts) {
            command.addAll(List.of("--ro-bind", path.toString(), path.toString()));
        }
        for (String device : List.of("/dev/null", "/dev/random", "/dev/urandom")) {
            command.addAll(List.of("--dev-bind", device, device));
        }
        command.addAll(List.of("--ro-bind", apiSocket.toString(), PromptProtocol.API_SOCKET));
        // The Java launcher finds its libraries through this link. A real /proc would also describe the host.
        command.addAll(List.of("--symlink", java, "/proc/self/exe", "--remount-ro", "/", "--", java));
        command.addAll(JVM_OPTIONS);
        startupCache().forEach(cache -> command.add("-XX:AOTCache=" + cache));
        String jars = classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        command.addAll(List.of("-cp", jars, MAIN_CLASS, PromptProtocol.COMMAND));
        return command;
    }

    /** The programs start with an empty environment, so they cannot search for each other. */
    private String program(String name) throws IOException {
        return Stream.of(searchPath.split(File.pathSeparator))
                .map(directory -> Path.of(directory, name).toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IOException(name + " is not installed"))
                .toString();
    }

    private List<Path> readOnlyMounts() throws IOException {
        List<Path> mounts = new ArrayList<>();
        Path data = dataDir.toRealPath();
        List<Path> libraries = javaHome.startsWith(NIX_STORE) ? List.of(NIX_STORE) : SYSTEM;
        for (List<Path> paths : List.of(libraries, List.of(javaHome), linkedJdkFiles(), classPath, startupCache())) {
            for (Path path : paths) {
                if (!Files.exists(path) || mounts.stream().anyMatch(path::startsWith)) {
                    continue;
                }
                if (data.startsWith(path.toRealPath())) {
                    throw new IOException("the sandbox needs " + path + ", which contains the server's data directory");
                }
                mounts.add(path);
            }
        }
        return mounts;
    }

    /** Debian's JDKs link their configuration files to {@code /etc}. */
    private List<Path> linkedJdkFiles() throws IOException {
        List<Path> targets = new ArrayList<>();
        try (Stream<Path> files = Files.walk(javaHome)) {
            for (Path link : files.filter(Files::isSymbolicLink)
                    .filter(Files::isRegularFile)
                    .toList()) {
                targets.add(link.resolveSibling(Files.readSymbolicLink(link)).normalize());
            }
        }
        return targets;
    }

    /** Returns the client's AOT cache, which the build puts beside the directory of jars, if it exists. */
    private List<Path> startupCache() {
        return Stream.of(classPath.getFirst().resolve("../../vt.aot").normalize())
                .filter(Files::isRegularFile)
                .toList();
    }
}
