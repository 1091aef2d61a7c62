package dev.vt.distribution.setup;

import java.util.List;

/** How a machine without working KVM runs instances. Only the operator chooses one. */
enum Fallback {
    CONTAINERS("--containers"),
    EMULATION("--allow-emulation");

    private static final List<String> ONLY_CONTAINERS = List.of("container");

    private final String flag;

    Fallback(String flag) {
        this.flag = flag;
    }

    String flag() {
        return flag;
    }

    /** Whether an earlier run, or an edit of the agent's file, has made a choice. */
    static boolean isChosen(RoleSettings agent) {
        return agent.isTrue("allow_emulation") || agent.isTrue("allow_weak_isolation");
    }

    /** Returns the agent's settings with this choice in place of the other one. */
    RoleSettings applyTo(RoleSettings agent) {
        return switch (this) {
            case CONTAINERS ->
                agent.without("allow_emulation")
                        .with("allow_weak_isolation", true)
                        .with("driver", ONLY_CONTAINERS);
            case EMULATION ->
                (agent.has("driver", ONLY_CONTAINERS) ? agent.without("driver").without("allow_weak_isolation") : agent)
                        .with("allow_emulation", true);
        };
    }
}
