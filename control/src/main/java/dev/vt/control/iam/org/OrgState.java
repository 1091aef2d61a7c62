package dev.vt.control.iam.org;

/** The state of an org. */
sealed interface OrgState {
    record Absent() implements OrgState {}

    record Live(String name, String billingEmail, boolean developersMayExec) implements OrgState {}

    record Gone() implements OrgState {}
}
