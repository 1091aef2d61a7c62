package dev.vt.control.deploy.rollout;

/** The state of a deploy. */
sealed interface DeployState {
    record Absent() implements DeployState {}

    record Started(DeployStatus status) implements DeployState {}
}
