package dev.vt.control.iam.review;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.user.User;
import dev.vt.control.iam.user.Users;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;

/** Serves the access report and its sign-offs. */
public final class ReviewFeature extends ResourceFeature<AccessReview, ReviewEvent> {
    record Create(
            @Doc("The digest of the report that was reviewed.") @Text(pattern = "^[0-9a-f]{64}$")
            String digest,

            @OmitEmpty @Text(max = 1000) String note) {}

    private static final String PATH = "/v1/orgs/{org_id}/access-reviews";
    private static final Access READ = Access.org("audit:read");

    private final AccessReports reports;
    private final Users users;

    public ReviewFeature(ServerContext context, AccessReports reports, Users users) {
        super(context, AccessReview.TYPE, ReviewEvent.CODEC, new ReviewProjection());
        this.reports = reports;
        this.users = users;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get(
                                "access_reviews.report",
                                "/v1/orgs/{org_id}/access-report",
                                READ,
                                call -> Reply.ok(
                                        RecordJson.write(reports.of(call.org().orgId()))))
                        .withSignature(new Signature(
                                "List all members, grants and service principals with their last use",
                                Signature.Kind.GET,
                                null,
                                AccessReport.class)),
                list("List the sign-offs of access reports", PATH, READ, _ -> all()),
                create(
                                "Sign off the current access report",
                                PATH,
                                Access.org("orgs:admin"),
                                Create.class,
                                this::onCreate)
                        .audited()
                        .withStepUp());
    }

    private void onCreate(Call call, Draft draft, Create body) {
        User reviewer = users.find(call.caller().actor().id())
                .orElseThrow(() -> new ProblemException(
                        Problem.of(ErrorCode.FORBIDDEN, "a service principal cannot sign off an access review")
                                .withHint("vt auth login")));
        AccessReport report = reports.of(call.org().orgId());
        if (!report.digest().equals(body.digest())) {
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_STATE, "access has changed since this report was read")
                            .withHint("vt orgs reviews report"));
        }
        Edit<ReviewEvent> edit = add(draft, call.org(), reviewer.email());
        edit.create(new ReviewEvent.Created(
                reviewer.email(), report.digest(), report.entries().size(), body.note()));
        Audit.allowed(draft, call, "access_reviews.create", edit.key().id());
    }
}
