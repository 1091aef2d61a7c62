package dev.vt.control.fleet.edge;

import org.jspecify.annotations.Nullable;

/** The commands that an edge accepts. */
sealed interface EdgeCommand {
    record Enroll(EdgeEvent.Enrolled enrolled) implements EdgeCommand {}

    /** Records a certificate for the edge's next key. The caller has authenticated the edge. */
    record Renew(EdgeEvent.CertificateRenewed renewed) implements EdgeCommand {}

    /** The edge has connected for the first time. */
    record Confirm() implements EdgeCommand {}

    /** The edge enrolled but did not connect in time. */
    record GiveUp() implements EdgeCommand {}

    record Admit(EdgeState.Admission wanted, @Nullable String reason) implements EdgeCommand {}
}
