package dev.vt.control.sites.promotion;

import static java.util.stream.Collectors.joining;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.sites.promotion.Guard.Name;
import dev.vt.control.sites.promotion.Promotion.Mode;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether a promotion may run. Pure. */
final class PromotionGuards {
    /**
     * @param label the name on the command line
     * @param phpVersion null if it is the host's default, and that is not known
     */
    record Environment(
            String label,
            @Nullable String releaseId,
            @Nullable String phpVersion) {}

    /**
     * @param backupAt when the target's newest full backup was taken
     * @param admin whether the user may confirm a loss of data
     */
    record Facts(
            Instant now,
            Environment source,
            Environment target,
            @Nullable SiteDriftCheck check,
            @Nullable Instant backupAt,
            Duration maxBackupAge,
            boolean admin) {
        boolean hasFreshBackup() {
            return backupAt != null && !now.isAfter(backupAt.plus(maxBackupAge));
        }
    }

    private final Promotion request;
    private final Facts facts;
    private final String source;
    private final String target;

    private PromotionGuards(Promotion request, Facts facts) {
        this.request = request;
        this.facts = facts;
        this.source = facts.source().label();
        this.target = facts.target().label();
    }

    /** Returns the guards of the request's mode. Those that need a drift check are absent if there is none. */
    static List<Guard> evaluate(Promotion request, Facts facts) {
        return new PromotionGuards(request, facts).all();
    }

    /** Returns the refusal if any guard blocks. It has every reason, and the fix for the first. */
    static Optional<Problem> refusal(List<Guard> guards) {
        List<Guard> blocked = guards.stream().filter(Guard::blocks).toList();
        String reasons = blocked.stream().map(Guard::message).collect(joining("; "));
        return blocked.stream()
                .findFirst()
                .map(first -> Problem.of(ErrorCode.PROMOTION_BLOCKED, "the promotion is blocked: " + reasons)
                        .withHint(Objects.requireNonNull(first.fix()))
                        .withDetails(Map.of(
                                "guards",
                                blocked.stream()
                                        .map(guard -> JsonColumns.text(guard.name()))
                                        .toList())));
    }

    private List<Guard> all() {
        List<Guard> guards = new ArrayList<>(List.of(driftCheck()));
        SiteDriftCheck check = facts.check();
        if (check != null) {
            guards.add(files(check.drift()));
            guards.addAll(
                    switch (request.effectiveMode()) {
                        case CODE -> List.of();
                        case SETTINGS -> List.of(options(check.drift()));
                        case REPLACE -> List.of(orders(check.drift()), confirmation(check.drift()));
                    });
        }
        phpVersion().ifPresent(guards::add);
        guards.add(backup());
        return List.copyOf(guards);
    }

    /** Only a warning, because the release is rehearsed on the target's version before it goes live. */
    private Optional<Guard> phpVersion() {
        String tested = Objects.requireNonNullElse(facts.source().phpVersion(), "default");
        String live = Objects.requireNonNullElse(facts.target().phpVersion(), "default");
        String message = source + " runs PHP " + tested + " and " + target + " runs PHP " + live
                + "; a promotion does not change the version, but this does: vt sites configure " + target
                + " --php-version " + tested;
        return tested.equals(live) ? Optional.empty() : Optional.of(Guard.warning(Name.PHP_VERSION, message));
    }

    private Guard driftCheck() {
        SiteDriftCheck check = facts.check();
        if (check == null) {
            return Guard.blocked(Name.DRIFT_CHECK, source + " has no drift check", driftCommand());
        }
        String age = "the drift check is " + age(check.checkedAt()) + " old";
        if (facts.now().isAfter(check.expiresAt())) {
            String limit = minutes(Duration.between(check.checkedAt(), check.expiresAt()));
            return Guard.blocked(Name.DRIFT_CHECK, age + ", and the limit is " + limit, driftCommand());
        }
        boolean sameTarget =
                check.drift().targetReleaseId().equals(facts.target().releaseId());
        if (!sameTarget
                || !check.drift().sourceReleaseId().equals(facts.source().releaseId())) {
            String message = "the release of " + (sameTarget ? source : target) + " has changed since the drift check";
            return Guard.blocked(Name.DRIFT_CHECK, message, driftCommand());
        }
        return Guard.passed(Name.DRIFT_CHECK, age);
    }

