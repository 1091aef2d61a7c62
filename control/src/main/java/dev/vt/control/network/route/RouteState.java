package dev.vt.control.network.route;

/** The lifecycle state of a route. */
sealed interface RouteState {
    record Absent() implements RouteState {}

    /** The route is not served until the challenge is in the DNS. */
    record Pending(RouteDefinition definition, String challenge) implements RouteState {}

    record Live(RouteDefinition definition) implements RouteState {}

    record Gone() implements RouteState {}
}
