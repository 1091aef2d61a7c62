package dev.vt.cli.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.cli.compose.ComposeStack;
import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.Names;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.ManifestEdit;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt manifest set}: changes keys of vt.toml, and writes it only if the result is valid. */
@Command(name = "set", description = "Set keys in the manifest, keeping comments")
@SuppressWarnings("NullAway.Init")
final class ManifestSetCommand extends VtCommand {
    @Parameters(arity = "1..*", paramLabel = "KEY=VALUE", description = "Dotted key, and a string, number or boolean")
    private List<String> assignments;

    @Option(names = "--manifest", paramLabel = "FILE", description = "Manifest file (default: vt.toml)")
    private @Nullable String manifest;

    @Override
    protected int run(Session session) throws IOException {
        Map<List<String>, Object> values = new LinkedHashMap<>();
        for (String assignment : assignments) {
            if (!assignment.matches("(?s)[\\w-]+(\\.[\\w-]+){0,8}=.*")) {
                throw usage("expected KEY=VALUE, for example processes.web.resources.memory=1Gi");
            }
            String[] parts = assignment.split("=", 2);
            List<String> key = List.of(parts[0].split("\\.", -1));
            values.put(key, key.contains("vars") || key.getLast().equals("user") ? parts[1] : typed(parts[1]));
        }
        ManifestFile file = ManifestFile.read(session, manifest);
        ManifestEdit edit = new ManifestEdit(InputFiles.text(file.path()));
        values.forEach((key, value) -> set(edit, file.manifest(), key, value));
        ManifestFile changed =
                ManifestFile.of(session, file.path(), edit.text().getBytes(UTF_8), ComposeStack.Remote.NONE);
        Files.writeString(file.path(), edit.text());
        if (values.keySet().stream().anyMatch(key -> key.getFirst().equals("processes"))) {
            for (String env : file.manifest().environments()) {
                if (file.manifest()
                        .effective(env)
                        .processes()
                        .equals(changed.manifest().effective(env).processes())) {
                    session.err().println("warning: nothing changes in " + env + "; check [environments." + env + "]");
                }
            }
        }
        if (globals.isJson()) {
            session.print("vt.manifest_text/v1", "text", edit.text());
        } else {
            session.out()
                    .println("OK    changed " + file.path().getFileName() + "; it takes effect at the next deploy");
        }
        return 0;
    }

    private void set(ManifestEdit edit, Manifest current, List<String> key, Object value) {
        if (key.size() > 1
                && key.getFirst().equals("processes")
                && !current.processNames().contains(key.get(1))) {
            throw usage(
                    "the manifest has no process " + key.get(1) + "; use one of " + Names.some(current.processNames()));
        }
        try {
            edit.set(key, value);
        } catch (IllegalArgumentException e) {
            throw usage(e.getMessage() + "; edit the file instead");
        }
    }

    private static Object typed(String text) {
        if (text.matches("\\d{1,18}")) {
            return Long.valueOf(text);
        }
        if (text.matches("\\d+\\.\\d+")) {
            return new BigDecimal(text);
        }
        return text.matches("true|false") ? Boolean.valueOf(text) : text;
    }
}
