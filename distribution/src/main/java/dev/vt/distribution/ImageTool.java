package dev.vt.distribution;

import dev.vt.images.ImageConfig;
import dev.vt.images.ImageException;
import dev.vt.images.OciDigest;
import dev.vt.images.layout.LayoutWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code vt image layout}: creates an OCI layout from a directory, so that the sample app needs no other image tool. */
final class ImageTool {
    private static final String USAGE = """
            Usage: vt image layout DIRECTORY LAYOUT [--env NAME=VALUE]... [--cmd ARG]... [--user NAME]
                   vt image push SOURCE [DESTINATION] [OPTIONS]

              layout  creates an OCI image layout from a directory
              push    pushes a docker save archive, an OCI archive or an OCI layout; see vt image push --help
            """;

    private ImageTool() {}

    static int run(String[] args) {
        if (List.of(args).contains("--help") || List.of(args).contains("-h")) {
            System.out.print(USAGE);
            return 0;
        }
        try {
            if (args.length >= 3 && args[0].equals("layout")) {
                return layout(args);
            }
        } catch (IOException | ImageException | IllegalArgumentException e) {
            System.err.println("error: vt image " + args[0] + ": " + e.getMessage());
            return 1;
        }
        System.err.print(USAGE);
        return 2;
    }

    private static int layout(String[] args) throws IOException {
        List<String> env = new ArrayList<>();
        List<String> command = new ArrayList<>();
        @Nullable String user = null;
        for (int i = 3; i + 1 < args.length; i += 2) {
            switch (args[i]) {
                case "--env" -> env.add(args[i + 1]);
                case "--cmd" -> command.add(args[i + 1]);
                case "--user" -> user = args[i + 1];
                default -> throw new IllegalArgumentException("unknown option " + args[i]);
            }
        }
        ImageConfig config = new ImageConfig("linux", "amd64", List.of(), command, env, "/", user, null, List.of());
        OciDigest digest = new LayoutWriter().tree(Path.of(args[1]), "").write(Path.of(args[2]), config);
        System.out.println(digest);
        return 0;
    }
}
