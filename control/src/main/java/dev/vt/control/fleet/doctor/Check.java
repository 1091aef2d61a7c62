package dev.vt.control.fleet.doctor;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;

/** The result of one check. */
@Ref("ClusterCheck")
record Check(
        @Doc("The topic: voters, nodes, disks, ports, clocks, versions or backups.")
        String name,

        Verdict verdict,
        String text,

        @Doc("A command to run or a change to make; empty if there is nothing to do.")
        String fix) {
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
}
