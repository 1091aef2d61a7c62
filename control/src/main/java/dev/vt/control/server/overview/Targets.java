package dev.vt.control.server.overview;

import static java.util.Objects.requireNonNull;

import dev.vt.control.apps.AppsDomain;
import dev.vt.control.apps.project.Projects;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.org.Orgs;
import dev.vt.eventlog.Owner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks up the names of subjects and their parents. Used by one thread, for one request. */
final class Targets {
    private final StateReader state;
    private final AppsDomain apps;
    private final Map<Subject, Optional<Target>> targets = new HashMap<>();
    private final Map<String, String> orgNames = new HashMap<>();

    Targets(StateReader state, AppsDomain apps) {
        this.state = state;
        this.apps = apps;
    }

    /** Returns empty for an environment that was deleted. */
    Optional<Target> of(Subject subject) {
        return targets.computeIfAbsent(subject, this::lookUp);
    }

    private Optional<Target> lookUp(Subject subject) {
        Owner owner = subject.owner();
        String orgId = owner.orgId();
        String org = orgId == null ? null : orgNames.computeIfAbsent(orgId, this::orgName);
        if (subject.kind() != Subject.Kind.ENV) {
            return Optional.of(new Target(subject.kind(), subject.id(), subject.name(), org, null, null, null));
        }
        OrgScope scope = new OrgScope(requireNonNull(orgId));
        return apps.envs
                .find(scope, requireNonNull(owner.envId()))
                .filter(env -> !env.row().deleted())
                .map(env -> {
                    String app = apps.apps
                            .find(scope, requireNonNull(env.row().appId()))
                            .orElseThrow()
                            .name();
                    String project = new Projects(state)
                            .find(scope, requireNonNull(env.row().projectId()))
                            .orElseThrow()
                            .name();
                    return new Target(subject.kind(), env.id(), app + "/" + env.name(), org, project, app, env.name());
                });
    }

    private String orgName(String id) {
        return state.read(handle -> Orgs.namesById(handle, List.of(id))).getOrDefault(id, id);
    }
}
