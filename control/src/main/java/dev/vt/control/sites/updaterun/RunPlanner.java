package dev.vt.control.sites.updaterun;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** Chooses the sites whose updates start next. Pure. */
final class RunPlanner {
    /** An update takes a backup and rehearses on a copy of the database, so it has the limits of backups. */
    static final int MAX_PER_HOST = 2;

    static final int MAX_PER_RUN = 6;

    private RunPlanner() {}

    /**
     * @param waiting the sites that have no job yet, in order
     * @param busyHosts the host of each unfinished job of the run
     */
    static <S> List<S> plan(List<S> waiting, Function<S, String> hostOf, List<String> busyHosts) {
        List<String> hosts = new ArrayList<>(busyHosts);
        List<S> starts = new ArrayList<>();
        for (S site : waiting) {
            String host = hostOf.apply(site);
            if (hosts.size() < MAX_PER_RUN && Collections.frequency(hosts, host) < MAX_PER_HOST) {
                hosts.add(host);
                starts.add(site);
            }
        }
        return starts;
    }
}
