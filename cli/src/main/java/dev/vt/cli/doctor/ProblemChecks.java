package dev.vt.cli.doctor;

import dev.vt.cli.core.Session;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows the server's list of problems as checks. */
final class ProblemChecks {
    private static final String NAME = "problems";

    record Response(List<Problem> items, int omitted, List<String> checked, List<String> unreadable) {}

    record Problem(
            String severity,
            Resource target,
            String summary,
            @Nullable String detail,
            String fix) {
        DoctorCommand.Check check() {
            return new DoctorCommand.Check(
                    target.kind(),
                    severity.equals("error") ? "fail" : "warn",
                    summary + (detail == null ? "" : ": " + detail),
                    fix);
        }
    }

    record Resource(String kind) {}

    private ProblemChecks() {}

    static List<DoctorCommand.Check> all(Session session) {
        String path = session.target().filtered("/v1/problems");
        Response response = session.api().get(path, "listing problems").as(Response.class);
        List<DoctorCommand.Check> checks =
                new ArrayList<>(response.items().stream().map(Problem::check).toList());
        if (response.omitted() > 0) {
            checks.add(DoctorCommand.Check.warn(NAME, response.omitted() + " more problems are not shown", ""));
        }
        response.unreadable()
                .forEach(source -> checks.add(DoctorCommand.Check.fail(
                        NAME, "the server could not check " + source, "on the server: journalctl -u vt-server")));
        if (!checks.isEmpty()) {
            return checks;
        }
        return List.of(
                response.checked().isEmpty()
                        ? DoctorCommand.Check.warn(
                                NAME, "nothing was checked, because the token may read no resource", "vt auth status")
                        : DoctorCommand.Check.ok(NAME, "none in " + String.join("; ", response.checked())));
    }
}
