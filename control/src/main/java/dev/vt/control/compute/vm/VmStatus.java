package dev.vt.control.compute.vm;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a VM is doing: what its node said last, or what the server decided since (cluster.md §5). */
public enum VmStatus {
    /** Its disk is copied from another's. */
    CREATING(),
    /** Off; its disk stays. */
    STOPPED("start", "update", "delete", "snapshot", "clone", "revert", "migrate"),
    /** Looking for a node. */
    SCHEDULING("stop"),
    STARTING("stop"),
    RUNNING("stop", "reboot", "pause", "snapshot", "clone", "migrate"),
    PAUSED("resume", "reboot", "stop", "snapshot", "clone"),
    STOPPING("stop"),
    /** It did not start, or its node is gone for good. */
    ERROR("start", "stop", "delete"),
    /** Its node frees the disk. */
    DELETING(),
    DELETED();

    private final List<String> commands;

    VmStatus(String... commands) {
        this.commands = List.of(commands);
    }

    /** What may be asked of it now, beside what may be asked always. */
    List<String> commands() {
        return commands;
    }

    /** As events and answers have it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<VmStatus> of(String word) {
        return Stream.of(values()).filter(one -> one.word().equals(word)).findFirst();
    }
}
