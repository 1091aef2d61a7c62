package dev.vt.control.network.route;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.network.route.RouteDefinition.Target;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;

/** Validates the standalone VMs that requests name as targets. Thread-safe. */
record VmTargets(Vms vms) {
    /** A VM belongs to the cluster, so the members of an org cannot expose its ports. */
    static void requireOperator(Call call) {
        if (!call.caller().mayOperate("vms:write")) {
            throw new ProblemException(Problem.of(
                    ErrorCode.FORBIDDEN,
                    "creating or changing a route to a VM needs an operator with the scope vms:write"));
        }
    }

    /** Returns the id if it is that of an existing VM. */
    String require(String vmId) {
        if (!exists(vmId)) {
            throw Refusals.notFound();
        }
        return vmId;
    }

    Target target(String vmId, JsonNode port) {
        new Checks()
                .that(exists(vmId), "/target_vm_id", "must be the id of an existing VM; see vt vms list")
                .that(
                        port.isInt() && port.intValue() >= 1 && port.intValue() <= 65_535,
                        "/target/port",
                        "must be a number from 1 to 65535, because the ports of a VM have no names")
                .done();
        return Target.ofVm(vmId, port.intValue());
    }

    private boolean exists(String vmId) {
        return vms.find(vmId)
                .filter(vm -> !vm.definition().isTemplate())
                .filter(vm -> vm.status() != VmStatus.DELETING && vm.status() != VmStatus.DELETED)
                .isPresent();
    }
}
