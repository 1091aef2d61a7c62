package dev.vt.cli.preview;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.image.ImageBuild;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.release.ReleaseSource;
import dev.vt.cli.rollout.EnvWait;
import dev.vt.cli.rollout.WaitOptions;
import dev.vt.cli.rollout.Waiter;
import dev.vt.kernel.PreviewRepository;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that create, update and delete a preview. */
final class PreviewCommands {
    private PreviewCommands() {}

    @Command(name = "up", description = "Create or update a preview, and renew its lifetime")
    @SuppressWarnings("NullAway.Init")
    static final class Up extends VtCommand {
        private record Org(String name) {}

        @Parameters(paramLabel = "NAME", description = "Name of the preview and its environment, such as pr-42")
        private String name;

        @Option(names = "--manifest", paramLabel = "FILE", description = "Manifest file (default: vt.toml)")
        private @Nullable String manifest;

        @Option(
                names = "--image",
                paramLabel = "REF",
                description = "Image tag or digest; overrides image.ref in the manifest")
        private @Nullable String image;

        @Option(
                names = "--sequence",
                paramLabel = "N",
                description = "Number of the CI run; a lower one never replaces a higher one")
        private @Nullable Long sequence;

        @Option(names = "--commit", paramLabel = "SHA", description = "Commit to show with the preview")
        private @Nullable String commit;

        @Mixin
        private ImageBuild build = new ImageBuild();

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) throws IOException {
            Map<String, Object> request = request(session);
            Doc response = session.change(
                    "POST",
                    PreviewCli.PREVIEW.collection().apply(session.target()),
                    request,
                    "updating preview " + name);
            Preview preview = Preview.of(response);
            boolean outdated = sequence != null && sequence < preview.sequence();
            Receipt receipt = new Receipt(
                            outdated
                                    ? "preview " + name + " already has the later run " + preview.sequence()
                                    : "started deploying preview " + name,
                            session.target().label(),
                            response,
                            session.idempotencyKey(),
                            List.of(
                                    new Receipt.Next("describe", "vt preview describe " + name),
                                    new Receipt.Next("logs", "vt logs --env " + name)))
                    .withUrls(List.of(new Receipt.Url(preview.url(), "")));
            if (outdated || !wait.isRequested()) {
                receipt.print(session);
                return 0;
            }
            Waiter.Result result = preview.await(session, wait, preview::outcomeOfUpdate);
            return EnvWait.print(
                    session,
                    switch (result.outcome()) {
                        case SUCCEEDED -> receipt.withSentence("deployed preview " + name);
                        case FAILED, ROLLED_BACK, SUPERSEDED ->
                            receipt.withSentence("this update of preview " + name + " was not deployed");
                        case TIMEOUT, INTERRUPTED -> receipt;
                    },
                    result);
        }

        /** Checks what it can before the build, which takes minutes. */
        private Map<String, Object> request(Session session) throws IOException {
            if (!name.matches("[a-z][a-z0-9-]{0,31}")) {
                throw usage(
                        "the name must start with a letter and have at most 32 lower-case letters, digits or dashes, such as pr-42");
            }
            ReleaseSource source = ReleaseSource.ofManifest(manifest, image);
            source.buildWith(build);
            source.check(session);
            Doc _ = PolicyCommands.read(session);
            String repository = PreviewRepository.path(
                    session.target().org().as(Org.class).name(),
                    session.target().appId());
            Map<String, Object> body = new LinkedHashMap<>(source.content(session, repository));
            body.put("name", name);
            Optional.ofNullable(sequence).ifPresent(number -> body.put("sequence", number));
            Optional.ofNullable(commit).ifPresent(sha -> body.put("commit", sha));
            return body;
        }
    }

    @Command(name = "down", description = "Delete a preview before it expires; succeeds if it does not exist")
    @SuppressWarnings("NullAway.Init")
    static final class Down extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Preview name or ID")
        private String name;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Optional<Preview> found = session
                    .api()
                    .list(PreviewCli.PREVIEW.collection().apply(session.target()), "finding preview " + name)
                    .stream()
                    .map(item -> item.as(Preview.class))
                    .filter(preview ->
                            preview.name().equals(name) || preview.id().equals(name))
                    .findFirst();
            Doc response = found.map(preview ->
                            session.change("DELETE", preview.path(session), null, "deleting preview " + name))
                    .orElse(new Doc(Map.of("receipt", Map.of("status", "unchanged"))));
            Receipt receipt = new Receipt(
                    (found.isEmpty() ? "there is no preview " : "started deleting preview ") + name,
                    session.target().label(),
                    response,
                    session.idempotencyKey(),
                    List.of());
            if (found.isEmpty() || !wait.isRequested()) {
                receipt.print(session);
                return 0;
            }
            Waiter.Result result = found.get()
                    .await(
                            session,
                            wait,
                            now -> Optional.of(Outcome.SUCCEEDED)
                                    .filter(_ -> now.status().equals("deleted")));
            return EnvWait.print(
                    session,
                    result.outcome() == Outcome.SUCCEEDED ? receipt.withSentence("deleted preview " + name) : receipt,
                    result);
        }
    }
}
