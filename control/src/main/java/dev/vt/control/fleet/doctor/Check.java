package dev.vt.control.fleet.doctor;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import java.util.Optional;

/** The result of one check. */
@Ref("ClusterCheck")
record Check(
        @Doc("The topic: voters, nodes, disks, ports, clocks, versions, backups or redundancy.")
        String name,

        Verdict verdict,
        String text,

        @Doc("A command to run or a change to make; empty if there is nothing to do.")
        String fix,

        @JsonIgnore Subject subject) {
    Check(String name, Verdict verdict, String text, String fix) {
        this(name, verdict, text, fix, Subject.CLUSTER);
    }

    enum Verdict {
        OK,
        WARN,
        FAIL
    }

    static Check ok(String name, String text) {
        return new Check(name, Verdict.OK, text, "");
    }

    static Check warn(String name, String text, String fix) {
        return new Check(name, Verdict.WARN, text, fix);
    }

    static Check fail(String name, String text, String fix) {
        return new Check(name, Verdict.FAIL, text, fix);
    }

    Check about(Subject.Kind kind, String machineName) {
        return new Check(name, verdict, text, fix, Subject.inCluster(kind, null, machineName));
    }

    Optional<ActiveProblem> problem() {
        String code = "doctor_" + name;
        return switch (verdict) {
            case OK -> Optional.empty();
            case WARN -> Optional.of(ActiveProblem.warning(code, subject, text, null, fix));
            case FAIL -> Optional.of(ActiveProblem.error(code, subject, text, null, fix));
        };
    }
}
