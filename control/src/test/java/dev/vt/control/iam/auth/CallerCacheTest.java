package dev.vt.control.iam.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.control.framework.http.Authenticator;
import dev.vt.control.framework.http.Caller;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.Projection.ViewTable;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests what the caller cache stores, and what invalidates it. */
class CallerCacheTest {
    private static final String TOKEN = "vt_pat_" + "a".repeat(43);

    private final Hands clock = new Hands();
    private final CredentialChanges changes = new CredentialChanges(() -> List.of(new Tokens()));
    private final Records records = new Records();
    private final CallerCache callers = new CallerCache(records, changes, clock);

    private static final class Hands extends Clock {
        private Instant now = Instant.parse("2030-01-02T03:04:05Z");

        void advance(Duration by) {
            now = now.plus(by);
        }

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException("the test's clock has no zone");
        }
    }

    /** An authenticator that counts its lookups. */
    private final class Records implements Authenticator {
        private int asked;
        private boolean revoked;
        private Instant idleUntil = clock.instant().plus(Duration.ofHours(12));

        @Override
        public Caller authenticate(String token) {
            return caller(null);
        }

        @Override
        public Caller session(String cookie) {
            return caller(new Caller.SignIn("key", clock.instant(), idleUntil, "csrf"));
        }

        private Caller caller(Caller.@Nullable SignIn session) {
            asked++;
            if (revoked) {
                throw new ProblemException(Problem.of(ErrorCode.TOKEN_REVOKED, "the token was revoked"));
            }
            return new Caller(
                    new Actor("user", "usr_1"),
                    "tok_1",
                    Set.of(),
                    false,
                    Map.of(),
                    Map.of(),
                    null,
                    clock.instant().plus(Duration.ofMinutes(15)),
                    session,
                    List.of(),
                    Map.of());
        }
    }

    private static final class Tokens implements Projection {
        @Override
        public String name() {
            return "tokens";
        }

        @Override
        public int codeVersion() {
            return 1;
        }

        @Override
        public List<String> ddl() {
            return List.of();
        }

        @Override
        public List<ViewTable> tables() {
            return List.of(new ViewTable("tokens", List.of("id")));
        }

        @Override
        public boolean handles(String eventType) {
            return eventType.startsWith("token.");
        }

        @Override
        public void apply(StoredEvent event, Handle tx) {}
    }

    private static Batch batch(List<NewEvent> events, List<SideOperation> side) {
        return new Batch("bat_1", Instant.EPOCH, new Actor("user", "usr_1"), "req_1", null, List.of(), events, side);
    }

    private static NewEvent event(String type) {
        return new NewEvent(new AggregateKey("token", "tok_1"), type, Owner.NONE, Json.object());
    }

    @Test
    void aCachedCallerIsNotLookedUpAgain() {
        callers.authenticate(TOKEN);
        callers.authenticate(TOKEN);
        assertThat(records.asked).isEqualTo(1);

        callers.session(TOKEN);
        assertThat(records.asked).as("a session is not a token").isEqualTo(2);
    }

    @Test
    void aTokenEventInvalidatesTheCache() {
        callers.authenticate(TOKEN);
        records.revoked = true;
        changes.changed(batch(List.of(event("token.revoked")), List.of()));

        assertThatThrownBy(() -> callers.authenticate(TOKEN)).isInstanceOf(ProblemException.class);
        assertThatThrownBy(() -> callers.authenticate(TOKEN)).isInstanceOf(ProblemException.class);
        assertThat(records.asked).as("a refusal is not cached").isEqualTo(3);
    }

    @Test
    void aCredentialSideRecordInvalidatesTheCache() {
        callers.session(TOKEN);
        changes.changed(batch(List.of(), List.of(new SideOperation.Delete(Credentials.KIND, "key"))));
        callers.session(TOKEN);

        assertThat(records.asked).isEqualTo(2);
    }

    @Test
    void anInstalledSnapshotInvalidatesTheCache() {
        callers.authenticate(TOKEN);
        changes.everything();
        callers.authenticate(TOKEN);

        assertThat(records.asked).isEqualTo(2);
    }

    @Test
    void anUnrelatedBatchKeepsTheCache() {
        callers.authenticate(TOKEN);
        changes.changed(batch(
                List.of(event("instance.status_changed")), List.of(new SideOperation.Delete("idempotency", "key"))));
        callers.authenticate(TOKEN);

        assertThat(records.asked).isEqualTo(1);
    }

    @Test
    void theEndOfATokenAndOfASessionIsSeenEveryTime() {
        callers.authenticate(TOKEN);
        clock.advance(Duration.ofMinutes(15));
        callers.authenticate(TOKEN);
        assertThat(records.asked).isEqualTo(2);

        records.idleUntil = clock.instant().plusSeconds(1);
        callers.session(TOKEN);
        clock.advance(Duration.ofSeconds(1));
        callers.session(TOKEN);
        assertThat(records.asked).isEqualTo(4);
    }
}
