package dev.vt.control.compute.exec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.compute.exec.ExecServers.Leader;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Redeeming a grant on a follower: it asks the leader, and reports an unknown outcome when no leader answers. */
class ExecSessionWriterTest {
    private static final String TOKEN = "vt_xg_" + "A".repeat(43);
    private static final ExecRequest REQUEST = new ExecRequest(
            "inst_1",
            "node_1",
            List.of("true"),
            false,
            80,
            24,
            true,
            Map.of(),
            60,
            60,
            List.of(),
            0,
            false,
            new ExecRequest.Holder("user", "usr_1", "tok_1", Set.of("exec:write"), "org_1", "env_1"));

    /** The calls to this server and to the leader, in order. */
    private final List<String> asked = new ArrayList<>();

    private final Queue<LeaderAnswer> answers = new ArrayDeque<>();
    private boolean leads;

    private interface LeaderAnswer {
        Optional<byte[]> give() throws IOException;
    }

    private final ExecSessionWriter writer = new ExecSessionWriter(
            new ExecSessionWriter.Writer() {
                @Override
                public ExecConnection redeem(String execId, String tokenSha256, String sourceNet, String serverId) {
                    asked.add("here " + serverId);
                    return new ExecConnection.Granted(REQUEST);
                }

                @Override
                public boolean end(String execId, ExecEnd end) {
                    asked.add("end here " + end.exitCode());
                    return true;
                }
            },
            new ExecServers() {
                @Override
                public boolean leads() {
                    return leads;
                }

                @Override
                public Optional<Leader> leader() {
                    return answers.isEmpty() ? Optional.empty() : Optional.of(new FakeLeader());
                }

                @Override
                public Optional<Set<String>> relayed(String serverId, Set<String> execIds) {
                    return Optional.empty();
                }
            },
            "srv_self",
            Duration.ofMillis(300));

    private final class FakeLeader implements Leader {
        @Override
        public Optional<byte[]> connect(String execId, String tokenSha256, String sourceNet) throws IOException {
            asked.add("leader " + tokenSha256);
            return answers.remove().give();
        }

        @Override
        public void end(String execId, ExecEnd end) throws IOException {
            asked.add("end leader " + end.exitCode());
            answers.remove().give();
        }
    }

    private static Optional<byte[]> lost() throws IOException {
        throw new IOException("gone");
    }

    private ExecConnection connect() {
        return writer.connect("exec_1", TOKEN, "10.0.0.0/24");
    }

    @Test
    void theLeaderRedeemsTheGrantAndSeesOnlyTheHash() {
        answers.add(() -> Optional.of(Json.bytes(REQUEST)));
        assertThat(connect()).isEqualTo(new ExecConnection.Granted(REQUEST));
        assertThat(asked).containsExactly("leader " + TokenSecrets.hash(TOKEN));
    }

    @Test
    void aRefusalOfTheLeaderIsPassedOn() {
        answers.add(Optional::empty);
        assertThat(connect()).isEqualTo(new ExecConnection.Refused());
    }

    /** The lost request may have consumed the grant, so the token must not be reported as invalid. */
    @Test
    void aRefusalAfterALostAnswerIsNotTheClientsFault() {
        answers.add(ExecSessionWriterTest::lost);
        answers.add(Optional::empty);
        assertThat(connect()).isEqualTo(new ExecConnection.Unavailable("commit_unknown"));
    }

    @Test
    void aLeaderThatWasLostIsAskedAgain() {
        answers.add(ExecSessionWriterTest::lost);
        answers.add(() -> Optional.of(Json.bytes(REQUEST)));
        assertThat(connect()).isInstanceOf(ExecConnection.Granted.class);
    }

    @Test
    void withoutALeaderTheResultIsUnavailable() {
        assertThat(connect()).isEqualTo(new ExecConnection.Unavailable("no_leader"));
        assertThat(asked).isEmpty();
    }

    @Test
    void aServerThatBecomesLeaderWritesLocally() {
        answers.add(() -> {
            leads = true;
            return lost();
        });
        assertThat(connect()).isInstanceOf(ExecConnection.Granted.class);
        assertThat(asked).last().isEqualTo("here srv_self");
    }

    @Test
    void theEndIsRetriedUntilItIsStored() {
        answers.add(ExecSessionWriterTest::lost);
        answers.add(Optional::empty);
        writer.end("exec_1", new ExecEnd(3, "exited", 0L, 0L));
        assertThat(asked).containsExactly("end leader 3", "end leader 3");
    }
}
