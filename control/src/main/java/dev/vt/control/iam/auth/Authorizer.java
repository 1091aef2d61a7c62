package dev.vt.control.iam.auth;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Gate;
import dev.vt.control.framework.http.Location;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Applies {@link Permissions} to requests: looks up the resources that they name, and records which access was used. Thread-safe. */
public final class Authorizer {
    private final Owners owners;
    private final ResourceDirectory directory;
    private final LastUses uses;
    private final Consumer<Call> managed;

    /** @param managed throws if a call would change a resource that vt manages */
    public Authorizer(Owners owners, ResourceDirectory directory, LastUses uses, Consumer<Call> managed) {
        this.owners = owners;
        this.directory = directory;
        this.uses = uses;
        this.managed = managed;
    }

    Optional<Problem> refusal(Gate.AccessRequest request, Caller caller) {
        List<Location> named = new ArrayList<>();
        Optional<Problem> refusal = Permissions.refusal(request.endpoint(), caller, request.path(), id -> {
            Optional<Location> location = locate(caller, id);
            location.ifPresent(named::add);
            return location;
        });
        if (refusal.isPresent() || !(request.endpoint().access() instanceof Access.InOrg(String scope))) {
            return refusal;
        }
        String orgId = requireNonNull(request.path().get("org_id"));
        uses.record(orgId, caller.actor().id());
        caller.grantsIn(orgId).stream()
                .filter(grant -> grant.scopes().contains(scope))
                .filter(grant -> grant.location().isWholeOrg() || named.stream().anyMatch(grant.location()::contains))
                .forEach(grant -> uses.record(orgId, grant.id()));

        // An open stream on the org still filters by the grants that its caller had at admission.
        Caller admitted = request.admitted();
        if (admitted != null
                && named.isEmpty()
                && !admitted.reach(orgId, scope).parts().stream().allMatch(caller.reach(orgId, scope)::contains)) {
            return Optional.of(Problem.of(ErrorCode.INSUFFICIENT_SCOPE, "a grant that this stream used was revoked"));
        }
        return Optional.empty();
    }

    void checkReferences(Call call) {
        if (call.endpoint().access() instanceof Access.InOrg(String scope)
                && !call.org().reach().isWholeOrg()) {
            GrantPermissions.checkReferences(call, scope, id -> locate(call.caller(), id));
        }
        managed.accept(call);
    }

    /** The site of a resource matters only for grants, so other callers save that query. */
    private Optional<Location> locate(Caller caller, String id) {
        return caller.grants().isEmpty()
                ? owners.locate(id)
                : owners.find(id).map(owner -> directory.locate(owner, id));
    }
}
