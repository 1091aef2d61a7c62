package dev.vt.control.apps.registry;

import dev.vt.control.framework.http.Location;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.Owners;
import dev.vt.eventlog.Owner;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides which part of an org a repository belongs to. {@code ORG/ID/NAME} belongs to the project, app or environment with that id, and any other
 * repository to the whole org. A name would not do in place of the id: names can change, and those of apps are unique only in a project. Thread-safe.
 */
final class RepositoryLocations {
    private static final Pattern WITH_ID = Pattern.compile("[^/]+/((?:prj|app|env)_[0-9a-z]{26})/.+");

    private final Owners owners;

    RepositoryLocations(StateReader state) {
        this.owners = new Owners(state);
    }

    Location of(String orgId, String repository) {
        Matcher name = WITH_ID.matcher(repository);
        Optional<Owner> named = name.matches() ? owners.find(name.group(1)) : Optional.empty();
        return Location.of(named.filter(owner -> orgId.equals(owner.orgId())).orElse(Owner.org(orgId)));
    }
}
