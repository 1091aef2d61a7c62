package dev.vt.control.compute.vm.state;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The status of a VM: the latest report of its node, or a later decision of the server. */
public enum VmStatus {
    /** Its disk is being copied from another VM or a template. */
    CREATING(),
    /** Off; its disk is retained. */
    STOPPED("start", "update", "delete", "snapshot", "clone", "revert", "migrate"),
    /** Waiting for a node. */
    SCHEDULING("stop"),
    STARTING("stop"),
    RUNNING("stop", "reboot", "pause", "snapshot", "clone", "migrate"),
    PAUSED("resume", "reboot", "stop", "snapshot", "clone"),
    STOPPING("stop"),
    /** It failed to start, or its node was deleted. */
    ERROR("start", "stop", "delete"),
    /** Its node is freeing the disk. */
    DELETING(),
    DELETED();

    private final List<String> commands;

    VmStatus(String... commands) {
        this.commands = List.of(commands);
    }

    /** Returns the commands that this status allows, in addition to those that are always allowed. */
    List<String> commands() {
        return commands;
    }

    /** Returns the name used in events and responses. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<VmStatus> of(String word) {
        return Stream.of(values()).filter(one -> one.word().equals(word)).findFirst();
    }
}
