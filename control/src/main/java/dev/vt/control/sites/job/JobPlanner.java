package dev.vt.control.sites.job;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Chooses the queued jobs that may start. Pure. */
final class JobPlanner {
    /** The number of jobs that may run on one host. */
    static final int HOST_SLOTS = 12;

    static final int MAX_RUNNING = 24;
    static final int MAX_BACKGROUND = 6;
    static final int MAX_BACKGROUND_PER_HOST = 2;

    /**
     * An unfinished job.
     *
     * @param otherHostId a host that the job uses too, without a slot
     * @param siteId null for a job that needs its host to itself
     * @param slot set while it runs
     * @param due false while it waits for its next attempt
     * @param changesState whether later jobs of its site must wait for it even between attempts
     */
    record Entry(
            String id,
            String hostId,
            @Nullable String otherHostId,
            @Nullable String siteId,
            @Nullable Integer slot,
            boolean due,
            boolean background,
            boolean changesState) {
        private boolean excludes(Entry other) {
            return siteId == null
                    ? hostId.equals(other.hostId) || hostId.equals(other.otherHostId)
                    : siteId.equals(other.siteId);
        }
    }

    record Start(String jobId, int slot) {}

    private final List<Entry> running = new ArrayList<>();

    private JobPlanner() {}

    /** @param unfinished oldest first; the jobs of a site start in this order */
    static List<Start> plan(List<Entry> unfinished) {
        JobPlanner planner = new JobPlanner();
        unfinished.stream().filter(job -> job.slot() != null).forEach(planner.running::add);
        List<Start> starts = new ArrayList<>();
        Set<String> waitingSites = new HashSet<>();
        Set<String> drainingHosts = new HashSet<>();
        for (Entry job : unfinished) {
            if (job.slot() != null || (!job.due() && !job.changesState())) {
                continue;
            }
            boolean behindAnother =
                    waitingSites.contains(job.siteId()) || (job.background() && drainingHosts.contains(job.hostId()));
            if (job.due() && !behindAnother && planner.fits(job)) {
                starts.add(planner.start(job));
            } else if (job.siteId() == null) {
                drainingHosts.add(job.hostId());
            } else if (!job.background() || job.changesState()) {
                waitingSites.add(job.siteId());
            }
        }
        return starts;
    }

    private boolean fits(Entry job) {
        List<Entry> onHost = onHost(job);
        boolean conflict = running.stream().anyMatch(other -> job.excludes(other) || other.excludes(job));
        boolean busy = running.size() >= MAX_RUNNING || onHost.size() >= HOST_SLOTS;
        boolean backgroundBusy = background(running) >= MAX_BACKGROUND || background(onHost) >= MAX_BACKGROUND_PER_HOST;
        return !conflict && !busy && !(job.background() && backgroundBusy);
    }

    private Start start(Entry job) {
        BitSet taken = new BitSet();
        onHost(job).forEach(other -> taken.set(requireNonNull(other.slot())));
        int slot = taken.nextClearBit(0);
        running.add(new Entry(
                job.id(),
                job.hostId(),
                job.otherHostId(),
                job.siteId(),
                slot,
                true,
                job.background(),
                job.changesState()));
        return new Start(job.id(), slot);
    }

    private List<Entry> onHost(Entry job) {
        return running.stream()
                .filter(other -> other.hostId().equals(job.hostId()))
                .toList();
    }

    private static long background(List<Entry> jobs) {
        return jobs.stream().filter(Entry::background).count();
    }
}
