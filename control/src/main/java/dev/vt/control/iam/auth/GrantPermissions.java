package dev.vt.control.iam.auth;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.HeldGrant;
import dev.vt.control.framework.http.Location;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Reach;
import dev.vt.control.framework.http.Refusals;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Ids;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Decides the requests of a caller who has grants in an org, but lacks the endpoint's scope on the whole org. Pure. */
final class GrantPermissions {
    private GrantPermissions() {}

    /** @param named the resources in the path, by id */
    static Optional<Problem> refusal(
            Endpoint endpoint, String scope, Caller caller, String orgId, Map<String, Location> named) {
        if (!named.entrySet().stream().allMatch(each -> isVisible(caller, each.getKey(), each.getValue()))) {
            return Optional.of(Refusals.notFound().problem());
        }
        Optional<GrantRules.Rule> rule = GrantRules.of(endpoint);
        if (rule.isEmpty() || endpoint.safeguards().ownerOnly()) {
            return Optional.of(insufficient(scope, "the whole org"));
        }
        Reach reach = caller.reach(orgId, scope);
        boolean allowed = !reach.isEmpty()
                && switch (rule.get()) {
                    case INSIDE, CREATE, FILTERED -> named.values().stream().allMatch(reach::contains);
                    case PARENT ->
                        named.entrySet().stream()
                                .allMatch(each -> reach.containsOrHasParent(each.getKey(), each.getValue()));
                    case UPLOAD -> reach.parts().stream().anyMatch(part -> part.siteId() != null);
                };
        return allowed ? Optional.empty() : Optional.of(insufficient(scope, "this resource"));
    }

    /**
     * Requires the endpoint's scope on each resource of the org that the query or the body names. The handler refuses ids that are unknown or
     * belong to another org, as it does for every caller.
     */
    static void checkReferences(Call call, String scope, Function<String, Optional<Location>> locations) {
        GrantRules.Rule rule = GrantRules.of(call.endpoint()).orElseThrow();
        if (rule == GrantRules.Rule.FILTERED || rule == GrantRules.Rule.UPLOAD) {
            return;
        }
        OrgScope org = call.org();
        List<Reference> references = Reference.inQueryAndBody(call);
        Optional<String> parentField = GrantRules.parentField(call.endpoint());
        if (parentField.isPresent()
                && references.stream().noneMatch(each -> each.field().equals(parentField.get()))) {
            throw new ProblemException(
                    insufficient(scope, "the whole org, unless the request has a valid " + parentField.get()));
        }
        for (Reference reference : references) {
            Location location = locations.apply(reference.id()).orElse(null);
            if (location == null || !org.orgId().equals(location.owner().orgId())) {
                continue;
            }
            if (!isVisible(call.caller(), reference.id(), location)) {
                throw Refusals.notFound();
            }
            boolean allowed = Ids.isValid("rel", reference.id())
                    ? org.reach().containsOrHasParent(reference.id(), location)
                    : org.reach().contains(location);
            if (!allowed) {
                throw new ProblemException(insufficient(scope, reference.id()));
            }
        }
    }

    /** Whether the caller may know that a resource exists. */
    private static boolean isVisible(Caller caller, String id, Location location) {
        String orgId = requireNonNull(location.owner().orgId());
        return !caller.orgScopes().getOrDefault(orgId, Set.of()).isEmpty()
                || new Reach(caller.grantsIn(orgId).stream()
                                .map(HeldGrant::location)
                                .toList())
                        .containsOrHasParent(id, location);
    }

    private static Problem insufficient(String scope, String where) {
        return Problem.of(ErrorCode.INSUFFICIENT_SCOPE, "the scope " + scope + " is required on " + where)
                .withDetails(Map.of("scope", scope))
                .withHint("vt auth status");
    }
}
