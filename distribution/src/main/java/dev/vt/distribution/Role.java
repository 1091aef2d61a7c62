package dev.vt.distribution;

import dev.vt.agent.AgentMain;
import dev.vt.control.ServerMain;
import dev.vt.edge.EdgeMain;
import java.util.Locale;
import java.util.Optional;

/** The top-level commands of {@code vt} that run locally instead of calling the API. */
enum Role {
    SERVER,
    AGENT,
    EDGE,
    IMAGE,
    /** Offline maintenance of the keys in a data directory. */
    ADMIN,
    /** Benchmarks the agent without a server. */
    BENCH,
    DEV;

    static Optional<Role> of(String word) {
        for (Role role : values()) {
            if (role.name().toLowerCase(Locale.ROOT).equals(word)) {
                return Optional.of(role);
            }
        }
        return Optional.empty();
    }

    /** Runs in the calling thread until the role exits. */
    int run(String[] args) {
        return switch (this) {
            case SERVER -> ServerMain.run(args);
            case AGENT -> AgentMain.run(args);
            case EDGE -> EdgeMain.run(args);
            case IMAGE -> ImageTool.run(args);
            case ADMIN -> ServerMain.admin(args);
            case BENCH -> AgentMain.bench(args);
            case DEV -> DevSupervisor.run(args);
        };
    }
}
