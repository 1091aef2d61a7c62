package dev.vt.cli.launch;

import dev.vt.cli.core.Hints;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.image.ImageBuild;
import dev.vt.cli.launch.Starters.Starter;
import dev.vt.cli.launch.convert.Conversion;
import dev.vt.cli.launch.convert.ImageFacts;
import dev.vt.cli.launch.convert.PostgresService;
import dev.vt.cli.launch.convert.SourceFile;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import dev.vt.manifest.ComposeSettings;
import dev.vt.manifest.Finding;
import dev.vt.manifest.Hostnames;
import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code vt launch}: creates an app, an environment and a manifest for an image, a Dockerfile or the
 * configuration of another platform. It never overwrites anything.
 */
@Command(name = "launch", description = "Create an app from an image, Dockerfile, fly.toml or Compose file")
@SuppressWarnings("NullAway.Init")
final class LaunchCommand extends VtCommand {
    @Option(
            names = "--image",
            paramLabel = "REF",
            description = "Image to run, for example registry.example.com/shop:1; optional if there is a Dockerfile")
    private @Nullable String image;

    @Option(
            names = "--hostname",
            paramLabel = "NAME",
            description = "Hostname of a web app (default: a name under the cluster's app domain)")
    private @Nullable String hostname;

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "Port on which the process listens (default: a port that the image exposes)")
    private @Nullable Integer port;

    @Option(
            names = "--starter",
            paramLabel = "NAME",
            description = "Manifest template; see vt manifest starters list (default: web)")
    private @Nullable String starter;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description =
                    "fly.toml or Compose file to convert (default: the one in the directory, unless --image or --starter is given)")
    private @Nullable String from;

    @Option(
            names = "--service",
            paramLabel = "NAME",
            description = "Convert only this Compose service and those with its image (default: all)")
    private @Nullable String service;

    @Option(
            names = "--postgres",
            paramLabel = "KIND",
            description =
                    "How to run the postgres service of a Compose file: managed or process (default: ask on a terminal, otherwise process)")
    private @Nullable String postgres;

    @Option(names = "--name", paramLabel = "APP", description = "Name of the app (default: the name of the directory)")
    private @Nullable String name;

    @Option(
            names = "--convert",
            description = "Write a complete vt.toml instead of one that refers to the Compose file")
    private boolean complete;

    @Option(names = "--no-deploy", hidden = true, description = "No effect: launch never deploys")
    @SuppressWarnings("UnusedVariable")
    private boolean noDeploy;

    @Option(names = "--dir", paramLabel = "DIR", description = "Directory for vt.toml (default: the current directory)")
    private @Nullable String dir;

    @Mixin
    private LaunchChoices choices;

    @Override
    protected int run(Session session) throws IOException {
        Starter template = Starters.find(Objects.requireNonNullElse(starter, "web"));
        Path directory = session.shell().workingDirectory().resolve(Objects.requireNonNullElse(dir, ""));
        if (Files.exists(directory.resolve("vt.toml"))) {
            throw new CliException(
                    CliError.of("conflict", 5, "name_taken", "vt.toml already exists", "vt deploy" + manifestFlag()));
        }
        checkOptions(template);
        Optional<Path> source = source(session, directory);
        if (choices.isGiven() && source.filter(file -> !SourceFile.isFly(file)).isEmpty()) {
            throw usage("--publish and --accept require a Compose file; specify it with --from");
        }
        LaunchReport report = source.isPresent()
                ? convert(session, directory, source.get())
                : fromStarter(session, directory, template);
        report.print(session);
        return 0;
    }

    private Optional<Path> source(Session session, Path directory) {
        if (from != null) {
            return Optional.of(session.shell().workingDirectory().resolve(from));
        }
        Optional<Path> found = service == null && (image != null || starter != null)
                ? Optional.empty()
                : SourceFile.find(directory, service != null);
        if (service != null && found.isEmpty()) {
            throw usage("--service requires a Compose file; specify it with --from");
        }
        return found;
    }

    private LaunchReport fromStarter(Session session, Path directory, Starter template) throws IOException {
        if (postgres != null) {
            throw usage("--postgres requires a Compose file; specify it with --from");
        }
        if (image == null && ImageBuild.defaultFile(directory).isEmpty()) {
            throw usage("specify --image, or run this in a directory with a Dockerfile, fly.toml or Compose file");
        }
        LaunchTarget target = LaunchTarget.create(session, name, LaunchDefaults.appName(session, directory, image));
        boolean gateOpen = target.confirmNoSecrets();
        LaunchDefaults defaults = new LaunchDefaults(session);
        boolean web = template.name().equals("web");
        String host = host(defaults, target, web);
        ImageFacts facts = defaults.image(target.app(), ImageBuild.defaultFile(directory), image);
        Starters.Values values = new Starters.Values(
                target.app().str("name"),
                target.project().str("name"),
                image,
                Objects.requireNonNullElse(port, template.port(facts.ports())),
                host,
                defaults.healthCheck(facts));
        return new LaunchReport(
                target,
                write(
                        directory,
                        template.manifest(values) + Conversion.volumeTables(template.process(), facts.volumes())),
                web ? host : null,
                List.of(),
                List.of(),
                LaunchNotes.NONE,
                defaults.warnings(),
                null,
                null,
                next(target, gateOpen ? List.of() : List.of("confirm --none")));
    }

    private LaunchReport convert(Session session, Path directory, Path source) throws IOException {
        if (starter != null || SourceFile.isFly(source) && (service != null || port != null)) {
            throw usage((starter != null ? "--starter does" : "--service and --port do") + " not apply to "
                    + source.getFileName());
        }
        String file = session.shell().workingDirectory().relativize(source).toString();
        // The server reads images only for an existing app, so the first conversion checks the file without them.
        Conversion draft = SourceFile.convert(source, file, options(directory, null, _ -> ImageFacts.NONE));
        String ref = image != null ? image : draft.image().orElse(null);
        requireValid(file, draft.manifest("app", "project", ref, "app.example.com"));
        choices.acceptLosses(session, draft);
        choices.offerRoutes(session, draft);
        Optional<PostgresService> managed = managedService(session, file, draft);
        LaunchTarget target = LaunchTarget.create(
                session, name, draft.appName().orElseGet(() -> LaunchDefaults.appName(session, directory, ref)));
        LaunchDefaults defaults = new LaunchDefaults(session);
        Optional<Path> dockerfile = ImageBuild.file(directory, draft.build());
        ImageFacts.Source images = each -> defaults.image(
                target.app(), dockerfile, Objects.equals(each, draft.image().orElse(null)) ? ref : each);
        Conversion conversion = SourceFile.convert(source, file, options(directory, null, images));
        choices.acceptLosses(session, conversion);
        if (hostname != null && !conversion.servesHttp()) {
            throw usage("--hostname requires an HTTP port, and " + file
                    + " has none; for a Compose file, add --publish or --port");
        }
        LaunchDatabase database =
                managed.map(replaced -> LaunchDatabase.create(target, replaced)).orElse(null);
        if (database != null) {
            conversion = SourceFile.convert(source, file, options(directory, database.host(), images));
        }
        Map<String, byte[]> found = conversion.secretValues();
        // With a managed database, the secrets of an earlier launch would name the service that it replaces.
        boolean stored = !found.isEmpty() && target.storeSecrets(found, /* overwrite= */ database != null);
        if (database != null) {
            database.attach();
        }
        // Without any secrets, the first deploy is refused until the missing ones are set.
        List<String> secrets = new ArrayList<>();
        if (!conversion.missingSecrets().isEmpty()) {
            secrets.add("set " + String.join(" ", conversion.missingSecrets()));
        } else if (found.isEmpty() && database == null && !target.confirmNoSecrets()) {
            secrets.add("confirm --none");
        }
        String host = host(defaults, target, conversion.servesHttp());
        ComposeSettings settings = new ComposeSettings(
                ComposeReference.relative(directory, source),
                host,
                service,
                port,
                database == null ? null : database.host(),
                choices.publish(),
                choices.accepted(),
                ComposeReference.secretsFor(target, stored),
                conversion.storage());
        Path manifest = write(
                directory,
                complete || SourceFile.isFly(source)
                        ? conversion.manifest(
                                target.app().str("name"), target.project().str("name"), ref, host)
                        : ComposeReference.text(target, settings, image, conversion));
        ComposeReference.writeLock(manifest, defaults);
        List<String> warnings =
                new ArrayList<>(defaults.warnings().stream().distinct().toList());
        List<Receipt.Next> next = next(target, secrets);
        if (database != null && conversion.needsDatabaseRole()) {
            warnings.add("not every process can use " + PostgresService.URL_SECRET + "; create the role "
                    + PostgresService.ROLE + " with the next command, and enter the value of POSTGRES_PASSWORD");
            next.addFirst(database.createRole());
        }
        if (!found.isEmpty() && !stored) {
            warnings.add("the environment already has secrets, so these were not stored: "
                    + String.join(", ", found.keySet()));
        }
        if (ref == null && dockerfile.isEmpty()) {
            warnings.add("the Dockerfile is missing; add it, or deploy with --image or --dockerfile");
        }
        return new LaunchReport(
                target,
                manifest,
                host,
                conversion.sources(),
                stored ? List.copyOf(found.keySet()) : List.of(),
                LaunchNotes.of(session, conversion, host),
                warnings,
                database == null ? null : database.name(),
                draft.postgres()
                        .filter(_ -> postgres == null && !mayAsk(session))
                        .map(LaunchCommand::managedHint)
                        .orElse(null),
                next);
    }

    private SourceFile.Options options(Path directory, @Nullable String databaseHost, ImageFacts.Source images) {
        return new SourceFile.Options(directory, service, port, databaseHost, images).with(choices.publish(), Map.of());
    }

    /** Returns the service that the user wants managed PostgreSQL to replace. */
    private Optional<PostgresService> managedService(Session session, String file, Conversion draft) {
        if (postgres != null && draft.postgres().isEmpty()) {
            throw usage(
                    "--postgres does not apply: " + file + " has no service with the image postgres beside the app");
        }
        return draft.postgres()
                .filter(found -> postgres != null
                        ? postgres.equals("managed")
                        : mayAsk(session)
                                && Confirm.ask(
                                        session,
                                        "Replace the service " + Text.safe(found.name())
                                                + " with managed PostgreSQL, which can be backed up continuously?"));
    }

    private static boolean mayAsk(Session session) {
        return session.interactive() && !session.globals().yes;
    }

    private static String managedHint(PostgresService found) {
        return "managed PostgreSQL can replace the service " + found.name()
                + " and back it up continuously: before the first deploy, delete vt.toml and launch with --postgres managed";
    }

    /** Runs before anything is created. */
    private static void requireValid(String file, String manifest) {
        if (Manifests.read(manifest.getBytes(StandardCharsets.UTF_8)) instanceof ManifestResult.Invalid invalid) {
            Finding first = invalid.errors().getFirst();
            throw new CliException(CliError.usage(
                    "manifest_invalid",
                    "cannot convert " + file + ": " + first.path() + " " + first.message(),
                    "change that setting, or ignore the file: vt launch --starter web"));
        }
    }

    private @Nullable String host(LaunchDefaults defaults, LaunchTarget target, boolean web) {
        if (hostname != null) {
            return Hostnames.normalize(hostname).orElseThrow();
        }
        return web ? defaults.hostname(target.env()) : null;
    }

    private static Path write(Path directory, String manifest) throws IOException {
        return Files.writeString(
                Files.createDirectories(directory).resolve("vt.toml"), manifest, StandardOpenOption.CREATE_NEW);
    }

    private void checkOptions(Starter template) {
        if (postgres != null && !List.of("managed", "process").contains(postgres)) {
            throw usage("--postgres must be managed or process, got '" + postgres + "'");
        }
        if (image != null && !image.matches("[\\p{Graph}&&[^\"\\\\]]+")) {
            throw usage("--image must be an image reference, for example registry.example.com/shop:1");
        }
        if (hostname != null && !template.takesHostname()) {
            throw usage("the starter " + starter + " has no route with a hostname; use --starter web");
        }
        if (hostname != null && Hostnames.normalize(hostname).isEmpty()) {
            throw usage("--hostname must be a DNS name such as shop.example.com, without a scheme, port or wildcard");
        }
        if (port != null && (template.ports().isEmpty() || port < 1 || port > 65_535)) {
            throw usage("--port must be from 1 to 65535, for a starter that has a port");
        }
    }

    /** @param secrets the {@code vt secrets} subcommands that must precede the first deploy */
    private List<Receipt.Next> next(LaunchTarget target, List<String> secrets) {
        String env = " --env " + target.env().str("name");
        String app = dir == null ? "" : " --app " + target.app().str("name");
        List<Receipt.Next> next = new ArrayList<>();
        secrets.forEach(words -> next.add(new Receipt.Next("secrets", "vt secrets " + words + app + env)));
        next.add(new Receipt.Next("deploy", "vt deploy" + env + manifestFlag() + " --wait"));
        return next;
    }

    private String manifestFlag() {
        return dir == null
                ? ""
                : " --manifest " + Hints.quote(Path.of(dir, "vt.toml").toString());
    }
}
