package dev.vt.control.sites.job;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JobPlannerTest {
    private static JobPlanner.Entry queued(String id, @Nullable String site) {
        return new JobPlanner.Entry(id, "web1", null, site, null, true, false, false);
    }

    private static JobPlanner.Entry backup(String id, String site) {
        return new JobPlanner.Entry(id, "web1", null, site, null, true, true, false);
    }

    private static JobPlanner.Entry running(JobPlanner.Entry job, int slot) {
        return new JobPlanner.Entry(
                job.id(),
                job.hostId(),
                job.otherHostId(),
                job.siteId(),
                slot,
                true,
                job.background(),
                job.changesState());
    }

    private static List<String> started(JobPlanner.Entry... jobs) {
        return JobPlanner.plan(List.of(jobs)).stream()
                .map(JobPlanner.Start::jobId)
                .toList();
    }

    @Test
    void theOldestJobOfEachSiteStarts() {
        assertThat(started(queued("1", "shop"), queued("2", "shop"), queued("3", "blog")))
                .containsExactly("1", "3");
    }

    @Test
    void provisioningHasItsHostToItself() {
        JobPlanner.Entry elsewhere = new JobPlanner.Entry("3", "web2", null, "blog", null, true, false, false);
        assertThat(started(queued("1", null), queued("2", "shop"), elsewhere)).containsExactly("1", "3");
        assertThat(started(running(queued("1", "shop"), 0), queued("2", null))).isEmpty();
    }

    @Test
    void aMoveAndTheProvisioningOfThePreviousHostExcludeEachOther() {
        JobPlanner.Entry move = new JobPlanner.Entry("2", "web2", "web1", "shop", null, true, false, true);
        assertThat(started(queued("1", null), move)).containsExactly("1");
        assertThat(started(running(move, 0), queued("3", null), queued("4", "shop"), queued("5", "blog")))
                .containsExactly("5");
    }

    @Test
    void backupsNeverDelayTheJobOfAnotherSite() {
        assertThat(started(backup("1", "a"), backup("2", "b"), backup("3", "c"), queued("4", "d"), queued("5", "c")))
                .containsExactly("1", "2", "4", "5");
        assertThat(started(running(backup("1", "a"), 0), queued("2", null), backup("3", "b"), queued("4", "c")))
                .containsExactly("4");
    }

    @Test
    void onlyAJobThatChangesTheStateHoldsItsPlaceBetweenAttempts() {
        assertThat(started(
                        new JobPlanner.Entry("1", "web1", null, "shop", null, false, false, true), queued("2", "shop")))
                .isEmpty();
        assertThat(started(
                        new JobPlanner.Entry("1", "web1", null, "shop", null, false, false, false),
                        queued("2", "shop")))
                .containsExactly("2");
    }

    @Test
    void everyQueueDrainsWithoutTwoJobsHoldingOneClaim() {
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            List<JobPlanner.Entry> jobs = new ArrayList<>();
            for (int i = 0; i < 80; i++) {
                int site = random.nextInt(40);
                jobs.add(new JobPlanner.Entry(
                        "job" + i,
                        "web" + site % 2,
                        null,
                        site < 2 ? null : "site" + site,
                        null,
                        true,
                        site > 30,
                        random.nextBoolean()));
            }
            while (!jobs.isEmpty()) {
                JobPlanner.plan(jobs)
                        .forEach(start -> jobs.replaceAll(
                                job -> job.id().equals(start.jobId()) ? running(job, start.slot()) : job));
                List<JobPlanner.Entry> active =
                        jobs.stream().filter(job -> job.slot() != null).toList();
                assertThat(active)
                        .as("seed %d", seed)
                        .isNotEmpty()
                        .allMatch(job -> requireNonNull(job.slot()) < JobPlanner.HOST_SLOTS);
                assertThat(active.stream().flatMap(JobPlannerTest::claims))
                        .as("seed %d", seed)
                        .doesNotHaveDuplicates();
                jobs.remove(active.get(random.nextInt(active.size())));
            }
        }
    }

    private static Stream<String> claims(JobPlanner.Entry job) {
        return job.siteId() == null
                ? IntStream.range(0, JobPlanner.HOST_SLOTS).mapToObj(slot -> job.hostId() + "/" + slot)
                : Stream.of(job.siteId(), job.hostId() + "/" + job.slot());
    }
}
