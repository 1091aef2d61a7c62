package dev.vt.control.compute.vm.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.VmChanges;
import dev.vt.control.compute.vm.VmOperations;
import dev.vt.control.compute.vm.VmResponse;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.scheduling.VmCopies;
import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmDefinition;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmState;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * HTTP endpoints for templates. A template is a VM that never runs and from which other VMs are created.
 */
final class TemplateHandlers {
    record Body(@Nullable String name, @Nullable String vmId) {}

    /** The body of an update, as a JSON Merge Patch: null removes a label. */
    record Update(
            @Nullable String name,
            @Nullable Map<String, @Nullable String> labels,
            @JsonProperty("protected") @Nullable Boolean isProtected) {}

    private static final String PATH = "/v1/templates";
    private static final String ITEM = PATH + "/{template_id}";

    private final Mutations mutations;
    private final StateReader state;
    private final Vms vms;
    private final VmOperations operations;
    private final VmChanges changes;
    private final VmCopies copies;

    TemplateHandlers(Mutations mutations, StateReader state, Vms vms, VmOperations operations, VmCopies copies) {
        this.mutations = mutations;
        this.state = state;
        this.vms = vms;
        this.operations = operations;
        this.changes = new VmChanges(mutations, vms, true);
        this.copies = copies;
    }

    List<Endpoint> endpoints() {
        Access read = Access.operator("vms:read");
        Access write = Access.operator("vms:write");
        return List.of(
                Endpoint.list("templates.list", PATH, read, Set.of("name"), this::list),
                Endpoint.post("templates.create", PATH, write, this::create).audited(),
                Endpoint.get("templates.get", ITEM, read, changes::get),
                Endpoint.patch("templates.update", ITEM, write, this::update).audited(),
                Endpoint.delete("templates.delete", ITEM, write, this::delete).audited());
    }

    private Reply list(Call call) {
        return state.read(handle -> Vms.listTemplates()
                .filter(call, "name")
                .live()
                .page(call, handle, (row, context) -> RecordJson.write(VmResponse.Template.of(Vm.of(row)))));
    }

    private Reply create(Call call) {
        Body body = call.body(Body.class);
        new Checks().name("/name", body.name()).id("/vm_id", body.vmId(), "vm").done();
        return mutations.run(
                call,
                draft -> {
                    Vm vm = vms.find(Objects.requireNonNull(body.vmId()))
                            .filter(found -> found.status() != VmStatus.DELETED)
                            .orElseThrow(() ->
                                    new ProblemException(Problem.of(ErrorCode.NOT_FOUND, "the VM does not exist")));
                    vms.disks(vm.id()).stream()
                            .findFirst()
                            .ifPresent(disk -> draft.refuse(Problem.of(
                                            ErrorCode.IN_USE,
                                            "a template has only a root disk, but VM " + vm.name() + " has disk "
                                                    + disk.name() + " attached")
                                    .withHint("vt vms disks detach " + disk.name())));
                    String id = draft.newId(VmOperation.TEMPLATE);
                    String operation = draft.newId("op");
                    draft.expect(vm.key(), vm.row().resourceVersion())
                            .id("template", id)
                            .id("operation", operation)
                            .resource(id)
                            .created()
                            .waitFor("operation", operation);
                    VmOperation wanted = VmOperation.clone(operation, null, id);
                    VmState after = Vm.decide(draft, vm.id(), vm.state(), new VmCommand.Begin(wanted, null));
                    if (!after.equals(vm.state())) {
                        VmDefinition definition =
                                vm.definition().copied(Objects.requireNonNull(body.name()), vm.id(), true);
                        copies.add(draft, id, definition, vm, VmOperation.create(operation, vm.id()), false);
                        draft.change(Change.create("template", id, definition.name()));
                        Audit.allowed(draft, call, "templates.create", id);
                    }
                },
                changes::read);
    }

    private Reply update(Call call) {
        Update body = call.body(Update.class);
        return changes.update(call, body.name(), template -> {
            VmDefinition old = template.definition();
            String name = Objects.requireNonNullElse(body.name(), old.name());
            Checks checks = new Checks().name("/name", name);
            Map<String, String> labels = VmChanges.labels(old.labels(), body.labels(), checks);
            checks.done();
            return new VmCommand.Update(new VmEvent.Updated(
                    name,
                    old.command(),
                    old.resources(),
                    labels,
                    Objects.requireNonNullElse(body.isProtected(), old.isProtected())));
        });
    }

    private Reply delete(Call call) {
        List<String> users = operations.creatingFrom(changes.find(call).id());
        if (!users.isEmpty()) {
            throw new ProblemException(
                    Problem.of(ErrorCode.IN_USE, "the template is in use: VMs are being created from it")
                            .withDetails(Map.of("users", users)));
        }
        return changes.delete(call, false);
    }
}
