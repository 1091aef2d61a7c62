package dev.vt.control.network.route;

/** One change that brings an environment's routes in line with its manifest. */
public sealed interface RouteAction {
    record Create(RouteDefinition definition) implements RouteAction {}

    /**
     * Changes a route.
     *
     * @param wanted differs from the route only in mutable settings
     */
    record Update(Route route, RouteDefinition wanted) implements RouteAction {}

    record Delete(Route route) implements RouteAction {}
}
