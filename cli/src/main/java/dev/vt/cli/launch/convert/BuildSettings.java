package dev.vt.cli.launch.convert;

import dev.vt.cli.core.Hints;
import dev.vt.manifest.BuildSpec;
import dev.vt.manifest.schema.ManifestSchema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts the build settings of a source file to {@code image.build}. */
final class BuildSettings {
    private BuildSettings() {}

    /** @param context relative to the manifest's directory, and empty for that directory */
    static BuildSpec convert(Conversion out, Section build, String context, String targetKey) {
        Map<String, String> arguments = new TreeMap<>();
        arguments(build).forEach((name, value) -> {
            if (value.isEmpty()
                    || Conversion.isCredential(name, value.get())
                    || !ManifestSchema.VARIABLE.matcher(name).matches()) {
                out.skip(
                        build.path("args") + "." + name,
                        "it is not written to vt.toml; deploy with --build-arg " + Hints.quote(name + "=VALUE"));
            } else {
                arguments.put(name, value.get());
            }
        });
        return new BuildSpec(
                context.isEmpty() ? null : context,
                build.text("dockerfile")
                        .filter(file -> !List.of("Dockerfile", "./Dockerfile").contains(file))
                        .orElse(null),
                build.text(targetKey).orElse(null),
                arguments);
    }

    /** An argument without a value is taken from the environment of the build. */
    private static Map<String, Optional<String>> arguments(Section build) {
        Map<String, Optional<String>> arguments = new TreeMap<>();
        if (build.peek("args") instanceof Map<?, ?>) {
            Section table = build.table("args");
            for (String name : table.keys()) {
                arguments.put(name, table.text(name));
                table.use(name);
            }
        } else {
            for (String entry : build.texts("args")) {
                String[] parts = entry.split("=", 2);
                arguments.put(parts[0], Optional.ofNullable(parts.length == 2 ? parts[1] : null));
            }
        }
        return arguments;
    }

    /** @param owner the table of the app's image, or of a process */
    static String render(BuildSpec build, String owner) {
        TomlTable arguments = new TomlTable();
        build.args().forEach(arguments::set);
        return new TomlTable()
                        .set("context", Optional.ofNullable(build.context()))
                        .set("dockerfile", Optional.ofNullable(build.dockerfile()))
                        .set("target", Optional.ofNullable(build.target()))
                        .render("[" + owner + ".build]")
                + arguments.render("[" + owner + ".build.args]");
    }
}
