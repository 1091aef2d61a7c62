package dev.vt.control.compute.vm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmState;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.fleet.node.NodeLabels;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The request handling that VMs and templates share: look up, decide, append and respond. Thread-safe. */
public final class VmChanges {
    private final Mutations mutations;
    private final Vms vms;
    private final boolean templates;
    private final String kind;

    public VmChanges(Mutations mutations, Vms vms, boolean templates) {
        this.mutations = mutations;
        this.vms = vms;
        this.templates = templates;
        this.kind = templates ? "template" : "vm";
    }

    /** Adds further content to the batch of an accepted command. */
    public @FunctionalInterface interface Accepted {
        void add(Draft draft, Vm vm, VmState after);
    }

    /** Returns the VM or template that the path names, even if it is deleted. */
    public Vm find(Call call) {
        return vms.find(call.pathParameter(kind + "_id"))
                .filter(vm -> vm.definition().isTemplate() == templates)
                .orElseThrow(Refusals::notFound);
    }

    /** A VM that is being deleted stays visible until its node has freed the disk. */
    public Reply get(Call call) {
        return Reply.resource(read(find(call).id()).orElseThrow(Refusals::deleted));
    }

    public Optional<ObjectNode> read(String id) {
        return vms.find(id)
                .filter(vm -> vm.status() != VmStatus.DELETED)
                .map(vm -> templates ? RecordJson.write(VmResponse.Template.of(vm)) : vms.show(vm));
    }

    public Reply change(Call call, Function<Vm, VmCommand> command, Accepted accepted) {
        return change(call, command, (draft, vm) -> false, accepted);
    }

    /** @param settings adds changes that are not part of {@link VmState}, and returns whether there were any */
    private Reply change(
            Call call, Function<Vm, VmCommand> command, BiPredicate<Draft, Vm> settings, Accepted accepted) {
        return mutations.run(
                call,
                draft -> {
                    Vm vm = find(call);
                    draft.target(vm.key(), vm.row().resourceVersion())
                            .id(kind, vm.id())
                            .resource(vm.id());
                    VmState after = Vm.decide(draft, vm.id(), vm.state(), command.apply(vm));
                    if (settings.test(draft, vm) || !after.equals(vm.state())) {
                        accepted.add(draft, vm, after);
                        Audit.allowed(draft, call, call.endpoint().operation(), vm.id());
                    }
                },
                this::read);
    }

    public Reply update(Call call, @Nullable String name, Function<Vm, VmCommand> command) {
        return update(call, name, command, (draft, vm) -> false);
    }

    public Reply update(
            Call call, @Nullable String name, Function<Vm, VmCommand> command, BiPredicate<Draft, Vm> settings) {
        return change(call, command, settings, (draft, vm, after) -> {
            if (name != null && !name.equals(vm.name())) {
                draft.require(vm.releaseName());
                claimName(draft, vm.id(), name, templates);
            }
            draft.change(Change.update(kind, vm.id(), name == null ? vm.name() : name, "updated"));
        });
    }

    public Reply delete(Call call, boolean forced) {
        return change(call, vm -> new VmCommand.Delete(forced), (draft, vm, after) -> {
            draft.require(after instanceof VmState.Gone ? new Precondition.ReleaseAll(vm.key()) : vm.releaseName());
            draft.change(Change.delete(kind, vm.id(), vm.name()));
        });
    }

    public static void claimName(Draft draft, String id, String name, boolean template) {
        draft.require(
                new Precondition.Claim(Vm.nameScope(template), name, Vm.key(id)),
                ErrorCode.NAME_TAKEN,
                "another " + (template ? "template" : "VM") + " is already named " + name);
    }

    /** Applies a JSON Merge Patch to labels: null removes a label. */
    public static Map<String, String> labels(
            Map<String, String> old, @Nullable Map<String, @Nullable String> wanted, Checks checks) {
        Map<String, String> labels = new TreeMap<>(old);
        if (wanted != null) {
            wanted.forEach((key, value) -> {
                if (value == null) {
                    labels.remove(key);
                } else {
                    labels.put(key, value);
                }
            });
        }
        NodeLabels.check(checks, "/labels", labels);
        return labels;
    }
}