    private Guard backup() {
        Instant takenAt = facts.backupAt();
        String state = takenAt == null
                ? target + " has no full backup"
                : "the newest full backup of " + target + " is " + age(takenAt) + " old";
        if (takesBackup(request, facts)) {
            return Guard.passed(Name.BACKUP, "a full backup of " + target + " is taken first");
        }
        if (facts.hasFreshBackup()) {
            return Guard.passed(Name.BACKUP, state);
        }
        String limit = takenAt == null ? "" : ", and the limit is " + minutes(facts.maxBackupAge());
        return Guard.blocked(Name.BACKUP, state + limit, command(Stream.of("--backup")));
    }

    static boolean takesBackup(Promotion request, Facts facts) {
        return request.mode() == Mode.REPLACE || (request.backup() && !facts.hasFreshBackup());
    }

    private Guard files(Drift drift) {
        Set<String> known = new HashSet<>();
        drift.code().forEach(component -> known.add(component.name()));
        Stream<String> unknownKept = request.keep().stream().filter(name -> !known.contains(name)).toList().stream();
        selected(drift).forEach(option -> known.add(option.qualifiedName()));
        List<String> unknown = Stream.concat(
                        unknownKept, request.overwrite().stream().filter(name -> !known.contains(name)))
                .toList();
        if (!unknown.isEmpty()) {
            String message =
                    "keep or overwrite names what is not part of this promotion: " + String.join(", ", unknown);
            return Guard.blocked(Name.FILES, message, driftCommand());
        }
        List<Drift.Component> unresolved = drift.blocking()
                .filter(component -> !request.keep().contains(component.name())
                        && !request.overwrite().contains(component.name()))
                .toList();
        if (!unresolved.isEmpty()) {
            return Guard.blocked(
                    Name.FILES,
                    "files of " + target + " have changed since " + source + " was copied: "
                            + unresolved.stream().map(Drift.Component::describe).collect(joining(", "))
                            + ". Keep each component as it is in " + target + ", or overwrite it",
                    command(unresolved.stream().flatMap(component -> Stream.of("--keep", component.name()))));
        }
        String discarded = drift.blocking()
                .map(Drift.Component::name)
                .filter(request.overwrite()::contains)
                .collect(joining(", "));
        if (!discarded.isEmpty()) {
            return Guard.warning(Name.FILES, "the changes of " + target + " to " + discarded + " are discarded");
        }
        return Guard.passed(
                Name.FILES,
                request.keep().isEmpty()
                        ? "no change to the files of " + target + " is lost"
                        : target + " keeps its own " + String.join(", ", request.keep()));
    }

