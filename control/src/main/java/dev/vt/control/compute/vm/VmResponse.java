package dev.vt.control.compute.vm;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.ALWAYS;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.compute.vm.state.VmDefinition;
import dev.vt.control.compute.vm.state.VmDesired;
import dev.vt.control.compute.vm.state.VmGuest;
import dev.vt.control.compute.vm.state.VmImage;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmPlacementSettings;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.scheduler.view.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A standalone VM in the API.
 *
 * @param status a {@link VmStatus}, or {@code unknown} while its node does not report
 * @param driver the driver that runs it, or before its first start the requested one
 */
public record VmResponse(
        @JsonUnwrapped AggregateRow row,
        @JsonUnwrapped Definition definition,
        @JsonInclude(ALWAYS) @Nullable String policy,
        boolean preemptible,
        @JsonInclude(ALWAYS) @Nullable String requestedNodeId,
        @JsonInclude(ALWAYS) @Nullable String preemptedBy,
        boolean nestedVirtualization,
        @JsonInclude(ALWAYS) @Nullable UserData userData,
        @JsonInclude(ALWAYS) @Nullable Iso iso,
        @JsonInclude(ALWAYS) GuestAgents.@Nullable State guestAgent,
        VmDesired desiredState,
        String status,
        @JsonInclude(ALWAYS) @Nullable String reasonCode,
        @JsonInclude(ALWAYS) @Nullable String detail,
        @JsonInclude(ALWAYS) @Nullable Integer exitCode,
        Instant statusSince,
        int runEpoch,
        @JsonInclude(ALWAYS) @Nullable String nodeId,
        @JsonInclude(ALWAYS) @Nullable String driver,
        @JsonInclude(ALWAYS) @Nullable String overlayIpv6,
        @JsonInclude(ALWAYS) @Nullable String sourceId,
        @JsonInclude(ALWAYS) Vm.@Nullable RestoredFrom restoredFrom,
        @JsonInclude(ALWAYS) @Nullable Operation operation,
        @JsonInclude(ALWAYS) @Nullable FailedOperation failedOperation,
        VmHaStatus ha,
        VmProtection backup) {
    /** The fields that VMs and templates share. */
    record Definition(
            String name,
            Image image,
            List<String> command,
            Resources resources,
            Map<String, String> labels,
            @JsonProperty("protected") boolean guarded) {
        static Definition of(VmDefinition definition) {
            VmImage image = definition.image();
            List<String> sshKeys = image.firmware() == null ? null : image.sshKeys();
            return new Definition(
                    definition.name(),
                    new Image(image.ref(), image.digest(), image.firmware(), sshKeys),
                    definition.command(),
                    definition.resources(),
                    definition.labels(),
                    definition.isProtected());
        }
    }

    /** The last two fields are present only for an image that holds a bootable disk. */
    record Image(
            String ref,
            String digest,
            @Nullable String firmware,
            @Nullable List<String> sshKeys) {}

    record Operation(String id, VmOperation.Kind kind) {}

    /** The content is never returned. */
    record UserData(int sizeBytes, int revision) {
        static @Nullable UserData of(VmGuest.UserData stored) {
            return stored.id() == null ? null : new UserData(stored.sizeBytes(), stored.revision());
        }
    }

    record Iso(String ref, String digest) {
        static @Nullable Iso of(VmGuest.@Nullable Iso iso) {
            return iso == null ? null : new Iso(iso.ref(), iso.digest());
        }
    }

    /** @param nodeId the target of a migration */
    record FailedOperation(
            String id,
            String kind,
            @Nullable String nodeId,
            @Nullable String reasonCode,
            @Nullable String detail,
            Instant failedAt) {
        static FailedOperation of(VmOperations.View failed) {
            return new FailedOperation(
                    failed.row().id(),
                    failed.kind(),
                    failed.nodeId(),
                    failed.reasonCode(),
                    failed.detail(),
                    failed.row().updatedAt());
        }
    }

    /** A template in the API. */
    public record Template(
            @JsonUnwrapped AggregateRow row,
            @JsonUnwrapped Definition definition,
            String status,
            @JsonInclude(ALWAYS) @Nullable String reasonCode,
            @JsonInclude(ALWAYS) @Nullable String nodeId,
            @JsonInclude(ALWAYS) @Nullable String sourceId) {
        public static Template of(Vm vm) {
            VmLocation place = vm.place();
            return new Template(
                    vm.row(),
                    Definition.of(vm.definition()),
                    vm.status() == VmStatus.STOPPED ? "available" : vm.status().word(),
                    vm.reasonCode(),
                    place == null ? null : place.nodeId(),
                    vm.definition().sourceId());
        }
    }

    static VmResponse of(
            Vm vm,
            VmViews.KnownStatus known,
            VmHaStatus ha,
            VmProtection backup,
            GuestAgents.@Nullable State guestAgent,
            @Nullable FailedOperation failed) {
        VmPlacementSettings placement = vm.placement();
        VmLocation place = vm.place();
        VmOperation operation = vm.operation();
        return new VmResponse(
                vm.row(),
                Definition.of(vm.definition()),
                placement.policy(),
                placement.preemptible(),
                placement.nodeId(),
                placement.preemptedBy(),
                vm.nested(),
                UserData.of(vm.guest().userData()),
                Iso.of(vm.guest().iso()),
                guestAgent,
                vm.desired(),
                known.status(),
                known.reasonCode(),
                known.detail(),
                vm.exitCode(),
                vm.statusSince(),
                vm.runEpoch(),
                place == null ? null : place.nodeId(),
                place == null ? vm.definition().driver() : place.driver(),
                place == null ? null : place.overlayIpv6(),
                vm.definition().sourceId(),
                vm.restoredFrom(),
                operation == null ? null : new Operation(operation.id(), operation.kind()),
                failed,
                ha,
                backup);
    }
}
