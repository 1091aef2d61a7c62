package dev.vt.cli.launch.convert;

import dev.vt.manifest.BuildSpec;
import dev.vt.manifest.Finding;
import dev.vt.manifest.FindingCode;
import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The manifest that a converter builds, and what the user must add to it. Used by one thread. */
public final class Conversion {
    static final String VOLUME_SIZE = "10Gi";
    private static final int DEFAULT_PLAIN_PORT = 8080;

    private record Web(ProcessDraft process, int port) {}

    final TomlTable vars = new TomlTable();
    final TomlTable deploy = new TomlTable();
    final List<ProcessDraft> processes = new ArrayList<>();
    private final Map<String, String> volumes = new LinkedHashMap<>();
    private final List<TomlTable> routes = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    final SecretPool secrets = new SecretPool();
    final List<String> sources = new ArrayList<>();

    /** The settings that were left out although they may restrict access. With any, only {@code --port} creates the route. */
    final Set<String> lostRestrictions = new TreeSet<>();

    @Nullable
    String appName;

    @Nullable
    String image;

    BuildSpec build = BuildSpec.DEFAULT;

    @Nullable
    PostgresService postgres;

    boolean needsDatabaseRole;

    private @Nullable Web web;

    Conversion() {}

    public Optional<String> appName() {
        return Optional.ofNullable(appName);
    }

    /** Empty if a Dockerfile builds the image. */
    public Optional<String> image() {
        return Optional.ofNullable(image);
    }

    public BuildSpec build() {
        return build;
    }

    /** Returns the service that managed PostgreSQL can replace, or has replaced. */
    public Optional<PostgresService> postgres() {
        return Optional.ofNullable(postgres);
    }

    /** Returns whether a process connects as {@link PostgresService#ROLE}. */
    public boolean needsDatabaseRole() {
        return needsDatabaseRole;
    }

    public boolean servesHttp() {
        return web != null;
    }

    /** Returns one line for each setting that was not carried over. No line contains a variable's value. */
    public List<String> skipped() {
        return List.copyOf(skipped);
    }

    /** Returns the secrets whose values were found. */
    public Map<String, byte[]> secretValues() {
        return secrets.known();
    }

    /** Returns the names of the secrets that the user must set. */
    public List<String> missingSecrets() {
        return secrets.unknown();
    }

    /** Returns the files that were read. */
    public List<String> sources() {
        return List.copyOf(sources);
    }

    void skip(String path, String reason) {
        skipped.add(path + ": " + reason);
    }

    /** @param consequence what follows from ignoring the key at a path */
    void skipUnused(Section root, UnaryOperator<String> consequence) {
        root.forEachUnused((path, withheld) -> skip(
                path,
                withheld.map(value -> "it has no effect, because " + value.reason())
                        .orElseGet(() -> consequence.apply(path))));
    }

    /** Adds a process with a valid, unique name. */
    ProcessDraft addProcess(String name) {
        ProcessDraft process = new ProcessDraft(unique(
                Values.name(name).orElse("web"),
                taken -> processes.stream().anyMatch(other -> other.name.equals(taken))));
        processes.add(process);
        return process;
    }

    private static String unique(String name, Predicate<String> taken) {
        String candidate = name;
        for (int n = 2; taken.test(candidate); n++) {
            candidate = name.substring(0, Math.min(name.length(), 28)).replaceFirst("-$", "") + "-" + n;
        }
        return candidate;
    }

    /** Adds a variable unless it looks like a credential, because manifests are stored permanently. */
    void variable(TomlTable table, String path, String name, String value) {
        List<Finding> findings = variableFindings(name, value);
        if (isCredential(name, value)) {
            secrets.require(name);
            skip(path, "looks like a credential; set it as a secret");
        } else if (findings.isEmpty()) {
            table.set(name, value);
        } else {
            skip(path, findings.getFirst().message());
        }
    }

    static boolean isCredential(String name, String value) {
        return Credentials.inVariable(name, value)
                || variableFindings(name, value).stream()
                        .anyMatch(finding -> finding.code() == FindingCode.E_SECRET_VALUE
                                || finding.code() == FindingCode.W_SECRET_NAME);
    }

    private static List<Finding> variableFindings(String name, String value) {
        return findings(new TomlTable().set(name, value).render("[env.vars]"));
    }

    /** Returns why the tables of the process {@code p} are not valid. */
    static Optional<String> error(String tables) {
        return findings(tables).stream()
                .filter(finding -> !finding.code().isWarning())
                .map(Finding::message)
                .findFirst();
    }

    /** Validates tables in a manifest that has only the process {@code p}. */
    private static List<Finding> findings(String tables) {
        String probe = "schema_version = \"v1\"\n[processes.p.resources]\nmemory = \"1Gi\"\n" + tables;
        return switch (Manifests.read(probe.getBytes(StandardCharsets.UTF_8))) {
            case ManifestResult.Valid valid -> valid.warnings();
            case ManifestResult.Invalid invalid -> invalid.errors();
        };
    }

