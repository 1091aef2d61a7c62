package dev.vt.cli.apply;

/** Compares one type of resource with the project file, and adds the steps that remove the difference. Pure: only a step's action does I/O. */
@FunctionalInterface
interface ResourcePlanner {
    void plan(ProjectState state, ProjectPlan plan);
}
