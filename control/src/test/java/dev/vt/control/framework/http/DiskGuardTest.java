package dev.vt.control.framework.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.kernel.DiskUsage;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import org.junit.jupiter.api.Test;

class DiskGuardTest {
    private static final Access OPERATOR = Access.operator("cluster:admin");
    private static final Handler HANDLER = call -> Reply.ok(Json.object());
    private static final Endpoint CREATE = Endpoint.post("things.create", "/v1/things", OPERATOR, HANDLER);

    private long freeBytes;
    private final DiskGuard guard = new DiskGuard(() -> new DiskUsage("/var/lib/vt/server", 20L << 30, freeBytes));

    @Test
    void writesAreRefusedUntilThereIsSpace() {
        assertThatThrownBy(() -> guard.requireSpace(CREATE)).isInstanceOfSatisfying(ProblemException.class, e -> {
            assertThat(e.problem().code()).isEqualTo(ErrorCode.SERVER_DISK_FULL);
            assertThat(e.problem().detail()).contains("the disk of /var/lib/vt/server is full");
            assertThat(e.problem().hint()).contains("du -xh -d 2 /var/lib/vt/server");
        });
        freeBytes = DiskUsage.FULL_BYTES;
        assertThatCode(() -> guard.requireSpace(CREATE)).doesNotThrowAnyException();
    }

    @Test
    void readsAndDeletionsAreAllowed() {
        assertThatCode(() -> {
                    guard.requireSpace(Endpoint.get("things.get", "/v1/things/{id}", OPERATOR, HANDLER));
                    guard.requireSpace(Endpoint.delete("things.delete", "/v1/things/{id}", OPERATOR, HANDLER));
                })
                .doesNotThrowAnyException();
    }

    @Test
    void failuresNameTheDiskOnlyWhileItIsFull() {
        assertThat(explained(ErrorCode.NO_LEADER).code()).isEqualTo(ErrorCode.SERVER_DISK_FULL);
        assertThat(explained(ErrorCode.COMMIT_UNKNOWN).code()).isEqualTo(ErrorCode.COMMIT_UNKNOWN);
        assertThat(explained(ErrorCode.COMMIT_UNKNOWN).detail())
                .startsWith("cause; ")
                .contains("is full");
        assertThat(explained(ErrorCode.NOT_FOUND).detail()).isEqualTo("cause");
        freeBytes = DiskUsage.FULL_BYTES;
        assertThat(explained(ErrorCode.NO_LEADER)).isEqualTo(Problem.of(ErrorCode.NO_LEADER, "cause"));
    }

    private Problem explained(ErrorCode code) {
        return guard.explain(new ProblemException(Problem.of(code, "cause"))).problem();
    }
}
