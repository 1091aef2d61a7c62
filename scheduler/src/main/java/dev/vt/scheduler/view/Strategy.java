package dev.vt.scheduler.view;

/** The strategy by which nodes are scored. */
public enum Strategy {
    SPREAD,
    BINPACK,
    MOST_FREE
}
