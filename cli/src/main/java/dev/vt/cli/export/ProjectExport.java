package dev.vt.cli.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.cli.apply.DatabaseItem;
import dev.vt.cli.apply.ProjectReader;
import dev.vt.cli.apply.ProjectReader.Env;
import dev.vt.cli.apply.ProjectReader.Named;
import dev.vt.cli.apply.ProjectReader.Release;
import dev.vt.cli.apply.RouteItem;
import dev.vt.cli.core.Session;
import dev.vt.cli.image.ImageDownloads;
import dev.vt.cli.volume.VolumeDownload;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.ProjectFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes one project into an empty directory:
 *
 * <pre>
 * vt-project.toml
 * images/             one OCI layout
 * databases/NAME.dump
 * apps/APP/ENV/       vt.toml, secrets.env, the files of {@link ComposeProject}, volumes/NAME.tar
 * </pre>
 */
final class ProjectExport {
    private static final String IMAGES = "images";

    /** @param reason for downloads from protected environments */
    record Parts(
            boolean secrets,
            boolean images,
            boolean volumes,
            @Nullable String reason) {}

    private record Volume(
            String id,
            String name,
            String envId,
            String manifestName,
            @Nullable Attachment attachment) {
        record Attachment(
                String envId,
                String processType,
                String mountPath,
                boolean readOnly,
                String managedBy,
                String manifestName) {}
    }

    private record SecretValues(Map<String, Value> values) {
        record Value(String base64) {}
    }

    /** @param reference {@code APP/ENV} */
    private record Source(String reference, Env env, Optional<Map<String, byte[]>> secrets) {
        String directory() {
            return "apps/" + reference;
        }
    }

    private final Session session;
    private final ProjectReader reader;
    private final Path root;
    private final Parts parts;
    private final ImageDownloads images;
    private final List<DatabaseItem> databases;
    private final List<String> warnings = new ArrayList<>();
    private final List<String> composeFiles = new ArrayList<>();

