package dev.vt.simulation.team.api;

/** A broken rule. A shortened sequence reproduces a failure if it breaks the same rule. */
public final class Violation extends RuntimeException {
    private final String rule;

    public Violation(String rule, Object detail) {
        super("rule \"" + rule + "\" is broken: " + detail);
        this.rule = rule;
    }

    public String rule() {
        return rule;
    }
}
