package dev.vt.distribution.setup;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.vt.agent.node.DriverReport;
import java.util.Locale;

/** What separates the instances of a node from each other and from the host, strongest first. */
enum Isolation {
    KVM("each instance has its own VM and kernel"),
    EMULATION("weak: emulation is not a security boundary"),
    CONTAINER("weak: containers share this machine's kernel; run only code that you trust"),
    NONE("none: this driver runs no workloads");

    private final String description;

    Isolation(String description) {
        this.description = description;
    }

    /** @param driver one that passed its self-test */
    static Isolation of(DriverReport.Result driver) {
        if (driver.driver().equals("container")) {
            return CONTAINER;
        }
        return switch (driver.accelerator()) {
            case "kvm" -> KVM;
            case "tcg" -> EMULATION;
            default -> NONE;
        };
    }

    String description() {
        return description;
    }

    @JsonValue
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
