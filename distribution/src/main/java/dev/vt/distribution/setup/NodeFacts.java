package dev.vt.distribution.setup;

import dev.vt.agent.node.DriverReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How this machine runs instances, according to the self-tests of its agent.
 *
 * @param driver a description of the drivers that work
 * @param isolation the weakest among them, because an instance may get any of them
 */
record NodeFacts(String driver, Isolation isolation) {
    /** Empty if no driver works. */
    static Optional<NodeFacts> of(DriverReport report) {
        List<DriverReport.Result> usable = report.drivers().stream()
                .filter(each -> each.unusableReason() == null)
                .toList();
        String drivers = usable.stream().map(NodeFacts::describe).collect(Collectors.joining("; "));
        return usable.stream()
                .map(Isolation::of)
                .max(Comparator.naturalOrder())
                .map(weakest -> new NodeFacts(drivers, weakest));
    }

    private static String describe(DriverReport.Result driver) {
        return driver.driver()
                + switch (Isolation.of(driver)) {
                    case KVM -> " with KVM";
                    case EMULATION -> " with software emulation, which is slow and not for production";
                    case CONTAINER, NONE -> "";
                };
    }
}
