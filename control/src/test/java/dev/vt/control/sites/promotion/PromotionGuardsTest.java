package dev.vt.control.sites.promotion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.sites.promotion.Guard.Name;
import dev.vt.control.sites.promotion.Guard.Status;
import dev.vt.control.sites.promotion.PromotionGuards.Environment;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PromotionGuardsTest {
    private static final Instant CHECKED = Instant.parse("2030-01-02T03:00:00Z");
    private static final String REPLACE = "{'mode': 'replace', 'confirm': 'shop'}";

    private final List<Drift.Component> code = new ArrayList<>();
    private final List<Drift.Option> options = new ArrayList<>();
    private final List<Drift.Change> targetChanges = new ArrayList<>();
    private Instant now = CHECKED;
    private @Nullable Instant backupAt = CHECKED;
    private String targetRelease = "production";
    private String sourcePhp = "8.2";
    private boolean checked = true;
    private boolean admin;
    private long newOrders;

    private List<Guard> guards(String request) {
        Drift drift = new Drift(
                CHECKED,
                "staging",
                "production",
                code,
                List.of(),
                List.of(),
                options,
                0,
                List.of(),
                targetChanges,
                newOrders);
        SiteDriftCheck check = new SiteDriftCheck(
                "job_1",
                "shop/staging",
                "shop",
                CHECKED,
                CHECKED.plus(Duration.ofMinutes(15)),
                SiteDriftCheck.Verdict.of(drift),
                drift);
        return PromotionGuards.evaluate(
                RecordJson.read(Json.parse(request.replace('\'', '"')), Promotion.class),
                new PromotionGuards.Facts(
                        now,
                        new Environment("shop/staging", "staging", sourcePhp),
                        new Environment("shop", targetRelease, "8.2"),
                        checked ? check : null,
                        backupAt,
                        Duration.ofMinutes(60),
                        admin));
    }

    private List<Name> blocked(String request) {
        return guards(request).stream().filter(Guard::blocks).map(Guard::name).toList();
    }

    private Guard guard(String request, Name name) {
        return guards(request).stream()
                .filter(guard -> guard.name() == name)
                .findFirst()
                .orElseThrow();
    }

    private void component(String name, Drift.Side changedIn) {
        code.add(new Drift.Component(name, changedIn, Drift.Effect.UPDATE, 3, List.of("a.php"), "digest"));
    }

    private void option(String name, boolean conflict, @Nullable String warning) {
        options.add(new Drift.Option(name, conflict, Drift.Effect.UPDATE, warning, "digest"));
    }

    @Test
    void differentPhpVersionsAreAWarning() {
        assertThat(guards("{}")).extracting(Guard::name).doesNotContain(Name.PHP_VERSION);
        sourcePhp = "8.4";
        assertThat(guard("{}", Name.PHP_VERSION).status()).isEqualTo(Guard.Status.WARNING);
        assertThat(guard("{}", Name.PHP_VERSION).message()).contains("vt sites configure shop --php-version 8.4");
        assertThat(blocked("{}")).isEmpty();
    }

    @Test
    void salesAndOptionConflictsNeverBlockCode() {
        component("core", Drift.Side.SOURCE);
        option("blogname", true, null);
        targetChanges.add(new Drift.Change("orders", 9, 0, 0, "9 orders added"));
        newOrders = 9;
        assertThat(PromotionGuards.refusal(guards("{}"))).isEmpty();
    }

    @Test
    void theDriftCheckMustExistAndBeCurrent() {
        now = CHECKED.plus(Duration.ofMinutes(15));
        assertThat(blocked("{}")).isEmpty();
        now = now.plusSeconds(1);
        assertThat(blocked("{}")).containsExactly(Name.DRIFT_CHECK);
        now = CHECKED;
        targetRelease = "newer";
        assertThat(guard("{}", Name.DRIFT_CHECK).message())
                .isEqualTo("the release of shop has changed since the drift check");
        checked = false;
        assertThat(guard("{}", Name.DRIFT_CHECK).fix()).isEqualTo("vt sites drift shop/staging");
    }

    @Test
    void aBackupMustBeFreshOrRequested() {
        backupAt = CHECKED.minus(Duration.ofMinutes(60));
        assertThat(blocked("{}")).isEmpty();
        backupAt = CHECKED.minus(Duration.ofMinutes(61));
        assertThat(guard("{}", Name.BACKUP).fix()).isEqualTo("vt sites promote shop/staging --backup --wait");
        backupAt = null;
        assertThat(blocked("{}")).containsExactly(Name.BACKUP);
        assertThat(blocked("{'backup': true}")).isEmpty();
        assertThat(blocked(REPLACE)).isEmpty();
    }

    @Test
    void eachComponentThatTheTargetChangedMustBeKeptOrOverwritten() {
        component("core", Drift.Side.BOTH);
        component("file/it's $(id)", Drift.Side.TARGET);
        Problem problem =
                PromotionGuards.refusal(guards("{'overwrite': ['core']}")).orElseThrow();
        assertThat(problem.code()).isEqualTo(ErrorCode.PROMOTION_BLOCKED);
        assertThat(problem.detail())
                .contains("file/it's $(id) (a.php and 2 more)")
                .doesNotContain("core");
        assertThat(problem.hint())
                .isEqualTo("vt sites promote shop/staging --overwrite core --keep 'file/it'\\''s $(id)' --wait");
        assertThat(blocked(REPLACE)).containsExactly(Name.FILES);

        code.removeLast();
        assertThat(guard("{'keep': ['core']}", Name.FILES).status()).isEqualTo(Status.PASSED);
        assertThat(guard("{'overwrite': ['core']}", Name.FILES).status()).isEqualTo(Status.WARNING);
        assertThat(guard("{'keep': ['core', 'plugin/typo']}", Name.FILES).message())
                .endsWith(": plugin/typo");
    }

    @Test
    void onlyOfferedOptionsWithoutAnUnresolvedConflictMove() {
        option("blogname", true, null);
        option("page_on_front", false, "looks like a post id");
        option("template", false, null);
        option("stylesheet", false, null);
        for (String selection : List.of("[]", "['siteurl']", "['blogname']", "['stylesheet']")) {
            assertThat(blocked("{'mode': 'settings', 'options': " + selection + "}"))
                    .as(selection)
                    .containsExactly(Name.OPTIONS);
        }
        assertThat(blocked("{'mode': 'settings', 'options': ['blogname'], 'overwrite': ['option/blogname']}"))
                .isEmpty();
        assertThat(blocked("{'mode': 'settings', 'options': ['template', 'stylesheet']}"))
                .isEmpty();
        assertThat(guard("{'mode': 'settings', 'options': ['page_on_front']}", Name.OPTIONS)
                        .status())
                .isEqualTo(Status.WARNING);
    }

    @Test
    void replaceNeedsAConfirmationAndForALossAnAdmin() {
        assertThat(blocked("{'mode': 'replace', 'confirm': 'shop/staging'}")).containsExactly(Name.CONFIRMATION);
        assertThat(blocked(REPLACE)).isEmpty();
        targetChanges.add(new Drift.Change("pages", 2, 0, 0, "2 pages added"));
        assertThat(guard(REPLACE, Name.CONFIRMATION).message())
                .startsWith("an admin must confirm")
                .endsWith("2 pages added");
        admin = true;
        assertThat(blocked(REPLACE)).isEmpty();
        newOrders = 1;
        assertThat(blocked(REPLACE)).containsExactly(Name.ORDERS);
    }
}
