package dev.vt.control.network.route;

/** A requested change of a route. Hostnames are already normalized. */
sealed interface RouteCommand {
    record Create(RouteDefinition definition) implements RouteCommand {}

    /**
     * Changes a route.
     *
     * @param wanted the new definition, with the same kind, hostname, port and manager
     */
    record Update(RouteDefinition wanted) implements RouteCommand {}

    /** Records that the challenge was found in the DNS. */
    record Verify() implements RouteCommand {}

    record Delete() implements RouteCommand {}
}
