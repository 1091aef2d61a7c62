package dev.vt.cli.certificate;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code vt certs wildcard}: the cluster's certificate for all names below the app domain. */
final class WildcardCommands {
    private static final String PATH = "/v1/wildcard-certificate";

    private record Response(
            @Nullable String appDomain, @Nullable Certificate certificate) {}

    private WildcardCommands() {}

    private static Doc get(Session session) {
        return session.api().get(PATH, "reading the wildcard certificate");
    }

    @Command(name = "show", description = "Show the wildcard certificate and the DNS record that it needs")
    static final class Show extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc item = get(session);
            Response response = item.as(Response.class);
            Certificate certificate = response.certificate();
            if (session.globals().isJson()) {
                session.print("vt.wildcard_certificate/v1", "item", item);
            } else if (certificate == null) {
                session.err()
                        .println(
                                response.appDomain() == null
                                        ? "the cluster has no app domain; set one with: vt config set edge.app_domain=apps.example.com"
                                        : "no wildcard certificate: each hostname gets its own; order one with: vt certs wildcard manage");
            } else if (session.globals().isIds()) {
                session.out().println(certificate.id());
            } else {
                certificate.print(session);
            }
            return 0;
        }
    }

    abstract static class Change extends CertChanges.Change {
        @Override
        Doc read(Session session, String hostname) {
            Doc response = get(session);
            if (response.as(Response.class).certificate() == null) {
                throw new CliException(CliError.usage(
                        "not_found", "the certificate for " + hostname + " was deleted", "vt certs wildcard show"));
            }
            return response.get("certificate");
        }

        @Override
        String target(Session session) {
            return "";
        }
    }

    @Command(name = "manage", description = "Order the wildcard certificate by DNS-01, and renew it automatically")
    static final class Manage extends Change {
        @Override
        protected int run(Session session) {
            Doc response = session.change("POST", PATH + "/manage", null, "ordering the wildcard certificate");
            return finish(
                    session, response, "requested a managed certificate for", "serving a managed certificate for");
        }
    }

    @Command(name = "renew", description = "Renew the managed wildcard certificate now, or retry a failed order")
    static final class Renew extends Change {
        @Override
        protected int run(Session session) {
            Doc response = session.change("POST", PATH + "/renew", null, "renewing the wildcard certificate");
            return finish(session, response, "requested a new certificate for", "renewed the certificate of");
        }
    }

    @Command(name = "upload", description = "Upload your own wildcard certificate; it is not renewed automatically")
    @SuppressWarnings("NullAway.Init")
    static final class Upload extends Change {
        @Mixin
        private UploadFiles files;

        @Override
        protected int run(Session session) throws IOException {
            Doc response = session.change("PUT", PATH, files.body(session), "uploading the wildcard certificate");
            return finish(session, response, "uploaded the certificate of", "uploaded the certificate of");
        }
    }

    @Command(
            name = "delete",
            description = "Delete the wildcard certificate; its hostnames have no HTTPS until each gets its own")
    static final class Delete extends VtCommand {
        @Override
        protected int run(Session session) {
            Certificate certificate = get(session).as(Response.class).certificate();
            if (certificate != null) {
                Confirm.byTyping(session, certificate.hostname(), "delete the wildcard certificate");
            }
            Doc response = session.change("DELETE", PATH, null, "deleting the wildcard certificate");
            new Receipt("deleted the wildcard certificate", "", response, session.idempotencyKey(), List.of())
                    .print(session);
            return 0;
        }
    }
}
