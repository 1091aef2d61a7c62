package dev.vt.control.cluster.metric;

/** Receives the outcome of every gRPC call. It runs on the call's thread, so implementations must only count. */
@FunctionalInterface
public interface RpcObserver {
    /**
     * @param method for example {@code vt.cluster.v1.NodeService/Drain}
     * @param code {@code ok}, or the error code of the refusal
     */
    void called(String method, String code);
}
