package dev.vt.control.iam.orgpolicy;

import dev.vt.control.iam.grant.Grants;
import dev.vt.control.iam.member.Members;
import dev.vt.control.iam.token.Tokens;
import dev.vt.control.iam.user.User;
import dev.vt.control.iam.user.Users;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the users and tokens that a policy refuses. Thread-safe. */
public record UserViolations(
        OrgPolicies policies, Members members, Grants grants, Users users, Tokens tokens, Clock clock)
        implements Violation.Source {
    @Override
    public List<Violation> violations(String orgId, OrgPolicy policy) {
        Instant now = clock.instant();
        List<Violation> found = new ArrayList<>();
        for (User user : usersOf(orgId)) {
            policies.signInRefusal(policy, user.id(), user.operator())
                    .ifPresent(problem -> found.add(new Violation(user.email(), problem.detail())));
            tokens.oldestCreatedAt(user.id(), now)
                    .flatMap(createdAt -> policy.ageRefusal(createdAt, now))
                    .ifPresent(problem -> found.add(new Violation("a token of " + user.email(), problem.detail())));
        }
        return found;
    }

    private List<User> usersOf(String orgId) {
        return Stream.concat(
                        members.inOrg(orgId).stream()
                                .map(member -> member.userId() == null
                                        ? users.byEmail(member.email())
                                        : users.find(member.userId())),
                        grants.inOrg(orgId).stream().map(grant -> users.find(grant.userId())))
                .flatMap(Optional::stream)
                .filter(user -> !user.disabled())
                .distinct()
                .sorted(Comparator.comparing(User::email))
                .toList();
    }
}
