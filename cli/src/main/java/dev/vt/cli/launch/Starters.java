package dev.vt.cli.launch;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.launch.convert.CommandCheck;
import dev.vt.cli.output.Table;
import dev.vt.images.ImageHealthCheck;
import dev.vt.kernel.NearestName;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The manifest templates of {@code vt launch}, and the {@code vt manifest starters} commands. */
public final class Starters {
    /**
     * The values that {@code vt launch} fills into a template.
     *
     * @param image null if a Dockerfile builds it
     * @param port the port on which the process listens
     * @param hostname null if there is none
     * @param healthCheck that of the image; null if there is none
     */
    record Values(
            String app,
            String project,
            @Nullable String image,
            int port,
            @Nullable String hostname,
            @Nullable ImageHealthCheck healthCheck) {}

    /**
     * A manifest template.
     *
     * @param ports the usual ports of such a process: the default first, then those to prefer among an image's exposed
     *     ports; empty for a worker
     */
    public record Starter(String name, String description, List<Integer> ports, boolean takesHostname) {
        public Starter {
            ports = List.copyOf(ports);
        }

        /** Renders the manifest with the default port and no hostname. */
        public String manifest(String app, String project, String image) {
            return manifest(new Values(app, project, image, port(List.of()), null, null));
        }

        /** The best of the ports that an image exposes, or the default. */
        int port(List<Integer> exposed) {
            return ports.stream()
                    .filter(exposed::contains)
                    .findFirst()
                    .or(() -> exposed.stream().filter(port -> port != 443).findFirst())
                    .orElse(ports.isEmpty() ? 0 : ports.getFirst());
        }

        String process() {
            return takesHostname ? "web" : name;
        }

        String manifest(Values values) {
            String process = process();
            String head = """
                    schema_version = "v1"

                    [app]
                    name = "%s"
                    project = "%s"
                    """.formatted(values.app(), values.project());
            String image = values.image() == null ? "" : "\n[image]\nref = \"" + values.image() + "\"\n";
            String settings = """

                    [processes.%1$s.resources]
                    memory = "512Mi"

                    [processes.%1$s.secrets]
                    env = true
                    """.formatted(process);
            return head
                    + image
                    + settings
                    + (ports.isEmpty() ? health(values, Optional.empty()) : listener(process, values));
        }

        /** Without a check of the image, it only connects: a stock image may answer any path with an error or a redirect. */
        private String health(Values values, Optional<String> port) {
            ImageHealthCheck check = values.healthCheck();
            return check != null
                    ? CommandCheck.render(process(), check, port)
                    : port.map(each -> "\n[processes." + process() + ".health]\nport = \"" + each + "\"\n")
                            .orElse("");
        }

        private String listener(String process, Values values) {
            String portName = name.equals("web") ? "http" : name.equals("static") ? "https" : name;
            return """

                    [[processes.%1$s.ports]]
                    name = "%2$s"
                    internal = %3$d
                    %5$s
                    [[routes]]
                    %4$s
                    process = "%1$s"
                    port = "%2$s"
                    """.formatted(
                            process, portName, values.port(), route(values), health(values, Optional.of(portName)));
        }

        private String route(Values values) {
            String hostname = values.hostname();
            if (name.equals("static")) {
                return "hostname = \"" + Objects.requireNonNullElse(hostname, "static.example.com")
                        + "\"\nlisten_port = 8443";
            }
            if (hostname != null) {
                return "kind = \"http\"\nhostname = \"" + hostname + "\"";
            }
            return "kind = \"tcp_raw\"\nlisten_port = " + (values.port() < 1024 ? ports.getFirst() : values.port());
        }
    }

    public static final List<Starter> ALL = List.of(
            new Starter(
                    "web",
                    "an HTTP service, at an https URL if it has a hostname, otherwise on its own port",
                    List.of(8080, 80, 3000, 8000, 5000),
                    true),
            new Starter("worker", "a process without ports", List.of(), false),
            new Starter("tcp", "a TCP service", List.of(9000), false),
            new Starter(
                    "static", "a web server that terminates TLS itself, routed by hostname", List.of(8443, 443), true));

    private Starters() {}

    static Starter find(String name) {
        List<String> names = ALL.stream().map(Starter::name).toList();
        return ALL.stream()
                .filter(starter -> starter.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CliException(CliError.usage(
                        "invalid_argument",
                        "unknown starter '" + name + "'"
                                + NearestName.of(name, names)
                                        .map(near -> "; did you mean '" + near + "'?")
                                        .orElse(""),
                        "use one of " + String.join(", ", names))));
    }

    @Command(name = "list", description = "List the manifest templates")
    public static final class ListAll extends VtCommand {
        @Override
        protected int run(Session session) {
            if (session.globals().isJson()) {
                session.print(
                        "vt.starter/v1",
                        "items",
                        ALL.stream()
                                .map(starter -> Map.of("name", starter.name(), "description", starter.description()))
                                .toList());
                return 0;
            }
            Table table = new Table("NAME", "DESCRIPTION");
            ALL.forEach(starter -> table.row(starter.name(), starter.description()));
            table.print(session.out(), session.width());
            return 0;
        }
    }

    @Command(name = "describe", description = "Print the manifest of a starter")
    @SuppressWarnings("NullAway.Init")
    public static final class Describe extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Starter name; see vt manifest starters list")
        private String name;

        @Override
        protected int run(Session session) {
            session.out().print(find(name).manifest("my-app", "my-project", "registry.example.com/my-app:1"));
            return 0;
        }
    }
}
