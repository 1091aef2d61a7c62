package dev.vt.simulation.load;

import java.util.List;

/**
 * The resources that clients work on.
 *
 * @param registers the ids of fresh apps
 * @param event the event after which all of them exist; clients start their sessions with it
 */
public record Fixture(String org, List<String> registers, long event) {
    public Fixture {
        registers = List.copyOf(registers);
    }
}
