package dev.vt.eventlog.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reproduces the deadlock step by step: an observer is promoted while it is checking for its leader. */
class RatisDeadlockBreakerTest {
    private static final Duration WITHIN = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private RaftServer server(RaftGroupId group) throws Exception {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
        RaftConfigKeys.Rpc.setType(properties, new PeerRpcType());
        TimeDuration soon = TimeDuration.valueOf(300, TimeUnit.MILLISECONDS);
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, soon);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, soon.multiply(2));
        Parameters parameters = new Parameters();
        PeerRpcType.listen(parameters, new InetSocketAddress("127.0.0.1", 0));
        PeerRpcType.heartbeat(parameters, Duration.ofMillis(100));
        // No server is at the other address, so this one never becomes the leader.
        return RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf("a"))
                .setGroup(RaftGroup.valueOf(group, peer("a", 1), peer("b", 2)))
                .setStateMachineRegistry(id -> new BaseStateMachine())
                .setProperties(properties)
                .setParameters(parameters)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
    }

    private static RaftPeer peer(String id, int port) {
        return RaftPeer.newBuilder().setId(id).setAddress("127.0.0.1:" + port).build();
    }

    private static Optional<Thread> blockedWatch() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getClass().getSimpleName().equals("FollowerState"))
                .filter(thread -> thread.getState() == Thread.State.BLOCKED)
                .findFirst();
    }

    /** As {@code RaftServerImpl.changeToFollower} does, with the lock held. */
    private static CompletableFuture<?> ended(RaftServer.Division division) throws ReflectiveOperationException {
        Field role = division.getClass().getDeclaredField("role");
        role.setAccessible(true);
        Object info = role.get(division);
        Method shutdown = info.getClass().getDeclaredMethod("shutdownFollowerState");
        shutdown.setAccessible(true);
        return (CompletableFuture<?>) shutdown.invoke(info);
    }

    @Test
    void aDeadlockWithTheWatchThreadIsBroken() throws Exception {
        RaftGroupId group = RaftGroupId.valueOf(UUID.randomUUID());
        try (RaftServer server = server(group)) {
            server.start();
            RaftServer.Division division = server.getDivision(group);
            long deadline = System.nanoTime() + WITHIN.toNanos();
            boolean met = false;
            while (!met) {
                assertThat(System.nanoTime()).as("they never met").isLessThan(deadline);
                synchronized (division) {
                    LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
                    if (blockedWatch().isPresent()) {
                        ended(division).get(WITHIN.toSeconds(), TimeUnit.SECONDS);
                        met = true;
                    }
                }
            }
        }
    }
}
