package dev.vt.scheduler.deploy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A deploy and the groups it targets.
 *
 * @param statusSince when the status was set, log time
 * @param targets one per process type the deploy set a release for
 */
public record DeployView(String id, DeployStatus status, Instant statusSince, List<Target> targets) {
    public DeployView {
        targets = List.copyOf(targets);
    }

    /**
     * The state of one group that a deploy targets.
     *
     * @param superseded a newer deploy set this group's release
     * @param desiredSet this deploy has set the group's desired release, and a pass has seen it
     * @param wanted the desired number of instances
     * @param matchingReady matching instances that count as ready, including completed ones
     * @param oldLeft instances with another hash that are not stopped
     * @param lastProgress when a matching instance last became ready, or an old one stopped, after the deploy started
     * @param retryLimit the instance's failure reason, if the group is stalled
     * @param blocked the reason, if nothing can be placed
     * @param progressTimeoutSeconds from the effective manifest
     * @param drainsFirst a surge does not fit; the deploy's message mentions this
     * @param startFailure evidence that the process does not start
     * @param startingUntil until when an instance may still be starting; the progress timeout does not apply before
     */
    public record Target(
            String processType,
            boolean superseded,
            boolean desiredSet,
            int wanted,
            int matchingReady,
            int oldLeft,
            Optional<Instant> lastProgress,
            Optional<String> retryLimit,
            Optional<String> blocked,
            int progressTimeoutSeconds,
            boolean drainsFirst,
            Optional<StartFailure> startFailure,
            Optional<Instant> startingUntil) {
        boolean reached() {
            return matchingReady >= wanted && oldLeft == 0;
        }
    }
}
