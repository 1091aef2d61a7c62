package dev.vt.control.iam.member;

import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.Role;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import java.util.List;
import java.util.Optional;

/** The facade for org members: looks them up and adds an org's first owner. Thread-safe. */
public final class Members {
    private final StateReader state;

    public Members(StateReader state) {
        this.state = state;
    }

    /** Also finds a removed member. */
    Optional<Member> find(OrgScope org, String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM org_members WHERE org_id = :org AND id = :id")
                .bind("org", org.orgId())
                .bind("id", id)
                .map((row, context) -> Member.of(row))
                .findOne());
    }

    public List<Member> inOrg(String orgId) {
        return state.read(
                handle -> handle.select("SELECT * FROM org_members WHERE org_id = ? AND deleted_at IS NULL", orgId)
                        .map((row, _) -> Member.of(row))
                        .list());
    }

    /** Returns any owner of the org other than this member. */
    Optional<Member> otherOwner(OrgScope org, String memberId) {
        return state.read(handle -> handle.createQuery("""
                        SELECT * FROM org_members
                        WHERE org_id = :org AND id <> :id AND role = 'owner' AND deleted_at IS NULL
                        ORDER BY id LIMIT 1""")
                .bind("org", org.orgId())
                .bind("id", memberId)
                .map((row, context) -> Member.of(row))
                .findOne());
    }

    /** Adds the first owner to the batch that creates an org. */
    public void addFirstOwner(Draft draft, String orgId, String userId, String email) {
        add(draft, orgId, new MemberCommand.Add(userId, email, Role.OWNER), new MemberDecider.Facts(true, false));
    }

    /** @return the new member's id */
    static String add(Draft draft, String orgId, MemberCommand.Add command, MemberDecider.Facts facts) {
        String id = draft.newId("mem");
        AggregateKey member = Member.key(id);
        draft.expect(member, 0)
                .require(
                        new Precondition.Claim("org_member_email:" + orgId, command.email(), member),
                        ErrorCode.NAME_TAKEN,
                        "the org already has a member with this email address");
        draft.decided(
                MemberDecider.decide(new MemberState.Absent(), command, facts), event -> encode(orgId, id, event));
        draft.change(Change.create("member", id, command.email()));
        return id;
    }

    static NewEvent encode(String orgId, String id, MemberEvent event) {
        return MemberEvent.CODEC.encode(Member.key(id), Owner.org(orgId), event);
    }
}
