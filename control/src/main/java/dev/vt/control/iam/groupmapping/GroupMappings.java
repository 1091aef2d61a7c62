package dev.vt.control.iam.groupmapping;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.grant.Assignment;
import dev.vt.control.iam.grant.Grants;
import dev.vt.control.iam.org.Orgs;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Turns a user's groups into grants. Thread-safe. */
public final class GroupMappings extends ResourceQueries<GroupMapping> {
    private final Grants grants;

    public GroupMappings(StateReader state, Grants grants) {
        super(state, GroupMapping.TYPE);
        this.grants = grants;
    }

    /** Whether an existing org maps one of the groups. */
    public boolean anyMatches(String providerId, List<String> groups) {
        Set<String> orgIds = of(providerId).stream()
                .filter(mapping -> mapping.matches(groups))
                .map(GroupMappings::orgId)
                .collect(Collectors.toSet());
        return state.read(handle -> Orgs.deletedAmong(handle, orgIds)).size() < orgIds.size();
    }

    /** Returns a number that increases whenever a mapping of the provider is created or deleted. */
    public long revision(String providerId) {
        return of(providerId).stream()
                .mapToLong(mapping -> mapping.row().resourceVersion())
                .sum();
    }

    /** Makes the user's grants from this provider match the groups. */
    public void apply(Draft draft, String providerId, String userId, String email, List<String> groups) {
        Map<String, Set<Assignment>> byOrg = new TreeMap<>();
        for (GroupMapping mapping : of(providerId)) {
            Set<Assignment> wanted = byOrg.computeIfAbsent(orgId(mapping), _ -> new HashSet<>());
            if (mapping.matches(groups)) {
                wanted.add(new Assignment(mapping.role(), mapping.resource()));
            }
        }
        byOrg.forEach((orgId, wanted) -> grants.sync(draft, orgId, userId, email, providerId, wanted));
    }

    /** Includes deleted mappings, whose grants must be revoked. */
    private List<GroupMapping> of(String providerId) {
        return select("provider_id = ?", providerId);
    }

    private static String orgId(GroupMapping mapping) {
        return Objects.requireNonNull(mapping.row().orgId());
    }
}
