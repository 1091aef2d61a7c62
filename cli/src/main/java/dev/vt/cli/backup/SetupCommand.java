package dev.vt.cli.backup;

import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.SecretPrompt;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.kernel.AwsSettings;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "setup", description = "Add and test a backup store, and write the recovery file")
final class SetupCommand extends VtCommand {
    private static final String PATH = "/v1/cluster/backup-store";

    @Parameters(
            paramLabel = "LOCATION",
            arity = "0..1",
            description =
                    "An existing bucket as s3:https://HOST/BUCKET[/PREFIX], or dir:/PATH (default: the current store)")
    private @Nullable String location;

    @Option(names = "--recovery-file", paramLabel = "FILE", description = "File to create (default: vt-recovery.json)")
    private String recoveryFile = "vt-recovery.json";

    @Option(
            names = "--store-credentials-file",
            paramLabel = "FILE",
            description =
                    "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY as NAME=VALUE lines (default: the environment, or a prompt)")
    private @Nullable String credentialsFile;

    @Option(
            names = "--store-ca-file",
            paramLabel = "FILE",
            description = "Certificate of the store's CA, if that is private")
    private @Nullable String caFile;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Replace the store of this name, after moving its content")
    private @Nullable String name;

    @Option(names = "--revoke-earlier", description = "Make all earlier recovery files unusable")
    private boolean revokeEarlier;

    private record Store(String location, BackupStatus.@Nullable Finding risk) {}

    private record Response(String secret, Store resource) {}

    @Override
    protected int run(Session session) throws IOException {
        Path file = session.shell().workingDirectory().resolve(recoveryFile);
        Map<String, Object> body = body(session);
        // Created first, so that earlier files are never revoked for one that cannot be written.
        create(file);
        Doc response;
        try {
            response = session.change("POST", PATH, body, "setting up the backup store");
            String content = response.as(Response.class).secret();
            if (content.isEmpty()) {
                throw new CliException(CliError.of(
                        "conflict",
                        5,
                        "invalid_state",
                        "the store is set up, but the response with the recovery file was lost",
                        "vt backups setup"));
            }
            Files.writeString(file, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        } finally {
            if (Files.size(file) == 0) {
                Files.delete(file);
            }
        }
        Store store = response.as(Response.class).resource();
        Map<String, Object> shown = new LinkedHashMap<>(response.members());
        shown.remove("secret");
        Receipt.inCluster(
                        session,
                        "backups go to " + store.location() + "; wrote " + recoveryFile,
                        new Doc(shown),
                        new Receipt.Next("status", "vt backups status"),
                        new Receipt.Next("control plane", "vt cluster backups status"))
                .withWarnings(warnings(session, store))
                .print(session);
        return 0;
    }

    private void create(Path file) throws IOException {
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (FileAlreadyExistsException e) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    recoveryFile + " already exists; nothing was changed",
                    "repeat the command with --recovery-file FILE"));
        }
    }

    private Map<String, Object> body(Session session) throws IOException {
        Map<String, Object> body = new TreeMap<>(Map.of("revoke_earlier", revokeEarlier));
        Optional.ofNullable(location).ifPresent(value -> body.put("location", value));
        Optional.ofNullable(name).ifPresent(value -> body.put("name", value));
        if (caFile != null) {
            body.put("ca_pem", InputFiles.text(session, caFile));
        }
        if (credentialsFile != null || (location != null && location.startsWith("s3:"))) {
            Function<String, @Nullable String> settings = credentialsFile == null
                    ? AwsSettings.of("", session.shell().env()::get)
                    : AwsSettings.of(InputFiles.text(session, credentialsFile), _ -> null);
            body.put("access_key_id", required(session, settings, "ACCESS_KEY_ID"));
            body.put("secret_access_key", required(session, settings, "SECRET_ACCESS_KEY"));
            Optional.ofNullable(settings.apply("REGION")).ifPresent(value -> body.put("region", value));
        }
        return body;
    }

    private static String required(Session session, Function<String, @Nullable String> settings, String setting) {
        return Optional.ofNullable(settings.apply(setting))
                .or(() -> SecretPrompt.read(session, "AWS_" + setting + ": "))
                .map(String::strip)
                .orElseThrow(() -> new CliException(CliError.usage(
                        "invalid_argument",
                        "an S3 store needs AWS_" + setting,
                        "set it in the environment, or as NAME=VALUE in --store-credentials-file FILE")));
    }

    private List<String> warnings(Session session, Store store) {
        List<String> warnings = new ArrayList<>(List.of(
                "keep " + recoveryFile + " secret, and away from the cluster's machines: it decrypts every backup"));
        if (store.risk() != null) {
            warnings.add(store.risk().message());
        }
        session.api().list("/v1/backup-status", "reading the status of backups").stream()
                .map(item -> item.as(BackupStatus.class))
                .filter(status -> status.kind().equals("vm") && status.policy().everySeconds() == 0)
                .forEach(vm -> warnings.add("VM " + vm.name() + " has no backup schedule: vt vms backups policy "
                        + vm.name() + " --every 1d"));
        return warnings;
    }
}
