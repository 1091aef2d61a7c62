package dev.vt.cli.alert;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import picocli.CommandLine.Option;

/** Selects the alerts and channels of an org, or those of the cluster's operators. */
final class Audience {
    @Option(
            names = "--cluster",
            description = "Use the alerts and channels of the cluster instead of an org's (operators only)")
    private boolean cluster;

    String path(Session session, String collection) {
        return (cluster ? "/v1/cluster" : session.target().orgPath()) + "/" + collection;
    }

    /** Returns a suggested command for the same audience. */
    String command(String line) {
        return cluster ? line + " --cluster" : line;
    }

    String label(Session session) {
        return cluster ? "" : session.target().label();
    }

    Doc channel(Session session, String nameOrId) {
        String channels = path(session, "alert-channels");
        if (Target.isId(nameOrId)) {
            return session.api().get(channels + "/" + nameOrId, "reading alert channel " + nameOrId);
        }
        return session
                .api()
                .list(ApiClient.path(channels, "name", nameOrId), "finding alert channel " + nameOrId)
                .stream()
                .findFirst()
                .orElseThrow(() -> new CliException(CliError.of(
                        "not_found",
                        4,
                        "not_found",
                        (cluster ? "the cluster" : "the org") + " has no alert channel named " + nameOrId,
                        command("vt alerts channels list"))));
    }
}
