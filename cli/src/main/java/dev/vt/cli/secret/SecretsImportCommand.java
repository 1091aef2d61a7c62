package dev.vt.cli.secret;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.rollout.EnvWait;
import dev.vt.cli.rollout.WaitOptions;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt secrets import}: replaces an environment's secrets with those of a file, or merges the file into them. */
@Command(name = "import", description = "Replace all secrets with those in a .env file, or add them with --merge")
@SuppressWarnings("NullAway.Init")
final class SecretsImportCommand extends VtCommand {
    @Parameters(arity = "0..1", paramLabel = "FILE", description = "File in .env or delivery format, or - for stdin")
    private @Nullable String file;

    @Option(names = "--from", paramLabel = "FILE", description = "Same as the FILE argument")
    private @Nullable String from;

    @Option(names = "--merge", description = "Keep existing secrets that are not in the file")
    private boolean merge;

    @Option(names = "--if-version", paramLabel = "N", description = "Fail unless this is the current secrets version")
    private @Nullable Integer ifVersion;

    @Mixin
    private WaitOptions wait;

    @Override
    protected int run(Session session) throws IOException {
        String source = file == null ? from : file;
        if (source == null || file != null && from != null) {
            throw usage("specify one file, for example: vt secrets import .env");
        }
        Map<String, Object> values = new LinkedHashMap<>();
        SecretsFile.read(session, source).forEach((key, bytes) -> values.put(key, SecretsCommands.value(bytes)));
        return EnvWait.finish(session, wait, merge ? merge(session, values) : replace(session, values));
    }

    private Receipt merge(Session session, Map<String, Object> values) {
        if (values.isEmpty()) {
            throw usage("the file has no variables to merge");
        }
        Doc response =
                SecretsCommands.change(session, "PATCH", "", body("set", values, ifVersion), "importing secrets");
        return SecretsCommands.receipt(session, "merged " + count(values.size()), response);
    }

    private Receipt replace(Session session, Map<String, Object> values) {
        Doc current = SecretsCommands.bundle(session);
        List<String> removed = current.list("keys").stream()
                .map(key -> key.str("name"))
                .filter(name -> !values.containsKey(name))
                .toList();
        String names = String.join(", ", removed);
        Integer expected = ifVersion;
        // Scripts may import without --yes, so prompt only on a terminal, or for an empty file, which is usually a
        // failed export.
        boolean ask = session.interactive() || values.isEmpty();
        if (!removed.isEmpty() && ask && !session.globals().yes) {
            session.err().println("The file does not have " + names + ". Add --merge to keep existing variables.");
            Confirm.byTyping(session, "yes", "remove " + count(removed.size()));
            expected = ifVersion == null ? (int) current.number("number") : ifVersion;
        }
        Doc response =
                SecretsCommands.change(session, "PUT", "", body("values", values, expected), "importing secrets");
        Receipt receipt = SecretsCommands.receipt(session, "imported " + count(values.size()), response);
        if (removed.isEmpty()) {
            return receipt;
        }
        return receipt.withWarnings(List.of(
                "removed " + names + ", which the file does not have; --merge keeps existing variables, and version "
                        + current.number("number") + " still has them"));
    }

    private static Map<String, Object> body(String member, Map<String, Object> values, @Nullable Integer ifVersion) {
        return ifVersion == null ? Map.of(member, values) : Map.of(member, values, "if_version", ifVersion);
    }

    private static String count(int variables) {
        return variables + (variables == 1 ? " variable" : " variables");
    }
}
