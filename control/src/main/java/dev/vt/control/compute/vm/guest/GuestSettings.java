package dev.vt.control.compute.vm.guest;

import dev.vt.control.apps.release.ReleaseImage;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.state.VmDecider;
import dev.vt.control.compute.vm.state.VmDefinition;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmGuest;
import dev.vt.control.compute.vm.state.VmImage;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.resource.Draft;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Validates the fields {@code user_data} and {@code iso} of a request, and adds their change to a draft. Thread-safe. */
public final class GuestSettings {
    /**
     * The checked fields of a request.
     *
     * @param userData null if unchanged; empty to remove it
     * @param iso null if unchanged or ejected
     */
    public record Wanted(@Nullable String userData, VmGuest.@Nullable Iso iso, boolean eject) {
        @Override
        public String toString() {
            return "Wanted[redacted]";
        }
    }

    private final UserDataVault vault;
    private final Function<String, ReleaseImage> images;

    /** @param images resolves an image reference on behalf of an operator */
    public GuestSettings(UserDataVault vault, Function<String, ReleaseImage> images) {
        this.vault = vault;
        this.images = images;
    }

    /** Checks the fields and resolves the ISO. An absent field is unchanged, and null or an empty string removes the setting. */
    public Wanted read(Call call, @Nullable String userData, @Nullable String iso) {
        Checks checks = new Checks().text("/iso", iso, 512);
        String text = UserDataText.normalized(Objects.requireNonNullElse(userData, ""));
        if (!text.isEmpty()) {
            UserDataText.problem(text).ifPresent(problem -> checks.error("/user_data", "invalid", problem));
        }
        checks.done();
        boolean inserts = iso != null && !iso.isEmpty();
        return new Wanted(
                call.bodyObject().has("user_data") ? UserDataText.withoutLeadingBlankLines(text) : null,
                inserts ? resolve(Objects.requireNonNull(iso)) : null,
                !inserts && call.bodyObject().has("iso"));
    }

    private VmGuest.Iso resolve(String reference) {
        ReleaseImage image = images.apply(reference);
        VmImage pinned = new VmImage(reference, image.digest(), image.platforms(), null, List.of());
        return new VmGuest.Iso(reference, image.digest(), pinned.digestFor(VmImage.FIRMWARE_ARCH));
    }

    /** @param inherited the settings that the new VM has from its template */
    public void setOnNew(Draft draft, String vmId, VmDefinition definition, VmGuest inherited, Wanted wanted) {
        VmGuest next = applied(draft, definition, inherited, wanted);
        if (!next.equals(inherited)) {
            draft.append(Vm.encode(vmId, new VmEvent.GuestSet(next)));
        }
    }

    /** Returns whether the settings change. Only ejecting is possible while the VM is not stopped. */
    public boolean change(Draft draft, Vm vm, Wanted wanted) {
        VmGuest next = applied(draft, vm.definition(), vm.guest(), wanted);
        if (next.equals(vm.guest())) {
            return false;
        }
        VmOperation operation = vm.operation();
        if (operation != null) {
            // Both nodes of a migration must build the same machine.
            draft.refuse(VmDecider.busyProblem(operation));
        } else if (vm.status() != VmStatus.STOPPED && !next.equals(vm.guest().withIso(null))) {
            draft.refuse(Problem.of(
                            ErrorCode.VM_MUST_STOP,
                            "user data can be changed and an ISO inserted only while the VM is stopped; it is "
                                    + vm.status().word())
                    .withHint("vt vms stop " + vm.name())
                    .withDetails(Map.of("status", vm.status().word())));
        }
        draft.append(Vm.encode(vm.id(), new VmEvent.GuestSet(next)));
        return true;
    }

    private VmGuest applied(Draft draft, VmDefinition definition, VmGuest old, Wanted wanted) {
        String text = wanted.userData();
        boolean firmware = definition.image().firmware() != null;
        new Checks()
                .that(
                        firmware || text == null || text.isEmpty(),
                        "/user_data",
                        "requires firmware: only a VM that boots its own disk runs cloud-init")
                .that(
                        firmware || wanted.iso() == null,
                        "/iso",
                        "requires firmware: only a VM that boots its own disk has a CD-ROM drive")
                .done();
        VmGuest next = wanted.iso() != null || wanted.eject() ? old.withIso(wanted.iso()) : old;
        return text == null ? next : next.withUserData(stored(draft, old.userData(), text));
    }

    /** The same text again is no change, because a new revision makes cloud-init run again. */
    private VmGuest.UserData stored(Draft draft, VmGuest.UserData old, String text) {
        if (text.isEmpty()) {
            return old.removed();
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        boolean same = Optional.ofNullable(old.id())
                .flatMap(vault::open)
                .filter(known -> Arrays.equals(known, bytes))
                .isPresent();
        return same ? old : new VmGuest.UserData(vault.put(draft, text), bytes.length, old.revision() + 1);
    }
}
