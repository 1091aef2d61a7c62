package dev.vt.cli.copy;

import static java.util.Objects.requireNonNull;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.exec.InstanceChoice;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import dev.vt.kernel.GuestTools;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt cp}: copies through an exec session in which the guest's init packs or unpacks the files. */
@Command(name = "cp", description = "Copy a file or directory to or from an instance")
@SuppressWarnings("NullAway.Init")
final class CopyCommand extends VtCommand {
    private static final Pattern REMOTE = Pattern.compile("(?s)(?:(inst_\\w+)|([a-z][a-z0-9-]*)):([^\\\\].*)");
    private static final int MAX_SECONDS = 24 * 3600;

    @Parameters(
            index = "0",
            paramLabel = "SOURCE",
            description = "Local path, PROCESS:PATH or INSTANCE:PATH; DIR/. copies the content of a directory")
    private String source;

    @Parameters(
            index = "1",
            paramLabel = "TARGET",
            description = "Path on the other side; an existing directory receives the copy")
    private String target;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Reason to record in the audit log; required in protected environments")
    private @Nullable String reason;

    @Mixin
    private InstanceChoice choice;

    @Override
    protected int run(Session session) throws Exception {
        boolean download = REMOTE.matcher(source).matches();
        Matcher remote = REMOTE.matcher(download ? source : target);
        if (!remote.matches() || (download && REMOTE.matcher(target).matches())) {
            throw usage(
                    "exactly one path must be PROCESS:PATH or INSTANCE:PATH; start a local path that has a colon with ./");
        }
        String path = remote.group(3);
        int code = choice.run(
                session,
                remote.group(1),
                remote.group(2),
                reason,
                download ? download(session, path) : upload(session, path));
        if (code != 0) {
            boolean old = code == GuestTools.EXIT_UNSUPPORTED;
            throw new CliException(CliError.of(
                    "conflict",
                    5,
                    "invalid_state",
                    old
                            ? "the instance was started with a kernel bundle that cannot copy files"
                            : "the copy failed in the instance, and may be incomplete",
                    old ? "vt restart" : "correct the cause above, and repeat the command"));
        }
        if (globals.isJson()) {
            session.print("vt.copy/v1", "copy", Map.of("source", source, "target", target));
        } else {
            session.out().println(Text.safe("OK  copied " + source + " to " + target));
        }
        return 0;
    }

    private InstanceChoice.Work upload(Session session, String path) throws IOException {
        Path given = session.shell().workingDirectory().resolve(source);
        if (!Files.isRegularFile(given) && !Files.isDirectory(given)) {
            throw usage(source + " is not a file or directory");
        }
        Path real = given.toRealPath();
        String name = name(Objects.toString(given.getFileName(), ""));
        return instance -> Transfers.send(
                session,
                grant(session, instance, GuestTools.unpack(path)),
                out -> FileStream.pack(real, name, out, session.err()),
                OutputStream.nullOutputStream());
    }

    private InstanceChoice.Work download(Session session, String path) throws IOException {
        Path given = session.shell().workingDirectory().resolve(target).toAbsolutePath();
        Path real = Files.exists(given) ? given.toRealPath() : given;
        boolean inside = Files.isDirectory(real);
        if (!inside && (target.endsWith("/") || !Files.isDirectory(requireNonNull(real.getParent())))) {
            throw usage("the directory of " + target + " does not exist");
        }
        Path local = inside ? real.resolve(name(path)) : real;
        return instance -> Transfers.receive(
                session, grant(session, instance, GuestTools.pack(path)), in -> FileStream.unpack(in, local));
    }

    /** Returns the name of the copy inside a directory; a dot stands for that directory. */
    private static String name(String path) {
        String last = path.replaceFirst("/+$", "").replaceFirst("(?s).*/", "");
        return last.matches("\\.{0,2}") ? "." : last;
    }

    private Doc grant(Session session, String instance, List<String> command) {
        Map<String, Object> body = new TreeMap<>(Map.of("command", command, "max_duration_s", MAX_SECONDS));
        Optional.ofNullable(reason).ifPresent(text -> body.put("reason", text));
        String path = session.target().orgPath() + "/instances/" + instance + "/exec";
        return session.api().raw("POST", path, body, session.idempotencyKey(), "copying files in " + instance);
    }
}
