package dev.vt.control.server.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Location;
import dev.vt.control.framework.http.TokenBinding;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.Subject;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Owner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SourceReaderTest {
    private static final Owner PROD = new Owner("org_a", "prj_1", "app_1", "env_1");
    private static final Owner STAGING = new Owner("org_a", "prj_1", "app_1", "env_2");
    private static final Set<String> SCOPES = Set.of("envs:read", "sites:read", "vms:read");

    private static final List<OverviewSource> SOURCES = List.of(
            source(
                    "deploys",
                    Access.org("envs:read"),
                    problem("prod", PROD),
                    problem("staging", STAGING),
                    problem("foreign", Owner.org("org_b"))),
            source("sites", Access.org("sites:read"), problem("site", Owner.org("org_a"))),
            source("VMs", Access.operator("vms:read"), problem("vm", Owner.NONE)));

    private static ActiveProblem problem(String code, Owner owner) {
        return ActiveProblem.warning(code, new Subject(Subject.Kind.VOLUME, null, code, owner), code, null, "");
    }

    private static OverviewSource source(String name, Access access, ActiveProblem... problems) {
        return OverviewSource.problems(name, access, () -> List.of(problems));
    }

    private static Caller caller(Set<String> scopes, boolean operator, @Nullable TokenBinding binding) {
        return new Caller(
                Actor.system("test"),
                "tok_1",
                scopes,
                operator,
                Map.of("org_a", SCOPES),
                Map.of(),
                binding,
                Instant.MAX,
                null,
                List.of(),
                Map.of());
    }

    private static ProblemList read(List<OverviewSource> sources, Caller caller) {
        return new SourceReader(
                        sources,
                        new Visibility(caller, Owner.NONE, (owner, _) -> Location.of(owner)),
                        subject ->
                                Optional.of(new Target(subject.kind(), null, subject.name(), null, null, null, null)))
                .problems();
    }

    private static List<String> codes(Caller caller) {
        return read(SOURCES, caller).items().stream()
                .map(ProblemList.Item::code)
                .toList();
    }

    @Test
    void callersSeeOnlyResourcesThatTheyMayRead() {
        assertThat(codes(caller(SCOPES, false, null))).containsExactly("prod", "staging", "site");
        assertThat(codes(caller(SCOPES, true, null))).containsExactly("prod", "staging", "site", "vm");
        assertThat(codes(caller(Set.of("sites:read"), true, null))).containsExactly("site");
        assertThat(codes(caller(SCOPES, true, new TokenBinding("env_1", PROD)))).containsExactly("prod");
        assertThat(read(SOURCES, caller(SCOPES, false, null)).checked()).containsExactly("deploys", "sites");
    }

    @Test
    void aFailingSourceIsNamedAndDoesNotHideTheOthers() {
        OverviewSource broken = OverviewSource.problems("pools", Access.operator("vms:read"), () -> {
            throw new IllegalStateException("no view");
        });

        ProblemList list = read(List.of(broken, SOURCES.getLast()), caller(SCOPES, true, null));

        assertThat(list.unreadable()).containsExactly("pools");
        assertThat(list.checked()).containsExactly("VMs");
        assertThat(list.items()).hasSize(1);
    }

    @Test
    void aLongListIsCutAfterErrorsAreSortedFirst() {
        List<ActiveProblem> many =
                new ArrayList<>(Collections.nCopies(SourceReader.MAX_ITEMS, problem("minor", Owner.NONE)));
        many.add(ActiveProblem.error("major", Subject.CLUSTER, "broken", null, ""));

        ProblemList list = read(
                List.of(OverviewSource.problems("VMs", Access.operator("vms:read"), () -> many)),
                caller(SCOPES, true, null));

        assertThat(list.items().getFirst().code()).isEqualTo("major");
        assertThat(list.omitted()).isEqualTo(1);
    }
}
