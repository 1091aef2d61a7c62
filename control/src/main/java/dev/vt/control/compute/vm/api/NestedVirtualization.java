package dev.vt.control.compute.vm.api;

import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.resource.Draft;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates the setting {@code nested_virtualization} of a request, and adds its change to a draft. */
final class NestedVirtualization {
    private NestedVirtualization() {}

    /** @param driver the driver that must run the new VM; null for any */
    static void setOnNew(Draft draft, String vmId, @Nullable String driver, @Nullable Boolean wanted) {
        if (Boolean.TRUE.equals(wanted)) {
            requireSupport(driver);
            draft.append(Vm.encode(vmId, new VmEvent.NestedSet(true)));
        }
    }

    /** Returns whether the setting changes. */
    static boolean change(Draft draft, Vm vm, @Nullable Boolean wanted) {
        if (wanted == null || wanted == vm.nested()) {
            return false;
        }
        if (wanted) {
            requireSupport(vm.requiredDriver());
        }
        if (vm.status() != VmStatus.STOPPED) {
            draft.refuse(Problem.of(
                            ErrorCode.VM_MUST_STOP,
                            "nested virtualization can be changed only while the VM is stopped; it is "
                                    + vm.status().word())
                    .withHint("vt vms stop " + vm.name())
                    .withDetails(Map.of("status", vm.status().word())));
        }
        draft.append(Vm.encode(vm.id(), new VmEvent.NestedSet(wanted)));
        return true;
    }

    private static void requireSupport(@Nullable String driver) {
        new Checks()
                .that(
                        !"firecracker".equals(driver),
                        "/nested_virtualization",
                        "is not supported by the driver firecracker: create the VM with --driver qemu")
                .done();
    }
}
