package dev.vt.control.compute.exec;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** The calls about exec sessions that one server makes to others. Thread-safe. */
public interface ExecServers {
    /** For a server without peers. The event log rejects any write that it is not allowed to make. */
    ExecServers ALONE = new ExecServers() {
        @Override
        public boolean leads() {
            return true;
        }

        @Override
        public Optional<Leader> leader() {
            return Optional.empty();
        }

        @Override
        public Optional<Set<String>> relayed(String serverId, Set<String> execIds) {
            return Optional.of(Set.of());
        }
    };

    /** The leader, when it is another server. */
    interface Leader {
        /**
         * Redeems a grant on behalf of this server.
         *
         * @return the authorized request as JSON; empty if the token is wrong, used or expired
         * @throws IOException if the server does not answer or is no longer the leader; the grant may still have been
         *     consumed
         */
        Optional<byte[]> connect(String execId, String tokenSha256, String sourceNet) throws IOException;

        /** @throws IOException if the server does not answer or is no longer the leader */
        void end(String execId, ExecEnd end) throws IOException;
    }

    /** Whether this server is the leader. */
    boolean leads();

    /** Returns empty if the leader is unknown or is this server. */
    Optional<Leader> leader();

    /**
     * Returns those of the sessions that another server is relaying.
     *
     * @return an empty set if it is no longer a member; an empty optional if it is a member but does not answer
     */
    Optional<Set<String>> relayed(String serverId, Set<String> execIds);
}
