package dev.vt.cli.process;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.rollout.EnvWait;
import dev.vt.cli.rollout.WaitOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code vt scale}: shows or sets the number of instances of process types. */
@Command(name = "scale", description = "Show or set the number of instances of each process type")
@SuppressWarnings("NullAway.Init")
final class ScaleCommand extends VtCommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "TYPE=N",
            description =
                    "Process type and instance count, for example web=3 (default: show the counts, and why autoscaling changed them)")
    private List<String> scales = new ArrayList<>();

    @Mixin
    private WaitOptions wait;

    @Override
    protected int run(Session session) {
        if (scales.isEmpty()) {
            if (wait.isRequested()) {
                throw usage("--wait requires TYPE=N, for example web=3");
            }
            ScaleReport.print(session);
            return 0;
        }
        List<Object> wanted = new ArrayList<>();
        for (String scale : scales) {
            if (!scale.matches("[a-z][a-z0-9-]{0,31}=[0-9]{1,4}")) {
                throw usage("expected TYPE=N, for example web=3, got '" + scale + "'");
            }
            int equals = scale.indexOf('=');
            wanted.add(Map.of(
                    "process_type",
                    scale.substring(0, equals),
                    "desired",
                    Integer.valueOf(scale.substring(equals + 1))));
        }
        Doc response = session.change(
                "PATCH",
                session.target().envPath() + "/scale",
                Map.of("scales", wanted),
                "scaling " + session.target().label());
        ScaleReport.noteAutoscaled(session, response.at("resource"), scales);
        String env = session.target().env().str("name");
        // The processes that need a stopped one cannot become ready.
        boolean stops = scales.stream().anyMatch(scale -> scale.matches(".*=0+"));
        return EnvWait.finish(
                session,
                wait,
                type -> !stops || scales.stream().anyMatch(scale -> scale.startsWith(type + "=")),
                new Receipt(
                        "scaled " + String.join(" ", scales),
                        session.target().label(),
                        response,
                        session.idempotencyKey(),
                        List.of(
                                new Receipt.Next("wait", "vt wait env " + env),
                                new Receipt.Next("status", "vt status --env " + env))));
    }
}
