package dev.vt.agent.node;

import static dev.vt.telemetry.Metric.counter;
import static dev.vt.telemetry.Metric.gauge;

import dev.vt.telemetry.Metric;
import java.util.ArrayList;
import java.util.List;

/** Declares every metric family of the agent. No label holds the id or name of a workload. */
public final class AgentFamilies {
    private static final List<Metric> DECLARED = new ArrayList<>();

    static final Metric BUILD_INFO = add(gauge("vt_agent_build_info", "The agent's version; always 1", "version"));
    static final Metric SERVERS_CONNECTED =
            add(gauge("vt_agent_servers_connected", "Servers to which the agent is connected"));
    static final Metric CONDITIONS =
            add(gauge("vt_agent_conditions", "1 for each active problem of the node; see vt nodes describe", "code"));
    static final Metric NETWORK_REPAIRS = add(counter(
            "vt_agent_network_repairs_total",
            "Repairs of host network configuration that another program changed",
            "part"));
    static final Metric WORKLOADS = add(gauge(
            "vt_agent_workloads", "Instances (kind instance) and standalone VMs (kind vm) by phase", "kind", "state"));
    static final Metric GUEST_MEMORY = add(gauge(
            "vt_agent_guest_memory_bytes",
            "Total and used memory, summed over the guests that report it",
            "kind",
            "what"));
    static final Metric STARTS =
            add(counter("vt_agent_starts_total", "VM starts by method: cold, snapshot or standby", "start"));
    static final Metric START_FALLBACKS = add(counter(
            "vt_agent_start_fallbacks_total", "Failures to start from a snapshot or to use a standby VM", "start"));
    static final Metric STANDBY_VMS = add(gauge("vt_agent_standby_vms", "Standby VMs that are ready for use"));
    static final Metric HOST_MEMORY =
            add(gauge("vt_agent_host_memory_bytes", "Total and available memory of the host", "what"));
    static final Metric HOST_CPU =
            add(counter("vt_agent_host_cpu_seconds_total", "Busy time of all CPUs of the host since its boot"));
    static final Metric DISK_BYTES = add(
            gauge("vt_agent_disk_bytes", "Capacity and free bytes of the disk of the agent's data directory", "what"));
    static final Metric POOL_BYTES =
            add(gauge("vt_agent_pool_bytes", "Capacity and free bytes of each storage pool", "pool", "what"));

    public static final List<Metric> ALL = List.copyOf(DECLARED);

    private AgentFamilies() {}

    private static Metric add(Metric metric) {
        DECLARED.add(metric);
        return metric;
    }
}
