package dev.vt.control.apps.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.GoldenEvents;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.images.registry.BlobRef;
import dev.vt.images.registry.RegistryCatalog;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class RepositoryDeciderTest {
    private static final RepositoryState ABSENT = new RepositoryState.Absent();
    private static final PushedManifest A = manifest("a");
    private static final PushedManifest B = manifest("b");

    private static PushedManifest manifest(String name) {
        return new PushedManifest(
                digest(name),
                MediaTypes.OCI_MANIFEST,
                name.length(),
                List.of(new BlobRef(digest(name + " config"), 2), new BlobRef(digest("base"), 10_000_000_000L)),
                null);
    }

    private static OciDigest digest(String text) {
        return OciDigest.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static List<RepositoryEvent> accepted(RepositoryState state, RepositoryCommand command) {
        Decision<RepositoryEvent> decision = RepositoryDecider.decide(state, command);
        assertThat(decision).isInstanceOf(Decision.Accepted.class);
        return ((Decision.Accepted<RepositoryEvent>) decision).events();
    }

    private static ErrorCode refused(RepositoryState state, RepositoryCommand command) {
        Decision<RepositoryEvent> decision = RepositoryDecider.decide(state, command);
        assertThat(decision).isInstanceOf(Decision.Refused.class);
        return ((Decision.Refused<RepositoryEvent>) decision).problem().code();
    }

    /** An in-memory model of the projection, for the property tests. */
    private static RepositoryState after(RepositoryState state, List<RepositoryEvent> events) {
        Map<OciDigest, PushedManifest> manifests = new HashMap<>();
        Map<String, OciDigest> tags = new HashMap<>();
        if (state instanceof RepositoryState.Present present) {
            manifests.putAll(present.manifests());
            tags.putAll(present.tags());
        }
        for (RepositoryEvent event : events) {
            switch (event) {
                case RepositoryEvent.Created _, RepositoryEvent.ManifestFreed _ -> {}
                case RepositoryEvent.ManifestPushed pushed -> {
                    PushedManifest manifest = Stream.of(A, B, manifest("c"))
                            .filter(each -> RepositoryEvent.ManifestPushed.of(each, pushed.tag())
                                    .equals(pushed))
                            .findFirst()
                            .orElseThrow();
                    manifests.put(manifest.digest(), manifest);
                    if (pushed.tag() != null) {
                        tags.put(pushed.tag(), manifest.digest());
                    }
                }
                case RepositoryEvent.TagDeleted(var tag) -> tags.remove(tag);
                case RepositoryEvent.ManifestDeleted(var digest) -> {
                    manifests.remove(OciDigest.parse(digest));
                    tags.values().removeIf(OciDigest.parse(digest)::equals);
                }
            }
        }
        return new RepositoryState.Present(manifests, tags);
    }

    @Test
    void everyTransitionIsDecided() {
        RepositoryCommand push = new RepositoryCommand.Push("acme/web", A, "v1");
        RepositoryState tagged = new RepositoryState.Present(Map.of(A.digest(), A), Map.of("v1", A.digest()));

        assertThat(accepted(ABSENT, push))
                .containsExactly(new RepositoryEvent.Created("acme/web"), RepositoryEvent.ManifestPushed.of(A, "v1"));
        assertThat(refused(ABSENT, new RepositoryCommand.DeleteTag("v1"))).isEqualTo(ErrorCode.NOT_FOUND);
        assertThat(refused(ABSENT, new RepositoryCommand.DeleteManifest(A.digest())))
                .isEqualTo(ErrorCode.NOT_FOUND);
        assertThat(accepted(tagged, push)).isEmpty();
        assertThat(accepted(tagged, new RepositoryCommand.Push("acme/web", A, null)))
                .isEmpty();
        assertThat(accepted(tagged, new RepositoryCommand.Push("acme/web", A, "v2")))
                .containsExactly(RepositoryEvent.ManifestPushed.of(A, "v2"));
        assertThat(accepted(tagged, new RepositoryCommand.Push("acme/web", B, "v1")))
                .containsExactly(RepositoryEvent.ManifestPushed.of(B, "v1"));
        assertThat(accepted(tagged, new RepositoryCommand.DeleteTag("v1")))
                .containsExactly(new RepositoryEvent.TagDeleted("v1"));
        assertThat(refused(tagged, new RepositoryCommand.DeleteTag("v2"))).isEqualTo(ErrorCode.NOT_FOUND);
        assertThat(accepted(tagged, new RepositoryCommand.DeleteManifest(A.digest())))
                .containsExactly(new RepositoryEvent.ManifestDeleted(A.digest().toString()));
        assertThat(refused(tagged, new RepositoryCommand.DeleteManifest(B.digest())))
                .isEqualTo(ErrorCode.NOT_FOUND);
    }

    @Provide
    Arbitrary<List<RepositoryCommand>> history() {
        Arbitrary<PushedManifest> manifests = Arbitraries.of("a", "b", "c").map(RepositoryDeciderTest::manifest);
        Arbitrary<String> tags = Arbitraries.of("v1", "v2");
        Arbitrary<RepositoryCommand> commands = Arbitraries.oneOf(
                Combinators.combine(manifests, tags.injectNull(0.3))
                        .as((manifest, tag) -> new RepositoryCommand.Push("acme/web", manifest, tag)),
                tags.map(RepositoryCommand.DeleteTag::new),
                manifests.map(manifest -> new RepositoryCommand.DeleteManifest(manifest.digest())));
        return commands.list().ofMaxSize(20);
    }

    /** For any sequence of commands, tags point to existing manifests and an accepted push takes effect. */
    @Property
    void tagsPointAtManifestsAndPushingTwiceIsPushingOnce(@ForAll("history") List<RepositoryCommand> history) {
        RepositoryState state = ABSENT;
        for (RepositoryCommand command : history) {
            if (RepositoryDecider.decide(state, command) instanceof Decision.Accepted<RepositoryEvent>(var events)) {
                state = after(state, events);
                if (command instanceof RepositoryCommand.Push) {
                    assertThat(accepted(state, command)).isEmpty();
                }
            }
            if (state instanceof RepositoryState.Present present) {
                assertThat(present.manifests().keySet())
                        .containsAll(present.tags().values());
            }
        }
    }

    /**
     * Pushes need no precondition on the repository's version, so the state that one was decided on may be stale when
     * it is applied.
     */
    @Property
    void aPushAppliesAfterAnyConcurrentChange(@ForAll("history") List<RepositoryCommand> meanwhile) {
        List<RepositoryEvent> push = accepted(ABSENT, new RepositoryCommand.Push("acme/web", A, "v1"));
        List<RepositoryEvent> others = new ArrayList<>();
        RepositoryState state = after(ABSENT, List.of(push.getFirst()));
        for (RepositoryCommand command : meanwhile) {
            if (RepositoryDecider.decide(after(state, others), command)
                    instanceof Decision.Accepted<RepositoryEvent>(var events)) {
                others.addAll(events);
            }
        }
        RepositoryState applied = after(after(state, others), List.of(push.getLast()));
        assertThat(applied).isInstanceOfSatisfying(RepositoryState.Present.class, present -> {
            assertThat(present.manifests()).containsEntry(A.digest(), A);
            assertThat(present.tags()).containsEntry("v1", A.digest());
        });
    }

    @Test
    void eventsKeepTheirForm() {
        GoldenEvents goldens = new GoldenEvents(RegistryFeature.class, "repository");
        Stream.<RepositoryEvent>of(
                        new RepositoryEvent.Created("acme/web"),
                        RepositoryEvent.ManifestPushed.of(A, "v1"),
                        new RepositoryEvent.TagDeleted("v1"),
                        new RepositoryEvent.ManifestDeleted(A.digest().toString()))
                .forEach(event -> {
                    String type = RepositoryEvent.CODEC.type(event);
                    goldens.check(type, "", read(RepositoryEvent.CODEC.payload(event)));
                    assertThat(RepositoryEvent.CODEC.parse(type, goldens.read(type + "@1")))
                            .isEqualTo(event);
                });
        goldens.check(
                "repository.manifest_pushed",
                "by-digest",
                read(RepositoryEvent.CODEC.payload(RepositoryEvent.ManifestPushed.of(B, null))));
        PushedManifest signature = new PushedManifest(digest("s"), MediaTypes.OCI_MANIFEST, 1, List.of(), A.digest());
        goldens.check(
                "repository.manifest_pushed",
                "signature",
                read(RepositoryEvent.CODEC.payload(RepositoryEvent.ManifestPushed.of(signature, null))));
        assertThat(RepositoryEvent.CODEC.parse(
                        "repository.manifest_pushed", goldens.read("repository.manifest_pushed" + "@1-signature")))
                .isEqualTo(RepositoryEvent.ManifestPushed.of(signature, null));
        goldens.checkComplete();
    }

    /** Returns the payload as it is read back from the log, where a small long becomes an int. */
    private static ObjectNode read(ObjectNode payload) {
        return (ObjectNode) Json.parse(Json.bytes(payload));
    }

    @Test
    void theLargestManifestFitsIntoAnEvent() {
        List<BlobRef> blobs = IntStream.range(0, RegistryCatalog.MAX_BLOBS)
                .mapToObj(i -> new BlobRef(digest("layer " + i), 10L << 30))
                .toList();
        PushedManifest largest = new PushedManifest(digest("x"), "m".repeat(255), 4 << 20, blobs, digest("y"));
        byte[] payload =
                Json.bytes(RepositoryEvent.CODEC.payload(RepositoryEvent.ManifestPushed.of(largest, "t".repeat(128))));
        assertThat(payload).hasSizeLessThan(64 << 10);
    }
}
