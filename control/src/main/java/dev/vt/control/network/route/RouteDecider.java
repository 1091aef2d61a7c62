package dev.vt.control.network.route;

import static dev.vt.control.framework.resource.Edit.changed;

import dev.vt.control.framework.http.Refusals;
import dev.vt.control.network.route.RouteEvent.Updated;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides a route command: returns the events to append, or a refusal. A pure function of the state, the command and
 * the facts.
 */
final class RouteDecider {
    /**
     * The inputs of a decision that are not part of the route's state.
     *
     * @param declaredPorts the ports that the target declares; null if the environment has no such process type
     * @param ipv4Enabled whether the environment has the IPv4 add-on
     * @param hostnameTaken whether the views show that the hostname cannot be shared with its users, or that it is reserved for
     *     another org. The claim in the batch is authoritative; this only reports the conflict ahead of other problems
     * @param sharesIpv4 whether all servers know that L4 routes can share the edges' IPv4 addresses
     * @param challenge the value that must appear in the DNS before the hostname is served; null if none
     */
    record Facts(
            @Nullable Set<Integer> declaredPorts,
            boolean ipv4Enabled,
            boolean hostnameTaken,
            PortPolicy ports,
            boolean sharesIpv4,
            @Nullable String challenge) {
        Facts(@Nullable Set<Integer> declaredPorts, boolean ipv4Enabled) {
            this(declaredPorts, ipv4Enabled, false, PortPolicy.BUILT_IN, false, null);
        }
    }

    private RouteDecider() {}

    static Decision<RouteEvent> decide(RouteState state, RouteCommand command, Facts facts) {
        return switch (command) {
            case RouteCommand.Create(RouteDefinition definition) -> {
                Problem problem = problem(definition, facts);
                yield switch (state) {
                    case RouteState.Absent() ->
                        problem == null
                                ? Decision.accept(new RouteEvent.Created(
                                        definition, facts.challenge(), facts.sharesIpv4() && !definition.http()))
                                : Decision.refuse(problem);
                    case RouteState.Pending pending ->
                        Decision.refuse(ErrorCode.INVALID_STATE, "the route already exists");
                    case RouteState.Live live -> Decision.refuse(ErrorCode.INVALID_STATE, "the route already exists");
                    case RouteState.Gone() -> Decision.refuse(Refusals.deletedProblem());
                };
            }
            case RouteCommand.Update(RouteDefinition wanted) ->
                switch (state) {
                    case RouteState.Absent() -> Decision.refuse(ErrorCode.NOT_FOUND, "there is no such route");
                    case RouteState.Pending(RouteDefinition old, String challenge) -> update(old, wanted, facts);
                    case RouteState.Live(RouteDefinition old) -> update(old, wanted, facts);
                    case RouteState.Gone() -> Decision.refuse(Refusals.deletedProblem());
                };
            case RouteCommand.Verify() ->
                switch (state) {
                    case RouteState.Pending pending -> Decision.accept(new RouteEvent.Verified());
                    case RouteState.Absent absent -> Decision.refuse(ErrorCode.NOT_FOUND, "there is no such route");
                    case RouteState.Live live -> Decision.unchanged();
                    case RouteState.Gone gone -> Decision.unchanged();
                };
            case RouteCommand.Delete() ->
                switch (state) {
                    case RouteState.Absent() -> Decision.refuse(ErrorCode.NOT_FOUND, "there is no such route");
                    case RouteState.Pending pending -> Decision.accept(new RouteEvent.Deleted());
                    case RouteState.Live live -> Decision.accept(new RouteEvent.Deleted());
                    case RouteState.Gone() -> Decision.unchanged();
                };
        };
    }

    private static Decision<RouteEvent> update(RouteDefinition old, RouteDefinition wanted, Facts facts) {
        if (old.equals(wanted)) {
            return Decision.unchanged();
        }
        Problem problem = problem(wanted, facts);
        return problem != null
                ? Decision.refuse(problem)
                : Decision.accept(new Updated(
                        changed(old.target(), wanted.target()),
                        changed(old.proxyProtocol(), wanted.proxyProtocol()),
                        changed(old.backendExpectsProxyProtocol(), wanted.backendExpectsProxyProtocol()),
                        changed(old.proxyTlvs(), wanted.proxyTlvs()),
                        changed(old.ipv4(), wanted.ipv4()),
                        changed(old.allowNoSni(), wanted.allowNoSni()),
                        changed(old.balance(), wanted.balance()),
                        changed(old.maxConnections(), wanted.maxConnections()),
                        changed(old.terminateOnDelete(), wanted.terminateOnDelete()),
                        changed(old.optionsOrNone(), wanted.optionsOrNone())));
    }

    /** Checks the rules that concern this route alone. Conflicts between routes are detected by claims. */
    private static @Nullable Problem problem(RouteDefinition route, Facts facts) {
        if (facts.hostnameTaken() && route.hostname() != null) {
            return hostnameTaken(route.hostname());
        }
        Problem denied = facts.ports().problem(route);
        if (denied != null) {
            return denied;
        }
        Set<Integer> declared = facts.declaredPorts();
        if (declared == null) {
            return Problem.of(
                            ErrorCode.UNKNOWN_PROCESS_TYPE,
                            "the environment has no process type "
                                    + route.target().processType())
                    .withHint("vt deploy");
        }
        if (!declared.contains(route.target().port())) {
            return Problem.of(
                    ErrorCode.BACKEND_PORT_UNDECLARED,
                    "process " + route.target().processType() + " declares no " + (route.udp() ? "UDP port " : "port ")
                            + route.target().port());
        }
        if (route.udp() && (route.proxyProtocol().equals("v2") || route.allowNoSni())) {
            return Problem.of(ErrorCode.INVALID_ARGUMENT, "proxy_protocol and allow_no_sni do not apply to udp routes");
        }
        if (route.proxyProtocol().equals("v2") && !route.backendExpectsProxyProtocol()) {
            return Problem.of(
                    ErrorCode.PROXY_ACK_REQUIRED,
                    "proxy_protocol v2 needs backend_expects_proxy_protocol: true; otherwise the process would read the"
                            + " header as data");
        }
        if (route.ipv4().equals("required") && !facts.ipv4Enabled()) {
            return Problem.of(ErrorCode.IPV4_NOT_ENABLED, "the environment has no IPv4 address")
                    .withHint("vt envs ipv4 enable, or ipv4 = \"also\"");
        }
        return null;
    }

    /** The message must not reveal who has the hostname. */
    static Problem hostnameTaken(String hostname) {
        return Problem.of(ErrorCode.HOSTNAME_TAKEN, "hostname " + hostname + " is already in use")
                .withHint("choose another name, or delete the route that holds it");
    }
}
