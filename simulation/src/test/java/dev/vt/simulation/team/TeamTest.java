package dev.vt.simulation.team;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.simulation.team.action.Action;
import dev.vt.simulation.team.api.Reply;
import dev.vt.simulation.team.api.Violation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code ./dev test team [SEED [OPERATIONS]]}: runs episodes with consecutive seeds until they have sent that many operations. */
@Tag("team")
class TeamTest {
    /** Without a seed, the episode is short enough for CI. */
    private static final int ROUNDS = System.getProperty("vt.team.seed") == null ? 1 : 3;

    @Test
    void everyRuleHoldsWhateverTheTeamDoes() {
        int sent = 0;
        Set<String> neverAccepted =
                Action.mutations().stream().map(Action::operation).collect(Collectors.toCollection(TreeSet::new));
        for (long seed = Long.getLong("vt.team.seed", 1); sent < Integer.getInteger("vt.team.operations", 1); seed++) {
            long start = System.nanoTime();
            Episode.Result result = Episode.run(Step.generate(seed, ROUNDS));
            if (result.violation().isPresent()) {
                throw new AssertionError(report(seed, result));
            }
            List<Reply> accepted =
                    result.replies().stream().filter(Reply::accepted).toList();
            accepted.forEach(reply -> neverAccepted.remove(reply.operation()));
            sent += result.replies().size() + result.reads();
            System.out.printf(
                    "team: seed %d passed: %d reads, %d mutations (%d accepted), %d simulated days, %d s%n",
                    seed,
                    result.reads(),
                    result.replies().size(),
                    accepted.size(),
                    result.time().toDays(),
                    Duration.ofNanos(System.nanoTime() - start).toSeconds());
            assertThat(accepted.size())
                    .as("accepted operations of seed %d", seed)
                    .isGreaterThan(result.replies().size() / 3);
        }
        System.out.println("team: " + sent + " operations passed; never accepted: " + neverAccepted);
    }

    private static String report(long seed, Episode.Result failure) {
        Violation violation = failure.violation().orElseThrow();
        System.out.printf(
                "team: seed %d failed after %d mutations: %s%nteam: shortening the sequence%n",
                seed, failure.replies().size(), violation.getMessage());
        Instant deadline = Instant.now().plusSeconds(Long.getLong("vt.team.shortenSeconds", 180));
        AtomicReference<Episode.Result> shortest = new AtomicReference<>(failure);
        Shortener.shorten(
                failure.effective(),
                steps -> {
                    Episode.Result result = Episode.run(steps);
                    if (result.violation()
                            .filter(found -> found.rule().equals(violation.rule()))
                            .isEmpty()) {
                        return Optional.empty();
                    }
                    shortest.set(result);
                    return Optional.of(result.effective());
                },
                () -> Instant.now().isBefore(deadline));
        return "seed %d, shortened from %d to %d steps:%n%s%n%s%nto repeat it: ./dev test team %d"
                .formatted(
                        seed,
                        failure.effective().size(),
                        shortest.get().effective().size(),
                        String.join("\n", shortest.get().story()),
                        shortest.get().violation().orElseThrow().getMessage(),
                        seed);
    }
}
