package dev.vt.cli;

import static dev.vt.cli.Fixtures.page;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests which event stream {@code vt wait} follows. The wrong stream would wake it only at the next heartbeat, ten
 * seconds later.
 */
class WaitTest {
    private static final String ORG = "/v1/orgs/" + Fixtures.ORG;
    private static final String STREAM = "GET " + ORG + "/events/stream";

    @TempDir
    Path home;

    private List<String> streamsOf(StubApi api, String... command) {
        Invocation done = Invocation.run(api.on(STREAM, "").url(), home, "", List.of(command));
        assertThat(done.exit()).as(done.err()).isZero();
        return api.calls().stream().filter(call -> call.startsWith(STREAM)).toList();
    }

    @Test
    void waitingForAVmDoesNotFollowTheEventsOfTheCurrentEnvironment() throws IOException {
        try (StubApi api = new StubApi()) {
            String vm = "GET /v1/vms/" + Fixtures.VM;
            api.on(vm, Fixtures.vm("starting")).then(vm, 200, Fixtures.vm("running"));
            assertThat(streamsOf(api, "wait", "vm", Fixtures.VM)).isEmpty();
        }
    }

    @Test
    void noEventIsMissedBetweenTheFirstReadAndTheStream() throws IOException {
        try (StubApi api = new StubApi()) {
            String env = "GET " + ORG + "/envs/" + Fixtures.ENV;
            api.on(env + "/instances", page())
                    .on(env + "/processes", page(Fixtures.process(2, 1, 0, "")))
                    .then(env + "/processes", 200, page(Fixtures.process(2, 2, 0, "")));
            assertThat(streamsOf(api, "wait", "env", "prod"))
                    .singleElement()
                    .asString()
                    .contains("after_event_id=48213");
        }
    }

    @Test
    void aTokenThatCannotReadEventsWaitsByPolling() throws IOException {
        try (StubApi api = new StubApi()) {
            String env = "GET " + ORG + "/envs/" + Fixtures.ENV;
            api.on(STREAM, 403, Fixtures.problem(403, "insufficient_scope", "the token is bound to an app", ""))
                    .on(env + "/instances", page())
                    .on(env + "/processes", page(Fixtures.process(2, 0, 0, "")))
                    .then(env + "/processes", 200, page(Fixtures.process(2, 1, 0, "")))
                    .then(env + "/processes", 200, page(Fixtures.process(2, 2, 0, "")));
            Invocation done = Invocation.run(api.url(), home, "", List.of("wait", "env", "prod"));
            assertThat(done.exit()).as(done.err()).isZero();
            assertThat(api.calls()).filteredOn(call -> call.startsWith(STREAM)).hasSize(1);
        }
    }
}
