package dev.vt.scheduler.placement;

/**
 * What a node cannot do without a driver capability, and how an operator adds it.
 *
 * @param ability completes "the node can …"
 * @param fix completes "… on the node"
 */
record MissingCapability(String ability, String fix) {
    static MissingCapability of(String capability) {
        return switch (capability) {
            case "firmware_boot" -> new MissingCapability("boot disk images", "install QEMU, ovmf and seabios");
            case "nested_virtualization" ->
                new MissingCapability("run VMs with nested virtualization", "load kvm_intel or kvm_amd with nested=1");
            case "live_migration" -> new MissingCapability("receive running VMs", "enable the qemu driver");
            case "guest_setup" -> new MissingCapability("give VMs user data or an ISO", "upgrade vt");
            case "data_disks" -> new MissingCapability("attach data disks", "upgrade vt");
            case "vm_backups" -> new MissingCapability("back up and restore VMs", "upgrade vt");
            case "sleep" -> new MissingCapability("run processes with sleep_after", "upgrade vt");
            case "secret_substitution" -> new MissingCapability("run processes with substitute_secrets", "upgrade vt");

            case "aliases_and_copies" -> new MissingCapability("run processes with aliases or copy", "upgrade vt");
            case "volume_binds", "shared_volumes" ->
                new MissingCapability("mount shared volumes or parts of volumes", "upgrade vt");
            case "tasks" -> new MissingCapability("run tasks", "upgrade vt");

            default -> new MissingCapability("provide " + capability, "enable a driver with that capability");
        };
    }

    String onNode(String name) {
        return name + " cannot " + ability + "; " + fix + " on " + name + ", then restart its agent";
    }

    /** Names no node, because tenants read this text. */
    String onAllNodes() {
        return "no active node can " + ability + "; " + fix + " on a node, then restart its agent";
    }
}
