package dev.vt.control.iam.orgpolicy;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import java.util.List;

/** Something that exists and that a policy refuses or does not cover. */
@Ref("OrgPolicyViolation")
public record Violation(
        @Doc("A user, token or environment.") String subject, String detail) {
    /** Finds the violations in one part of an org. */
    @FunctionalInterface
    public interface Source {
        List<Violation> violations(String orgId, OrgPolicy policy);
    }
}
