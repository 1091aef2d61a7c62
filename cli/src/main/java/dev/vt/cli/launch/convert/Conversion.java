package dev.vt.cli.launch.convert;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.manifest.BuildSpec;
import dev.vt.manifest.Finding;
import dev.vt.manifest.FindingCode;
import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The manifest that a converter builds, and what the user must add to it. Used by one thread. */
public final class Conversion {
    static final String VOLUME_SIZE = "10Gi";

    final TomlTable vars = new TomlTable();
    final TomlTable deploy = new TomlTable();
    final List<ProcessDraft> processes = new ArrayList<>();
    final Set<String> sharedVolumes = new TreeSet<>();
    final Map<String, String> storage = new TreeMap<>();
    final List<String> offers = new ArrayList<>();
    final List<String> defaultMemory = new ArrayList<>();
    private final Set<Loss> losses = new LinkedHashSet<>();
    private final Set<String> notes = new LinkedHashSet<>();
    final Map<String, String> volumes = new LinkedHashMap<>();
    final List<RouteDraft> routes = new ArrayList<>();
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
        return routes.stream().anyMatch(RouteDraft::usesAppHostname);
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

    /** Returns the part of {@link #skipped} that the user must accept. */
    public List<Loss> losses() {
        return List.copyOf(losses);
    }

    /** Returns the part of {@link #skipped} that is neither a loss nor harmless. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Returns the private HTTP ports that have no route, as {@code SERVICE:PORT}. */
    public List<String> offers() {
        return List.copyOf(offers);
    }

    /** Returns where each mounted directory or file is stored, as {@code VOLUME} or {@code VOLUME/SUBPATH}. */
    public Map<String, String> storage() {
        return Collections.unmodifiableMap(storage);
    }

    /** Returns the processes for which the source sets no memory limit. */
    public List<String> defaultMemoryProcesses() {
        return List.copyOf(defaultMemory);
    }

    /** Describes each route in one line. */
    public List<String> routeLines(@Nullable String hostname) {
        return RouteDraft.resolve(routes, hostname).stream()
                .map(RouteDraft::describe)
                .toList();
    }

    /** @throws CliException if a loss is not among the accepted ids */
    public void requireAccepted(Collection<String> ids, String hint) {
        List<String> open = losses.stream()
                .filter(loss -> !ids.contains(loss.id()))
                .map(Loss::toString)
                .toList();
        if (!open.isEmpty()) {
            throw new CliException(CliError.usage(
                    "confirmation_required",
                    "the stack would lose data, protection or a service: " + String.join(". ", open),
                    hint));
        }
    }

    void harmless(String path, String reason) {
        skipped.add(path + ": " + reason);
    }

    void skip(String path, String reason) {
        harmless(path, reason);
        notes.add(path + ": " + reason);
    }

    void lose(String id, String reason) {
        harmless(id, reason);
        losses.add(new Loss(id, reason));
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

    static String unique(String name, Predicate<String> taken) {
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
        } else if (findings.stream().allMatch(finding -> finding.code().isWarning())) {
            table.set(name, value);
        } else {
            skip(path, findings.getFirst().message());
        }
    }

    static boolean isCredential(String name, String value) {
        if (value.isEmpty()) {
            return false;
        }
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
        RouteDraft route = RouteDraft.https(process, port);
        if (!servesHttp()) {
            routes.addFirst(route);
        }
        return routes.contains(route);
    }

    void serveTcp(ProcessDraft process, int port, int listenPort) {
        process.ports.add(port);
        routes.add(new RouteDraft(RouteDraft.Kind.TCP_RAW, process, port, listenPort, "", ""));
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
    private void mountData(ProcessDraft process, String path, String directory) {
        String name = Values.name(process.name + "-" + directory.replaceFirst(".*/(?=.)", ""))
                .orElseThrow();
        mount(process, path, unique(name, volumes::containsKey), VOLUME_SIZE, new TomlTable().set("path", directory));
    }

    /** Gives each {@code VOLUME} of the image a volume, unless the process has a mount above or below it. */
    private void mountImageVolumes(ProcessDraft process, String path, List<String> directories) {
        for (String declared : directories) {
            String directory = declared.replaceFirst("(.)/+$", "$1");
            if (process.mounts.stream()
                    .map(mount -> mount.get("path") + "/")
                    .anyMatch(mount -> mount.startsWith(directory + "/") || (directory + "/").startsWith(mount))) {
                continue;
            }
            mountData(process, path, directory);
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
                + conversion.renderVolumes(conversion.volumes);
    }

    private String renderVolumes(Map<String, String> sizes) {
        return sizes.entrySet().stream()
                .map(volume -> new TomlTable()
                        .set("name", volume.getKey())
                        .set("size", volume.getValue())
                        .set("shared", Optional.of(true).filter(_ -> sharedVolumes.contains(volume.getKey())))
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
                .append(imageRef == null ? BuildSettings.render(build, "image") : "")
                .append(vars.render("[env.vars]"));
        processes.forEach(process -> out.append(process.render(secrets.selection(process))));
        out.append(deploy.render("[deploy]"));
        out.append(renderVolumes(volumes));
        RouteDraft.resolve(routes, hostname).forEach(route -> out.append(route.render()));
        return out.toString();
    }
}
