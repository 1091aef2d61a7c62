package dev.vt.cli.launch.convert;

import dev.vt.manifest.BuildSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** The tables of one process, which a converter fills in. */
final class ProcessDraft {
    final String name;
    final TomlTable settings = new TomlTable();
    final TomlTable vars = new TomlTable();
    final TomlTable resources = new TomlTable().set("memory", "512Mi");
    final TomlTable restart = new TomlTable();
    final TomlTable stop = new TomlTable();
    final TomlTable health = new TomlTable();
    final SequencedSet<Integer> ports = new LinkedHashSet<>();
    final SequencedSet<Integer> udpPorts = new LinkedHashSet<>();
    final TomlTable deploy = new TomlTable();
    final List<TomlTable> copies = new ArrayList<>();
    final List<TomlTable> mounts = new ArrayList<>();
    final List<TomlTable> files = new ArrayList<>();

    /** The known values of the secrets that its commands and files refer to, by name. */
    final Map<String, String> substituted = new LinkedHashMap<>();

    int replicas = 1;
    boolean secretFiles;

    /** Null unless the process has a Dockerfile of its own. */
    @Nullable
    BuildSpec build;

    /** Null for the image of the app. */
    @Nullable
    String image;

    /** The key in the environment for each name that the process receives; null if it receives all. */
    @Nullable
    Map<String, String> secrets;

    ProcessDraft(String name) {
        this.name = name;
    }

    String render(Optional<List<String>> secretSelection) {
        String table = "processes." + name;
        StringBuilder out = new StringBuilder(settings.render("[" + table + "]"))
                .append(build == null ? "" : BuildSettings.render(build, table))
                .append(vars.render("[" + table + ".vars]"))
                .append(resources.render("[" + table + ".resources]"));
        if (replicas != 1) {
            out.append(new TomlTable().set("min", replicas).render("[" + table + ".scaling]"));
        }
        out.append(restart.render("[" + table + ".restart]"));
        ports.forEach(port -> out.append(new TomlTable().set("internal", port).render("[[" + table + ".ports]]")));
        udpPorts.forEach(port -> out.append(new TomlTable()
                .set("name", "udp" + port)
                .set("internal", port)
                .set("protocol", "udp")
                .render("[[" + table + ".ports]]")));
        TomlTable check = health.isEmpty() && !ports.isEmpty() ? new TomlTable().set("port", ports.getFirst()) : health;
        out.append(check.render("[" + table + ".health]"));
        mounts.forEach(mount -> out.append(mount.render("[[" + table + ".mounts]]")));
        files.forEach(file -> out.append(file.render("[[" + table + ".files]]")));
        copies.forEach(copy -> out.append(copy.render("[[" + table + ".copy]]")));
        TomlTable delivery =
                new TomlTable().set("env", true).set("files", Optional.of(true).filter(_ -> secretFiles));
        secretSelection.ifPresent(names -> delivery.setList("only", names));
        return out.append(delivery.render("[" + table + ".secrets]"))
                .append(stop.render("[" + table + ".stop]"))
                .append(deploy.render("[" + table + ".deploy]"))
                .toString();
    }
}
