package dev.vt.cli.image;

import dev.vt.cli.core.OwnAccess;
import dev.vt.cli.core.Session;
import java.util.List;
import java.util.stream.Stream;

/** Finds where in the built-in registry a user may push who has that permission only by grants: below {@code ORG/ID}, for a granted resource. */
final class GrantedNamespace {
    private static final String PUSH = "releases:write";

    private record Selected(String id, String projectId) {}

    private GrantedNamespace() {}

    /** Returns the ID and a slash, or an empty string if the user needs no grant or has none. */
    static String prefix(Session session, String orgName) {
        List<String> granted =
                OwnAccess.ifVisible(() -> session.api().get("/v1/auth/whoami", "reading your grants")).stream()
                        .flatMap(who -> who.as(OwnAccess.class).orgs().stream())
                        .filter(org ->
                                org.name().equals(orgName) && !org.scopes().contains(PUSH))
                        .flatMap(org -> org.grants().stream())
                        .filter(grant -> grant.scopes().contains(PUSH)
                                && !grant.resource().startsWith("site_"))
                        .map(OwnAccess.Grant::resource)
                        .distinct()
                        .toList();
        if (granted.size() <= 1) {
            return granted.isEmpty() ? "" : granted.getFirst() + "/";
        }
        // The other users of a resource can pull from its namespace, so the choice must not be arbitrary.
        Selected app = session.target().app().as(Selected.class);
        return Stream.of(app.projectId(), app.id())
                        .filter(granted::contains)
                        .findFirst()
                        .orElseGet(
                                () -> session.target().env().as(Selected.class).id())
                + "/";
    }
}
