package dev.vt.eventlog.raft.peer;

import java.lang.reflect.Field;
import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Works around a fault in Ratis 3.3.0. While a server is promoted or demoted, it is both a voter and an observer. A leader that is elected in that
 * period creates an appender for each role, fails on the duplicate, and then neither leads nor stands for election again.
 *
 * <p>Neither appender has started, and Ratis tracks the follower through the second, so this class drops the first. Remove it once Ratis creates one.
 */
final class DuplicateAppenders {
    private final Field senderList;
    private final Field senders;

    /** @throws IllegalStateException if Ratis's internals have changed; check then whether the workaround is still needed */
    DuplicateAppenders() {
        try {
            senderList = Class.forName("org.apache.ratis.server.impl.LeaderStateImpl")
                    .getDeclaredField("senders");
            senders = senderList.getType().getDeclaredField("senders");
            senderList.setAccessible(true);
            senders.setAccessible(true);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the LeaderStateImpl class of Ratis has changed", e);
        }
    }

    /** Call it when Ratis asks for an appender to this follower. */
    void dropEarlier(LeaderState leader, RaftPeerId follower) {
        try {
            List<?> appenders = (List<?>) senders.get(senderList.get(leader));
            appenders.removeIf(
                    appender -> ((LogAppender) appender).getFollowerId().equals(follower));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot access the fields of LeaderStateImpl", e);
        }
    }
}
