package dev.vt.control.framework.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Immutable;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RequestReaderTest {
    enum Tier {
        FREE,
        PAID
    }

    record Mount(@Schema.Id("vol") String volumeId) {}

    record Site(
            @Name String name,
            @Range(min = 1, max = 9) int replicas,
            @OmitEmpty @Text(max = 4) String note,
            @Nullable Tier tier,
            @OmitEmpty @Size(max = 2) List<@OneOf({"a", "b"}) String> tags,
            @OmitEmpty List<Mount> mounts,
            @Immutable("create another site") @Nullable String region)
            implements RequestReader.Rules {
        @Override
        public void check(Checks checks) {
            checks.that(tier != Tier.FREE || replicas <= 1, "/replicas", "must be 1 in the free tier");
        }
    }

    private static final Site SITE = new Site("shop", 2, "old", null, List.of(), List.of(), null);

    private static ObjectNode json(String text) {
        return (ObjectNode) Json.parse(text.replace('\'', '"'));
    }

    private static Site read(String body) {
        return RequestReader.read(json(body), Site.class);
    }

    private static Site patch(String body) {
        return RequestReader.readPatch(json(body), Site.class).apply(SITE);
    }

    private static List<String> errors(ThrowingCallable request) {
        Problem problem = catchThrowableOfType(ProblemException.class, request).problem();
        return Json.toTree(problem.details())
                .path("errors")
                .valueStream()
                .map(error ->
                        error.path("code").asText() + " " + error.path("path").asText())
                .toList();
    }

    @Test
    void absentAndNullOptionalFieldsAreEmpty() {
        assertThat(read("{'name': 'shop', 'replicas': 1, 'note': null, 'tier': 'free'}"))
                .isEqualTo(new Site("shop", 1, "", Tier.FREE, List.of(), List.of(), null));
    }

    @Test
    void absentAndNullRequiredFieldsAreReportedTogether() {
        assertThat(errors(() -> read("{'replicas': null}"))).containsExactly("required /name", "required /replicas");
    }

    @Test
    void everyViolationIsReportedInTheOrderOfTheComponents() {
        assertThat(errors(() -> read("""
                {'region': 'eu', 'name': 'Shop', 'replicas': 10, 'note': 'longer', 'tier': 'gold', 'tags': ['x', 'y'],
                 'mounts': [{}, {'volume_id': 'x'}, null]}""")))
                .containsExactly(
                        "invalid /name",
                        "invalid /replicas",
                        "invalid /note",
                        "invalid /tier",
                        "invalid /tags",
                        "required /mounts/0/volume_id",
                        "invalid /mounts/1/volume_id",
                        "required /mounts/2",
                        "invalid /region");
    }

    @Test
    void rulesAddToTheOtherViolations() {
        assertThat(errors(() -> read("{'replicas': 2, 'tier': 'free'}")))
                .containsExactly("required /name", "invalid /replicas");
    }

    @Test
    void unknownFieldsAndWrongTypesAreRefused() {
        assertThat(errors(() -> read("{'nmae': null}"))).containsExactly("unknown_field /nmae");
        assertThat(errors(() -> read("{'name': 1}"))).containsExactly("invalid_type /name");
        assertThat(errors(() -> read("{'tier': 0}"))).containsExactly("invalid_type /tier");
        assertThat(errors(() -> patch("{'nmae': null}"))).containsExactly("unknown_field /nmae");
    }

    @Test
    void aPatchKeepsAbsentFieldsAndClearsNullOnes() {
        assertThat(patch("{}")).isEqualTo(SITE);
        assertThat(patch("{'replicas': 3, 'note': null}"))
                .isEqualTo(new Site("shop", 3, "", null, List.of(), List.of(), null));
        assertThat(errors(() -> patch("{'name': null}"))).containsExactly("invalid_type /name");
        assertThat(errors(() -> patch("{'tier': 'free'}"))).containsExactly("invalid /replicas");
    }
}
