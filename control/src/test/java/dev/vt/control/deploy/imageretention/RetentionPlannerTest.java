package dev.vt.control.deploy.imageretention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.apps.registry.StoredRepository;
import dev.vt.control.apps.registry.StoredRepository.Manifest;
import dev.vt.control.apps.registry.StoredRepository.State;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RetentionPlannerTest {
    private static final Instant LIMIT = Instant.parse("2026-01-10T00:00:00Z");
    private static final Instant OLD = LIMIT.minusSeconds(1);
    private static final Manifest NEWEST = image("newest", "v9");

    private final Set<String> needed = new HashSet<>();
    private final Set<ImageUses.Image> released = new HashSet<>();

    @Test
    void releasedImageIsFreedUnlessNeeded() {
        release("a", "b", "newest");
        needed.add("b");
        assertThat(freed(image("a", "v1"), image("b", "v2"), NEWEST)).containsExactly("a");
    }

    @Test
    void tagThatWasNeverReleasedStays() {
        released.add(new ImageUses.Image("org_other", "acme/web", "a"));
        released.add(new ImageUses.Image("org_1", "acme/other", "a"));
        assertThat(freed(image("a", "base"), image("untagged"), NEWEST)).containsExactly("untagged");
    }

    @Test
    void latestAndRecentPushesStay() {
        release("a", "b");
        Manifest recent = new Manifest("b", State.STORED, List.of(), List.of(), null, LIMIT.plusSeconds(1));
        assertThat(freed(image("a", "latest"), recent, NEWEST)).isEmpty();
    }

    @Test
    void indexKeepsItsManifestsAndIsFreedBeforeThem() {
        release("old");
        assertThat(freed(image("shared"), image("arm"), index("old", "shared", "arm"), index("new", "shared")))
                .containsExactly("old", "arm");
    }

    @Test
    void signaturesShareTheFateOfTheirImage() {
        String hex = "a".repeat(64);
        String digest = "sha256:" + hex;
        Manifest[] manifests = {
            image(digest, "v1"),
            NEWEST,
            new Manifest("sbom", State.STORED, List.of(), List.of(), digest, OLD),
            image("signature", "sha256-" + hex + ".sig")
        };
        assertThat(freed(manifests)).isEmpty();
        release(digest, "newest");
        assertThat(freed(manifests)).containsExactly(digest, "sbom", "signature");
    }

    @Test
    void deletedImageIsFreedOnlyIfReleaseHeldIt() {
        release("a");
        assertThat(freed(inState("a", State.DELETED), inState("b", State.DELETED)))
                .containsExactly("a");
    }

    @Test
    void freedImageIsRestoredIfNeeded() {
        needed.add("a");
        RetentionPlanner.Plan plan = plan(inState("a", State.FREED), inState("b", State.FREED));
        assertThat(plan.restore()).extracting(Manifest::digest).containsExactly("a");
        assertThat(plan.free()).isEmpty();
    }

    @Test
    void imageOfAPreviewIsFreedDespiteItsTagOnceItsJobHadTimeToDeployIt() {
        release("running", "ended");
        needed.add("running");
        StoredRepository repository = new StoredRepository(
                "repo_1",
                1,
                "org_1",
                "acme/web",
                List.of(image("running", "a"), image("ended", "latest"), image("pushed", "b")));
        assertThat(List.of(30, 120, 4000))
                .map(
                        seconds -> RetentionPlanner.planPreviews(
                                        repository, new ImageUses(needed, released), OLD.plusSeconds(seconds))
                                .free()
                                .stream()
                                .map(Manifest::digest)
                                .toList())
                .containsExactly(List.of(), List.of("ended"), List.of("ended", "pushed"));
    }

    private void release(String... digests) {
        for (String digest : digests) {
            released.add(new ImageUses.Image("org_1", "acme/web", digest));
        }
    }

    private List<String> freed(Manifest... manifests) {
        return plan(manifests).free().stream().map(Manifest::digest).toList();
    }

    private RetentionPlanner.Plan plan(Manifest... manifests) {
        return RetentionPlanner.plan(
                new StoredRepository("repo_1", 1, "org_1", "acme/web", List.of(manifests)),
                new ImageUses(needed, released),
                LIMIT);
    }

    private static Manifest image(String digest, String... tags) {
        return new Manifest(digest, State.STORED, List.of(tags), List.of(), null, OLD);
    }

    private static Manifest index(String digest, String... children) {
        return new Manifest(digest, State.STORED, List.of(digest), List.of(children), null, OLD);
    }

    private static Manifest inState(String digest, State state) {
        return new Manifest(digest, state, List.of(), List.of(), null, OLD);
    }
}