    /** Routes the app's hostname to a port. Returns false if another port already has it. */
    boolean serveHttp(ProcessDraft process, int port) {
        process.ports.add(port);
        if (web == null) {
            web = new Web(process, port);
        }
        return web.equals(new Web(process, port));
    }

    void withdrawHttpRoute() {
        web = null;
    }

    void serveTcp(ProcessDraft process, int port, int listenPort) {
        process.ports.add(port);
        routes.add(route(process, port).set("listen_port", listenPort).set("kind", "tcp_raw"));
    }

    boolean isRouted(ProcessDraft process, int port) {
        return new Web(process, port).equals(web);
    }

    void mount(ProcessDraft process, String path, String volume, String size, TomlTable mount) {
        if (volumes.containsKey(volume)) {
            skip(
                    path,
                    "volume " + volume
                            + " is already mounted, and cannot be shared: this process does not see its files, and loses its own at each restart");
            return;
        }
        mount.set("volume", volume);
        StringBuilder probe = new StringBuilder(renderVolumes(volumes)).append(renderVolumes(Map.of(volume, size)));
        Stream.concat(process.mounts.stream(), Stream.of(mount))
                .forEach(each -> probe.append(each.render("[[processes.p.mounts]]")));
        Optional<String> error = error(probe.toString());
        if (error.isPresent()) {
            skip(path, "volume " + volume + " is not mounted, so its data is lost at each restart: " + error.get());
            return;
        }
        volumes.put(volume, size);
        process.mounts.add(mount);
        skip(path, "the data is not copied; volume " + volume + " starts empty, with " + size);
        if (process.replicas > 1) {
            process.replicas = 1;
            skip(path, "a process with a volume has only one replica");
        }
    }

    /** Mounts a new volume that is named after the process and the directory. */
    void mountData(ProcessDraft process, String path, String directory) {
        String name = Values.name(process.name + "-" + directory.replaceFirst(".*/(?=.)", ""))
                .orElseThrow();
        mount(process, path, unique(name, volumes::containsKey), VOLUME_SIZE, new TomlTable().set("path", directory));
    }

    /** Gives each {@code VOLUME} of the image a volume, unless the process has a mount above or below it. */
    void mountImageVolumes(ProcessDraft process, String path, List<String> directories) {
        for (String declared : directories) {
            String directory = declared.replaceFirst("(.)/+$", "$1");
            if (process.mounts.stream()
                    .map(mount -> mount.get("path") + "/")
                    .anyMatch(mount -> mount.startsWith(directory + "/") || (directory + "/").startsWith(mount))) {
                continue;
            }
            if (process.replicas > 1) {
                skip(
                        path,
                        "the data in " + directory + " is lost at each restart, because replicas cannot have volumes");
            } else {
                mountData(process, path, directory);
            }
        }
    }

    /** Returns the tables that give a starter's process a volume for each {@code VOLUME} of its image. */
    public static String volumeTables(String processName, List<String> directories) {
        Conversion conversion = new Conversion();
        ProcessDraft process = conversion.addProcess(processName);
        conversion.mountImageVolumes(process, "image", directories);
        return process.mounts.stream()
                        .map(mount -> mount.render("[[processes." + processName + ".mounts]]"))
                        .collect(Collectors.joining())
                + renderVolumes(conversion.volumes);
    }

    private static String renderVolumes(Map<String, String> sizes) {
        return sizes.entrySet().stream()
                .map(volume -> new TomlTable()
                        .set("name", volume.getKey())
                        .set("size", volume.getValue())
                        .render("[[volumes]]"))
                .collect(Collectors.joining());
    }

    /** @param hostname null to serve HTTP on a TCP port of its own */
    public String manifest(String app, String project, @Nullable String imageRef, @Nullable String hostname) {
        StringBuilder out = new StringBuilder("schema_version = \"v1\"\n")
                .append(new TomlTable().set("name", app).set("project", project).render("[app]"))
                .append(new TomlTable()
                        .set("ref", Optional.ofNullable(imageRef))
                        .render("[image]"))
                .append(imageRef == null ? BuildSettings.render(build) : "")
                .append(vars.render("[env.vars]"));
        processes.forEach(process -> out.append(process.render(secrets.selection(process))));
        out.append(deploy.render("[deploy]"));
        out.append(renderVolumes(volumes));
        if (web != null) {
            TomlTable route = route(web.process(), web.port());
            if (hostname == null) {
                route.set("listen_port", web.port() < 1024 ? DEFAULT_PLAIN_PORT : web.port())
                        .set("kind", "tcp_raw");
            } else {
                route.set("hostname", hostname).set("kind", "http");
            }
            out.append(route.render("[[routes]]"));
        }
        routes.forEach(route -> out.append(route.render("[[routes]]")));
        return out.toString();
    }

    private static TomlTable route(ProcessDraft process, int port) {
        return new TomlTable().set("process", process.name).set("port", port);
    }
}