    private Guard options(Drift drift) {
        if (request.options().isEmpty()) {
            return Guard.blocked(
                    Name.OPTIONS, "no option is selected; the drift check lists those that can be", driftCommand());
        }
        List<Drift.Option> selected = selected(drift);
        List<String> names = selected.stream().map(Drift.Option::name).toList();
        String unknown =
                request.options().stream().filter(name -> !names.contains(name)).collect(joining(", "));
        if (!unknown.isEmpty()) {
            String message = "the drift check does not offer " + unknown + ": " + source
                    + " did not change it, or it is never promoted";
            return Guard.blocked(Name.OPTIONS, message, driftCommand());
        }
        List<String> theme = drift.options().stream()
                .map(Drift.Option::name)
                .filter(Set.of("template", "stylesheet")::contains)
                .toList();
        if (theme.stream().anyMatch(names::contains) && !names.containsAll(theme)) {
            return Guard.blocked(
                    Name.OPTIONS,
                    "template and stylesheet select the theme together",
                    command(theme.stream()
                            .filter(name -> !names.contains(name))
                            .flatMap(name -> Stream.of("--option", name))));
        }
        List<Drift.Option> conflicts = selected.stream()
                .filter(option -> option.conflict() && !request.overwrite().contains(option.qualifiedName()))
                .toList();
        if (!conflicts.isEmpty()) {
            return Guard.blocked(
                    Name.OPTIONS,
                    "both " + source + " and " + target + " changed "
                            + conflicts.stream().map(Drift.Option::name).collect(joining(", "))
                            + ". Deselect each option, or overwrite it",
                    command(conflicts.stream().flatMap(option -> Stream.of("--overwrite", option.qualifiedName()))));
        }
        String warnings = selected.stream()
                .filter(option -> option.warning() != null)
                .map(option -> option.name() + ": " + option.warning())
                .collect(joining("; "));
        return warnings.isEmpty()
                ? Guard.passed(Name.OPTIONS, "no unresolved conflict in " + String.join(", ", names))
                : Guard.warning(Name.OPTIONS, warnings);
    }

    private Guard orders(Drift drift) {
        if (drift.newOrders() == 0) {
            return Guard.passed(Name.ORDERS, target + " has no new orders");
        }
        String orders = drift.newOrders() == 1 ? "1 new order" : drift.newOrders() + " new orders";
        return Guard.blocked(
                Name.ORDERS,
                target + " has " + orders + ", which the mode replace would discard; promote code and settings instead",
                "vt sites promote " + source + " --mode code --backup --wait");
    }

    private Guard confirmation(Drift drift) {
        boolean loses = !drift.targetChanges().isEmpty();
        String effect = loses
                ? "these changes to " + target + " are discarded: " + drift.describeTargetChanges()
                : "the content of " + target + " is unchanged since " + source + " was copied";
        if (loses && !facts.admin()) {
            return Guard.blocked(
                    Name.CONFIRMATION,
                    "an admin must confirm that " + effect,
                    "ask an admin of the org to run this promotion");
        }
        if (!target.equals(request.confirm())) {
            return Guard.blocked(
                    Name.CONFIRMATION, effect + "; the replacement is not confirmed yet", "set confirm to " + target);
        }
        return loses ? Guard.warning(Name.CONFIRMATION, effect) : Guard.passed(Name.CONFIRMATION, effect);
    }

    private List<Drift.Option> selected(Drift drift) {
        return drift.options().stream()
                .filter(option -> request.options().contains(option.name()))
                .toList();
    }

    private String driftCommand() {
        return "vt sites drift " + source;
    }

    /** Returns the command line of the request, with further arguments. */
    private String command(Stream<String> further) {
        List<String> words = new ArrayList<>(List.of("vt", "sites", "promote", source));
        if (request.effectiveMode() != Mode.CODE) {
            words.addAll(List.of("--mode", JsonColumns.text(request.effectiveMode())));
        }
        request.options().forEach(name -> words.addAll(List.of("--option", name)));
        request.keep().forEach(name -> words.addAll(List.of("--keep", name)));
        request.overwrite().forEach(name -> words.addAll(List.of("--overwrite", name)));
        further.forEach(words::add);
        if (!facts.hasFreshBackup() && request.mode() != Mode.REPLACE && !words.contains("--backup")) {
            words.add("--backup");
        }
        words.add("--wait");
        return words.stream().map(PromotionGuards::quote).collect(joining(" "));
    }

    /** The site controls the names of its files and options, and the user pastes them into a shell. */
    private static String quote(String word) {
        return word.matches("[A-Za-z0-9_./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    private String age(Instant time) {
        return minutes(Duration.between(time, facts.now()));
    }

    private static String minutes(Duration duration) {
        long count = duration.toMinutes();
        return count < 1 ? "less than a minute" : count == 1 ? "1 minute" : count + " minutes";
    }
}
