package dev.vt.control.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.control.storage.volume.VolumePlanner.Present;
import dev.vt.control.storage.volume.VolumePlanner.Scope;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VolumePlannerTest {
    private static final String DB = """
            schema_version = "v1"
            [processes.db.resources]
            memory = "256Mi"
            [[processes.db.mounts]]
            volume = "data"
            path = "/var/lib/shop"
            [[volumes]]
            name = "data"
            size = "20Gi"
            """;
    private static final String WITHOUT = """
            schema_version = "v1"
            [processes.db.resources]
            memory = "256Mi"
            """;
    private static final Scope WHOLE = new Scope(Set.of("db"), true, false);

    private static EffectiveManifest manifest(String text) {
        return switch (Manifests.read(text.getBytes(StandardCharsets.UTF_8))) {
            case ManifestResult.Valid(Manifest manifest, var warnings) -> manifest.effective("prod");
            case ManifestResult.Invalid(var errors, var warnings) -> throw new AssertionError(errors.toString());
        };
    }

    private static Present attached(long gib) {
        return new Present(
                List.of(VolumeSamples.volume("data", gib * VolumeSamples.GIB)),
                List.of(VolumeSamples.attachment("data", "db", "/var/lib/shop", VolumeDefinition.MANIFEST)));
    }

    private static List<String> lines(VolumePlanner.Result result) {
        return result.changes().stream()
                .map(change -> (change.op() + " " + change.kind() + " " + change.name() + ": " + change.summary()
                                + (change.destructive() ? "!" : ""))
                        .trim())
                .toList();
    }

    @Test
    void theFirstDeployMakesTheVolumeAndAttachesIt() {
        VolumePlanner.Result result = VolumePlanner.plan(manifest(DB), Present.nothing(), WHOLE);
        assertThat(lines(result))
                .containsExactly("create volume data: 20Gi", "create attachment data -> db:/var/lib/shop:");
        assertThat(result.actions())
                .containsExactly(
                        new VolumeAction.Create("data", 20 * VolumeSamples.GIB, true, "db"),
                        new VolumeAction.Attach("data", null, "db", "/var/lib/shop", false));
    }

    @Test
    void theSameAgainChangesNothing() {
        VolumePlanner.Result result = VolumePlanner.plan(manifest(DB), attached(20), WHOLE);
        assertThat(result.actions()).isEmpty();
        assertThat(lines(result)).containsExactly("same volume data:", "same attachment data -> db:/var/lib/shop:");
    }

    @Test
    void aLargerSizeGrowsAndASmallerOneIsRefused() {
        assertThat(lines(VolumePlanner.plan(manifest(DB), attached(10), WHOLE)))
                .contains("update volume data: 10Gi -> 20Gi");
        assertThatThrownBy(() -> VolumePlanner.plan(manifest(DB), attached(30), WHOLE))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        e -> assertThat(e.problem().code()).isEqualTo(ErrorCode.INVALID_ARGUMENT));
    }

    @Test
    void aRollbackPastAResizeLeavesTheVolumeAsLargeAsItIs() {
        assertThat(VolumePlanner.plan(manifest(DB), attached(30), new Scope(Set.of("db"), true, true))
                        .actions())
                .isEmpty();
    }

    @Test
    void aVolumeRemovedFromTheManifestIsDetachedAndRetained() {
        VolumePlanner.Result result = VolumePlanner.plan(manifest(WITHOUT), attached(20), WHOLE);
        assertThat(lines(result)).containsExactly("delete attachment data -> db:/var/lib/shop: !");
        assertThat(result.actions()).singleElement().isInstanceOf(VolumeAction.Detach.class);
    }

    @Test
    void attachmentsMadeByHandAreLeftAlone() {
        Present present = new Present(
                List.of(VolumeSamples.volume("data", 20 * VolumeSamples.GIB)),
                List.of(VolumeSamples.attachment("data", "db", "/srv", VolumeDefinition.API)));
        assertThat(VolumePlanner.plan(manifest(WITHOUT), present, WHOLE).actions())
                .isEmpty();
    }

    @Test
    void anotherPathDetachesAndAttachesTheSameVolume() {
        VolumePlanner.Result result =
                VolumePlanner.plan(manifest(DB.replace("/var/lib/shop", "/srv")), attached(20), WHOLE);
        assertThat(lines(result))
                .containsExactly(
                        "same volume data:",
                        "create attachment data -> db:/srv:",
                        "delete attachment data -> db:/var/lib/shop: !");
    }

    /** The attached volume counts, whatever name it was created under, so a deploy does not undo a replacement. */
    @Test
    void aReplacedVolumeIsTheManifestsVolume() {
        Volume restored = VolumeSamples.volume("restored", 20 * VolumeSamples.GIB);
        Attachment attachment = new Attachment(
                VolumeSamples.attachment("restored", "db", "/var/lib/shop", VolumeDefinition.MANIFEST)
                        .row(),
                new AttachmentDefinition(
                        restored.id(), "db", "/var/lib/shop", false, VolumeDefinition.MANIFEST, "data"),
                false);
        Present present = new Present(
                List.of(VolumeSamples.volume("data", 20 * VolumeSamples.GIB), restored), List.of(attachment));
        assertThat(VolumePlanner.plan(manifest(DB), present, WHOLE).actions()).isEmpty();
    }

    @Test
    void aDeployOfOtherProcessesLeavesVolumesAlone() {
        assertThat(lines(VolumePlanner.plan(manifest(DB), Present.nothing(), new Scope(Set.of(), false, false))))
                .isEmpty();
    }
}
