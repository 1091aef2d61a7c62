package dev.vt.agent.instance;

import dev.vt.agent.instance.NodeServices.Probe;

/** The reason code and detail that explain why a running workload is not ready. */
record ReadinessFailure(String reason, String detail) {
    static final String HEALTHCHECK_FAILED = "healthcheck_failed";
    static final String LISTENS_ON_LOOPBACK = "listens_on_loopback";
    static final String PORT_NOT_LISTENING = "port_not_listening";

    /**
     * @param failure the result of a probe
     * @param checked whether the probe was a health check, rather than a wait for a declared port
     */
    static ReadinessFailure of(String failure, int port, boolean checked) {
        return switch (failure) {
            case Probe.IPV4_LOOPBACK -> onLoopback("127.0.0.1", port);
            case Probe.IPV6_LOOPBACK -> onLoopback("[::1]", port);
            default -> checked ? new ReadinessFailure(HEALTHCHECK_FAILED, failure) : notListening(port);
        };
    }

    private static ReadinessFailure onLoopback(String address, int port) {
        return new ReadinessFailure(
                LISTENS_ON_LOOPBACK,
                "the process listens only on %s:%d, which cannot be reached from outside the instance; make it listen on 0.0.0.0:%d or [::]:%d"
                        .formatted(address, port, port, port));
    }

    private static ReadinessFailure notListening(int port) {
        return new ReadinessFailure(
                PORT_NOT_LISTENING,
                "declared port %d accepts no connections yet; if the process has finished starting, make it listen on 0.0.0.0:%d or correct the port in vt.toml"
                        .formatted(port, port));
    }
}
