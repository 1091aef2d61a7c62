package dev.vt.cli.certificate;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.rollout.WaitOptions;
import dev.vt.cli.rollout.Waiter;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that change a certificate: {@code vt certs renew}, {@code upload} and {@code manage}. */
final class CertChanges {
    private CertChanges() {}

    /** Sends one change, optionally waits until edges serve the result, and prints the receipt. */
    @SuppressWarnings("NullAway.Init")
    abstract static class Change extends VtCommand {
        /** Edges that have not acknowledged a certificate after this long are taken to be disconnected. */
        private static final Duration EDGE_GRACE = Duration.ofSeconds(10);

        @Mixin
        private WaitOptions waiting;

        private @Nullable Instant issuedSeenAt;

        /** Reads the certificate again. */
        abstract Doc read(Session session, String hostname);

        /** Returns the target that the receipt names. */
        abstract String target(Session session);

        /** @param done the headline once the certificate is served */
        int finish(Session session, Doc response, String accepted, String done) {
            Doc[] latest = {response.get("resource")};
            Certificate certificate = latest[0].as(Certificate.class);
            String hostname = certificate.hostname();
            Receipt receipt = new Receipt(
                    accepted + " " + hostname,
                    target(session),
                    response,
                    session.idempotencyKey(),
                    List.of(new Receipt.Next("describe", certificate.describeCommand())));
            if (!waiting.isRequested()) {
                receipt.withWarnings(certificate.advice()).print(session);
                return 0;
            }
            Waiter.Result result = Waiter.poll(session, waiting, () -> {
                latest[0] = read(session, hostname);
                return observe(session, latest[0]);
            });
            Map<String, Object> updated = new LinkedHashMap<>(response.members());
            updated.put("resource", latest[0].members());
            String sentence = result.outcome() == Outcome.FAILED
                    ? "no new certificate for"
                    : result.outcome() == Outcome.SUCCEEDED ? done : accepted;
            new Receipt(
                            sentence + " " + hostname,
                            receipt.target(),
                            new Doc(updated),
                            receipt.idempotencyKey(),
                            receipt.next())
                    .withOutcome(result.outcome(), result.reasons())
                    .print(session);
            return result.outcome().exitCode();
        }

        private Waiter.Observation observe(Session session, Doc response) {
            Certificate certificate = response.as(Certificate.class);
            String state = certificate.state();
            String served = certificate.edgesCurrent() + " of " + certificate.edges() + " edges serve the certificate";
            Map<String, String> lines = Map.of("certificate", state.equals("valid") ? served : "certificate " + state);
            Map<String, Object> data = Map.of("certificate", response);
            if (!state.equals("valid")) {
                boolean failed = !Set.of("", "no_edge").contains(certificate.reasonCode());
                return new Waiter.Observation(failed ? Outcome.FAILED : null, certificate.advice(), lines, data);
            }
            Instant now = session.shell().clock().instant();
            Instant since = Objects.requireNonNullElse(issuedSeenAt, now);
            issuedSeenAt = since;
            long current = certificate.edgesCurrent();
            boolean everywhere = current > 0 && current == certificate.edges();
            boolean done = everywhere || (current > 0 && now.isAfter(since.plus(EDGE_GRACE)));
            return new Waiter.Observation(
                    done ? Outcome.SUCCEEDED : null, everywhere ? List.of() : List.of(served), lines, data);
        }
    }

    /** A change of the certificate of one hostname. */
    @SuppressWarnings("NullAway.Init")
    abstract static class OfHost extends Change {
        @Parameters(paramLabel = "HOST", description = "Hostname of an HTTP route")
        String host;

        @Override
        Doc read(Session session, String hostname) {
            return session.api().get(CertCommands.path(session, hostname), "reading the certificate of " + hostname);
        }

        @Override
        String target(Session session) {
            return session.target().label();
        }
    }

    @Command(name = "renew", description = "Renew a managed certificate now, or retry a failed one")
    static final class Renew extends OfHost {
        @Override
        protected int run(Session session) {
            Doc response = session.change(
                    "POST", CertCommands.path(session, host) + "/renew", null, "renewing the certificate of " + host);
            return finish(session, response, "requested a new certificate for", "renewed the certificate of");
        }
    }

    @Command(
            name = "manage",
            description = "Replace an uploaded certificate with one that is issued and renewed automatically")
    static final class Manage extends OfHost {
        @Override
        protected int run(Session session) {
            Doc response = session.change(
                    "POST", CertCommands.path(session, host) + "/manage", null, "changing the certificate of " + host);
            return finish(
                    session, response, "requested a managed certificate for", "switched to a managed certificate for");
        }
    }

    @Command(name = "upload", description = "Upload your own certificate; it is not renewed automatically")
    @SuppressWarnings("NullAway.Init")
    static final class Upload extends OfHost {
        @Mixin
        private UploadFiles files;

        @Override
        protected int run(Session session) throws IOException {
            String path = CertCommands.path(session, host);
            Doc response = session.change("PUT", path, files.body(session), "uploading the certificate of " + host);
            return finish(session, response, "uploaded the certificate of", "uploaded the certificate of");
        }
    }
}
