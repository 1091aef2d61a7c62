package dev.vt.control.compute;

import dev.vt.api.node.NodePlan;
import dev.vt.control.apps.secret.SecretDelivery;
import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.log.LogForwarding;
import dev.vt.control.compute.vm.guest.UserDataVault;
import dev.vt.control.crypto.masterkey.MasterKeyUnavailableException;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.transport.machineapi.Sources;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.secrets.SecretBytes;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** Delivers an instance's secrets file, or a VM's user data, to the node that runs it. A delivery that cannot be audited is refused. */
record SecretFileDelivery(
        Instances instances,
        SecretDelivery delivery,
        LogForwarding forwarding,
        NodeVms vms,
        UserDataVault userData,
        SystemMutations mutations,
        ServerMetrics metrics)
        implements Sources.SecretFiles {
    @Override
    public Optional<byte[]> open(String nodeId, String instanceId, String versionId) {
        long begun = System.nanoTime();
        String reason = "failed";
        try {
            Optional<byte[]> file = deliver(nodeId, instanceId, versionId);
            reason = file.isPresent() ? "none" : "not_held";
            return file;
        } catch (ProblemException e) {
            reason = e.problem().code().code();
            throw e;
        } finally {
            metrics.time(
                    Families.SECRET_DELIVERY,
                    Duration.ofNanos(System.nanoTime() - begun),
                    reason.equals("none") ? "delivered" : "refused",
                    reason);
        }
    }

    private Optional<byte[]> deliver(String nodeId, String instanceId, String versionId) {
        Optional<String> forwarder = NodePlan.LogForwarder.name(instanceId);
        boolean isUserData = UserDataVault.isId(versionId);
        boolean holds = isUserData
                ? vms.hasUserData(nodeId, instanceId, versionId)
                : forwarder
                        .map(name -> forwarding.uses(name, versionId))
                        .orElseGet(() -> instances.holdsSecrets(nodeId, instanceId, versionId));
        Owner owner = instances
                .find(instanceId)
                .map(instance -> Owner.org(Objects.requireNonNull(instance.row().orgId())))
                .orElse(Owner.NONE);
        SystemMutations.Outcome audited = mutations.run(
                new Actor("node", nodeId),
                draft -> Audit.byMember(draft, owner, "secret.deliver", shortened(versionId), holds));
        if (audited instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            throw new ProblemException(problem);
        }
        if (!holds) {
            return Optional.empty();
        }
        if (isUserData) {
            return userData.open(versionId);
        }
        try {
            Optional<SecretBytes> opened =
                    forwarder.isPresent() ? forwarding.open(forwarder.get(), versionId) : delivery.open(versionId);
            return opened.map(file -> {
                try (SecretBytes bytes = file) {
                    // Closing wipes the revealed array, so return a copy.
                    return bytes.reveal().clone();
                }
            });
        } catch (MasterKeyUnavailableException e) {
            throw new ProblemException(Problem.of(ErrorCode.MASTER_KEY_UNAVAILABLE, "the master key is not available"));
        }
    }

    private static String shortened(String id) {
        return id.substring(0, Math.min(64, id.length()));
    }
}
