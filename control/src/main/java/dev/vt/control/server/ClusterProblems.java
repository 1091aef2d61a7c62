package dev.vt.control.server;

import dev.vt.control.cluster.membership.ClusterCondition;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Reports the problems of the control plane that belong to no feature. Pure. */
final class ClusterProblems {
    private static final Duration CA_WARNING = Duration.ofDays(90);

    private ClusterProblems() {}

    static ActiveProblem of(ClusterCondition condition) {
        String code = condition.code();
        return switch (code) {
            case "recovery_in_progress" ->
                ActiveProblem.error(
                        code,
                        Subject.CLUSTER,
                        "the restored cluster is waiting for its nodes",
                        condition.detail(),
                        "vt cluster recovery status");
            case "orphans_found" ->
                ActiveProblem.warning(
                        code,
                        Subject.CLUSTER,
                        "the restore left orphans",
                        condition.detail(),
                        "vt cluster orphans list");
            default -> ActiveProblem.warning(code, Subject.CLUSTER, condition.detail(), null, "vt cluster status");
        };
    }

    /** @param readiness each readiness check by name, with {@code ok} or the problem */
    static List<ActiveProblem> ofReadiness(Map<String, String> readiness) {
        return readiness.entrySet().stream()
                .filter(check -> !check.getValue().equals("ok"))
                .map(check -> ActiveProblem.error(
                        "server_not_ready",
                        Subject.CLUSTER,
                        "this server fails its readiness check " + check.getKey(),
                        check.getValue(),
                        "on the server: journalctl -u vt-server"))
                .toList();
    }

    static List<ActiveProblem> ofCa(Instant expiry, Instant now) {
        return expiry.isAfter(now.plus(CA_WARNING))
                ? List.of()
                : List.of(ActiveProblem.warning(
                        "ca_expiring",
                        Subject.CLUSTER,
                        "the cluster's CA is valid only until " + expiry,
                        null,
                        "vt cluster authority rotate"));
    }
}
