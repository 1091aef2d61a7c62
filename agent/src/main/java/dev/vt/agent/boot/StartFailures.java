package dev.vt.agent.boot;

/** Explains the detail codes of the reason {@code driver_start_failed} to users. Pure. */
public final class StartFailures {
    public static final String REASON = "driver_start_failed";

    private static final String SEE_LOG = "; on the node, see: journalctl -u vt-agent";

    private StartFailures() {}

    /** Returns {@code CODE: cause and fix}. Other reasons and unknown codes keep their detail. */
    public static String explain(String reason, String detail) {
        String cause = reason.equals(REASON) ? cause(detail) : "";
        return cause.isEmpty() ? detail : detail + ": " + cause;
    }

    private static String cause(String detail) {
        return switch (detail) {
            case "hello_timeout" ->
                "the VM started, but its guest did not answer in time; the node may be overloaded, or the guest's kernel hangs";
            case "guest_exited" ->
                "the VM exited while it was booting; it may have too little memory, or its kernel bundle is faulty";
            case "handshake" -> "the guest did not complete the handshake with the agent" + SEE_LOG;
            case "boot_timeout" ->
                "the guest booted, but did not start the process in time; the node may be overloaded";
            case "init_protocol" -> "the kernel bundle and the agent have no protocol version in common; upgrade both";
            case "kernel_bundle" -> "the kernel bundle is missing or damaged" + SEE_LOG;
            case "api" -> "the VMM did not start or did not answer" + SEE_LOG;
            case "device" -> "the node could not provide the driver, a disk or a network device" + SEE_LOG;
            case "memory" -> "the node has too little free memory";
            case "disk_full" -> "the node has too little free disk space";
            case "config_invalid" -> "the guest's configuration was rejected; the node may need an upgrade" + SEE_LOG;
            case "spec_invalid" -> "the agent does not support this workload's settings; upgrade the node";
            case "user_unresolved" -> "the user or group of the process does not exist in the image";
            case "guard" -> "the lease guard of this highly available VM is not running" + SEE_LOG;
            case "agent_internal" -> "the agent failed with an internal error" + SEE_LOG;
            default -> "";
        };
    }
}