    ProjectExport(Session session, Path root, Parts parts) {
        this.session = session;
        this.reader = new ProjectReader(session);
        this.databases = reader.databases();
        this.root = root;
        this.parts = parts;
        this.images = new ImageDownloads(session, root.resolve(IMAGES), warnings::add);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    List<String> composeFiles() {
        return List.copyOf(composeFiles);
    }

    void write(Named project) throws IOException, InterruptedException {
        // Secrets come first, because the sign-in that permits them may be too old after the downloads.
        Map<Named, List<Source>> sources = new LinkedHashMap<>();
        for (Named app : reader.apps(project.id())) {
            sources.put(
                    app,
                    reader.envs(app.id()).stream()
                            .map(env -> new Source(app.name() + "/" + env.name(), env, secrets(env)))
                            .toList());
        }
        List<Volume> volumes = session.api().list(session.target().orgPath() + "/volumes", "listing volumes").stream()
                .map(item -> item.as(Volume.class))
                .toList();
        Map<String, ProjectFile.App> apps = new LinkedHashMap<>();
        for (var app : sources.entrySet()) {
            Map<String, ProjectFile.Env> envs = new LinkedHashMap<>();
            for (Source source : app.getValue()) {
                envs.put(source.env().name(), env(project, source, volumes));
            }
            apps.put(
                    app.getKey().name(),
                    new ProjectFile.App(unlessEmpty(app.getKey().description()), null, envs));
        }
        Map<String, ProjectFile.Database> declared = new DatabaseExport(session, root, parts, images, warnings::add)
                .write(databases.stream()
                        .filter(database -> database.projectId().equals(project.id()))
                        .toList());
        ProjectFile file = new ProjectFile(
                "v1",
                Files.exists(root.resolve(IMAGES).resolve("index.json")) ? IMAGES : null,
                new ProjectFile.Project(project.name(), unlessEmpty(project.description())),
                declared,
                apps);
        write(ProjectFile.DEFAULT_NAME, file.text().getBytes(UTF_8));
    }

    private ProjectFile.Env env(Named project, Source source, List<Volume> volumes)
            throws IOException, InterruptedException {
        Env env = source.env();
        List<ComposeProject.Mount> mounts = volumes(source, volumes);
        Map<String, String> attached = attachments(project, source);
        List<RouteItem> routes = reader.routes(env.id());
        routes.stream()
                .filter(route -> route.options().passwordProtected()
                        || !route.options().maintenance().isEmpty())
                .forEach(route -> warn(
                        source,
                        "the password and maintenance page of route "
                                + route.declared().address()
                                + " are not exported, so vt apply creates it open to all"));
        routes.stream()
                .filter(route -> !route.balance().equals("round_robin") || route.maxConnections() > 0)
                .forEach(route -> warn(
                        source,
                        "the balancing method and connection limit of route "
                                + route.declared().address() + " are not exported"));
        List<String> secretNames = reader.secrets(env.id()).names();
        Optional<Map<String, byte[]>> values = source.secrets().filter(found -> !found.isEmpty());
        // An attachment creates its secret, with the address and password of the new database.
        List<String> ownNames =
                secretNames.stream().filter(name -> !attached.containsKey(name)).toList();
        Map<String, byte[]> ownValues = new TreeMap<>(values.orElse(Map.of()));
        ownValues.keySet().removeAll(attached.keySet());
        warnOfAddresses(source, ownValues);
        if (!ownValues.isEmpty()) {
            setMode(
                    write(source.directory() + "/secrets.env", ComposeProject.secretsFile(ownValues)),
                    ComposeProject.PRIVATE);
        } else if (!ownNames.isEmpty()) {
            warn(source, "only the names of its secrets are exported; --with-secrets adds the values");
        }
        List<ProjectReader.Scale> scales = reader.scales(env.id());
        Optional<Release> release = release(source);
        Map<String, String> localImages = new TreeMap<>();
        if (release.isPresent()) {
            Map<String, Integer> replicas = new TreeMap<>();
            scales.forEach(scale -> replicas.put(scale.processType(), scale.wanted()));
            Manifest manifest = release.get().manifest();
            write(source.directory() + "/vt.toml", manifest.text().getBytes(UTF_8));
            compose(
                    source,
                    new ComposeProject.Input(
                            manifest,
                            env.name(),
                            images(release.get(), localImages),
                            replicas,
                            routes,
                            mounts,
                            secretNames,
                            values));
        }
        return new ProjectFile.Env(
                release.map(found -> source.directory() + "/vt.toml").orElse(null),
                release.map(found -> appImage(found, localImages)).orElse(null),
                env.guarded(),
                env.logDays() == 0 ? null : env.logDays(),
                env.logRedaction(),
                reader.hasIpv4(env.id()),
                release.isEmpty() && secretNames.isEmpty() ? null : ownNames,
                ownValues.isEmpty() ? null : source.directory() + "/secrets.env",
                Map.of(),
                attached.isEmpty() ? null : attached,
                release.filter(_ -> parts.volumes())
                        .map(found -> volumeData(source, found, volumes))
                        .orElse(Map.of()),
                storedCounts(scales, release, env),
                localImages,
                reader.egress(env.id()),
                reader.policies(env.id()).stream()
                        .map(policy -> new ProjectFile.Policy(
                                reader.reference(policy.fromEnvId()).replaceFirst("^" + project.name() + "/", ""),
                                policy.port()))
                        .toList(),
                routes.stream()
                        .filter(route -> !route.isInManifest())
                        .map(RouteItem::declared)
                        .toList());
    }

    /** Returns the names of the attached databases, by secret. */
    private Map<String, String> attachments(Named project, Source source) {
        Map<String, String> attached = new TreeMap<>();
        for (DatabaseItem database : databases) {
            database.variable(source.env().id()).ifPresent(secret -> {
                attached.put(secret, database.name());
                warn(
                        source,
                        database.projectId().equals(project.id())
                                ? "Compose does not run database " + database.name()
                                        + "; load its dump elsewhere, and set " + secret
                                : "database " + database.name() + " belongs to another project, and is not exported");
            });
        }
        return attached;
    }

    private void warnOfAddresses(Source source, Map<String, byte[]> secrets) {
        secrets.forEach((name, value) -> databases.stream()
                .filter(database -> new String(value, UTF_8).contains(database.domain()))
                .forEach(database -> warn(
                        source,
                        "the secret " + name + " refers to database " + database.name()
                                + ", whose copy will have other passwords")));
    }

    /** An attached volume takes precedence over the one that it has replaced. */
    private static Map<String, String> volumeData(Source source, Release release, List<Volume> volumes) {
        Map<String, String> archives = new TreeMap<>();
        for (Volume volume : volumes) {
            String archive = source.directory() + "/volumes/" + volume.name() + ".tar";
            if (volume.attachment() instanceof Volume.Attachment attachment
                    && attachment.envId().equals(source.env().id())) {
                archives.put(attachment.manifestName(), archive);
            } else if (volume.envId().equals(source.env().id())) {
                archives.putIfAbsent(volume.manifestName(), archive);
            }
        }
        archives.keySet()
                .retainAll(release.manifest().effective(source.env().name()).volumes().stream()
                        .map(EffectiveManifest.VolumeSpec::name)
                        .toList());
        return archives;
    }

    private Optional<Release> release(Source source) {
        List<Release> releases = reader.releases(source.env().id());
        if (releases.size() > 1) {
            warn(
                    source,
                    "its processes run different releases; only the newest, "
                            + releases.getFirst().number() + ", is exported");
        }
        return releases.stream().findFirst();
    }

    /** An image without a copy is pinned, so that another cluster runs the same one. */
    private static String appImage(Release release, Map<String, String> localImages) {
        String reference = release.image().imageRef();
        return localImages.containsKey(reference) ? reference : release.image().pinned();
    }

    private static Map<String, Integer> storedCounts(
            List<ProjectReader.Scale> scales, Optional<Release> release, Env env) {
        Optional<EffectiveManifest> manifest =
                release.map(found -> found.manifest().effective(env.name()));
        Map<String, Integer> counts = new TreeMap<>();
        scales.stream()
                .filter(scale -> scale.desired() != null)
                .filter(scale -> manifest.flatMap(found -> found.process(scale.processType()))
                        .filter(process ->
                                scale.wanted() == 0 || !process.scaling().autoscales())
                        .isPresent())
                .forEach(scale -> counts.put(scale.processType(), scale.wanted()));
        return counts;
    }

    /**
     * Returns the image of each process.
     *
     * @param copies receives the name of each copy, by the reference that it replaces
     */
    private Map<String, String> images(Release release, Map<String, String> copies)
            throws IOException, InterruptedException {
        Map<String, String> written = release.manifest().processImages();
        String app = image(release.image(), release.image().imageRef(), copies);
        Map<String, String> byProcess = new TreeMap<>();
        for (String process : release.manifest().processNames()) {
            ProjectReader.Image own = release.processImages().get(process);
            byProcess.put(
                    process, own == null ? app : image(own, written.getOrDefault(process, own.imageRef()), copies));
        }
        return byProcess;
    }

    private String image(ProjectReader.Image image, String reference, Map<String, String> copies)
            throws IOException, InterruptedException {
        Optional<String> copy = parts.images() ? images.download(image.pinned()) : Optional.empty();
        copy.ifPresent(name -> copies.put(reference, name));
        return copy.orElse(image.pinned());
    }

    private void compose(Source source, ComposeProject.Input input) throws IOException {
        ComposeProject compose = new ComposeProject(input);
        for (var file : compose.files().entrySet()) {
            Path path = write(
                    source.directory() + "/" + file.getKey(), file.getValue().content());
            setMode(path, file.getValue().mode());
        }
        composeFiles.add(source.directory() + "/" + ComposeProject.FILE);
        compose.omissions().forEach(omission -> warn(source, omission));
    }

    /** Downloads the volumes that the environment owns or mounts, and returns the mounts. */
    private List<ComposeProject.Mount> volumes(Source source, List<Volume> all)
            throws IOException, InterruptedException {
        List<ComposeProject.Mount> mounts = new ArrayList<>();
        for (Volume volume : all) {
            Volume.Attachment attachment = volume.attachment();
            boolean mounted =
                    attachment != null && attachment.envId().equals(source.env().id());
            if (parts.volumes()
                    && (mounted || volume.envId().equals(source.env().id()))) {
                Path directory =
                        Files.createDirectories(root.resolve(source.directory()).resolve("volumes"));
                VolumeDownload.save(
                        session, volume.id(), volume.name(), directory.resolve(volume.name() + ".tar"), parts.reason());
            }
            if (attachment != null && mounted) {
                mounts.add(new ComposeProject.Mount(
                        volume.name(),
                        attachment.processType(),
                        attachment.mountPath(),
                        attachment.readOnly(),
                        parts.volumes()));
                if (!attachment.managedBy().equals("manifest")) {
                    warn(source, "volume " + volume.name() + " is not in the manifest, so vt apply does not create it");
                }
            }
        }
        return mounts;
    }

    private Optional<Map<String, byte[]>> secrets(Env env) {
        if (!parts.secrets()) {
            return Optional.empty();
        }
        Map<String, byte[]> values = new TreeMap<>();
        session.api()
                .query(reader.path("envs", env.id()) + "/secrets/export", Map.of(), "exporting secrets")
                .as(SecretValues.class)
                .values()
                .forEach((name, value) -> values.put(name, Base64.getDecoder().decode(value.base64())));
        return Optional.of(values);
    }

    private Path write(String relative, byte[] content) throws IOException {
        Path file = root.resolve(relative);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return Files.write(file, content);
    }

    private static void setMode(Path file, String mode) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        if (view != null) {
            view.setPermissions(PosixFilePermissions.fromString(mode));
        }
    }

    private void warn(Source source, String warning) {
        warnings.add(source.reference() + ": " + warning);
    }

    private static @Nullable String unlessEmpty(String text) {
        return text.isEmpty() ? null : text;
    }
}
