package dev.vt.control.apps.project;

/** What a project is, by its events. */
sealed interface ProjectState {
    record Absent() implements ProjectState {}

    record Live(String name, String description) implements ProjectState {}

    record Gone() implements ProjectState {}
}
