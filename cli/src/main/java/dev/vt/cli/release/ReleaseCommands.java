package dev.vt.cli.release;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt releases}: creates and compares releases. */
final class ReleaseCommands {
    private ReleaseCommands() {}

    @Command(name = "create", description = "Create a release from an image and a manifest, without deploying it")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Option(names = "--manifest", paramLabel = "FILE", description = "Manifest file (default: vt.toml)")
        private @Nullable String manifest;

        @Option(
                names = "--image",
                paramLabel = "REF",
                description = "Image tag or digest; overrides image.ref in the manifest")
        private @Nullable String image;

        @Override
        protected int run(Session session) throws IOException {
            ReleaseSource source = ReleaseSource.ofManifest(manifest, image);
            source.check(session);
            Doc response = source.create(session, session.idempotencyKey());
            String number = "v" + response.str("resource.number");
            new Receipt(
                            "created release " + number + " of "
                                    + session.target().app().str("name"),
                            session.target().label(),
                            response,
                            session.idempotencyKey(),
                            List.of(new Receipt.Next("deploy", "vt deploy --release " + number)))
                    .print(session);
            return 0;
        }
    }

    @Command(name = "diff", description = "Compare two releases")
    @SuppressWarnings("NullAway.Init")
    static final class Diff extends VtCommand {
        @Parameters(index = "0", paramLabel = "FROM", description = "ID or number of the old release")
        private String from;

        @Parameters(index = "1", paramLabel = "TO", description = "ID or number of the new release")
        private String to;

        @Option(names = "--exit-code", description = "Exit with code 10 if there are differences")
        private boolean exitCode;

        @Override
        protected int run(Session session) {
            Doc first = ReleaseSource.find(session, from);
            Doc second = ReleaseSource.find(session, to);
            Doc response = session.api()
                    .get(
                            session.target().orgPath() + "/releases/" + first.str("id") + "/diff?to="
                                    + second.str("id"),
                            "comparing releases");
            List<Doc> changes = response.list("changes");
            if (session.globals().isJson()) {
                session.print("vt.release_diff/v1", "item", response);
            } else if (changes.isEmpty()) {
                session.out().println("No differences.");
            } else {
                Table table = new Table("OP", "PATH", "FROM", "TO");
                changes.forEach(change -> table.row(
                        Receipt.sign(change), change.str("path"), cell(change.get("from")), cell(change.get("to"))));
                table.print(session.out(), session.width());
            }
            return exitCode && !changes.isEmpty() ? 10 : 0;
        }

        private static String cell(Doc value) {
            return value.isNull() ? "" : value.text().orElseGet(() -> JsonWriter.line(value));
        }
    }
}
