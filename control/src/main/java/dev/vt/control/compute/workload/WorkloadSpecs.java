package dev.vt.control.compute.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.apps.release.ReleaseImage.PlatformDigest;
import dev.vt.images.ImageReference;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.kernel.SharedVolumes;
import dev.vt.manifest.ProcessSpec;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@link WorkloadSpec} that an agent receives for an instance. Pure: the same instance must always give the
 * same bytes.
 */
public final class WorkloadSpecs {
    private static final String GATEWAY = "fe80::1";
    private static final int MTU = 1420;
    private static final int DEFAULT_MAX_RETRIES = 3;

    private WorkloadSpecs() {}

    /**
     * An allocated instance.
     *
     * @param resolver the address of the DNS resolver on its node
     * @param searchDomain the DNS search domain
     * @param arch the architecture of its node
     */
    public record Allocated(
            String orgId,
            String appId,
            String envId,
            String processType,
            String instanceId,
            String releaseId,
            @Nullable String deployId,
            @Nullable String secretsVersionId,
            String groupSpecHash,
            String overlayIpv6,
            String resolver,
            String searchDomain,
            String driver,
            String arch,
            List<WorkloadSpec.Mount> mounts) {
        public Allocated {
            mounts = List.copyOf(mounts);
        }
    }

    public static WorkloadSpec of(Allocated instance, EffectiveProcess.Found found) {
        WorkloadSpec unhashed = withHash(instance, found, "");
        ObjectNode document = (ObjectNode) Json.toTree(unhashed);
        document.remove("deploy_id");
        document.remove("spec_hash");
        document.remove("startup");
        document.withObjectProperty("lifecycle").remove("stop_signal_explicit");
        document.withObjectProperty("image").remove("pull_always");
        return withHash(instance, found, Digests.ofJson(document));
    }

    private static WorkloadSpec withHash(Allocated instance, EffectiveProcess.Found found, String specHash) {
        ProcessSpec process = found.process();
        return new WorkloadSpec(
                version(process),
                instance.orgId(),
                instance.appId(),
                instance.envId(),
                instance.processType(),
                instance.instanceId(),
                instance.releaseId(),
                instance.deployId(),
                found.manifestHash(),
                instance.groupSpecHash(),
                specHash,
                image(instance, found),
                new WorkloadSpec.Process(
                        process.command() == null ? List.of() : process.command(),
                        process.workdir(),
                        process.vars(),
                        process.user(),
                        process.prestart().stream()
                                .map(each -> new WorkloadSpec.Prestart(each.argv(), each.timeoutSeconds()))
                                .toList(),
                        process.args(),
                        process.files().stream()
                                .map(file -> new WorkloadSpec.File(file.path(), file.content(), file.executable()))
                                .toList(),
                        process.binds().stream()
                                .map(bind -> new WorkloadSpec.Bind(
                                        SharedVolumes.ROOT + bind.volume(),
                                        bind.subpath(),
                                        bind.path(),
                                        bind.readOnly(),
                                        bind.file(),
                                        bind.shared()))
                                .toList()),
                resources(process.resources()),
                new WorkloadSpec.Network(
                        instance.overlayIpv6(),
                        GATEWAY,
                        MTU,
                        List.of(instance.resolver()),
                        List.of(instance.searchDomain()),
                        process.ports().stream()
                                .map(port -> new WorkloadSpec.Port(port.name(), port.internal(), port.protocol()))
                                .toList()),
                health(process.health()),
                (instance.secretsVersionId() == null || process.servesVolumes())
                                && !process.secretsRequired()
                                && process.secretReferences().isEmpty()
                        ? null
                        : new WorkloadSpec.Secrets(
                                process.secretsRequired(),
                                instance.secretsVersionId(),
                                process.secretsEnv(),
                                process.secretsFiles(),
                                process.secretsOnly(),
                                process.secretReferences()),
                instance.mounts(),
                new WorkloadSpec.Lifecycle(
                        process.stop().signal(),
                        process.stop().graceSeconds(),
                        process.restart().policy(),
                        process.restart().maxRetries() == null
                                ? DEFAULT_MAX_RETRIES
                                : process.restart().maxRetries(),
                        process.restart().backoffSeconds(),
                        !process.stopSignalFromImage()
                                && process.stop().signal().equals("TERM"),
                        process.sleepAfterSeconds()),
                new WorkloadSpec.Boot(instance.driver(), null, "snapshot"),
                startup(found));
    }

    private static String version(ProcessSpec process) {
        if (process.servesVolumes() || !process.binds().isEmpty()) {
            return WorkloadSpec.V5;
        }
        if (process.ports().stream().anyMatch(ProcessSpec.Port::udp)) {
            return WorkloadSpec.V5;
        }
        if (!process.secretReferences().isEmpty()) {
            return WorkloadSpec.V4;
        }
        ProcessSpec.Health health = process.health();
        boolean newerCheck = health != null
                && !(health.headers().isEmpty() && health.command().isEmpty());
        if (newerCheck || !process.files().isEmpty() || process.secretsOnly() != null) {
            return WorkloadSpec.V3;
        }
        return process.args() != null || process.secretsEnv() || process.secretsFiles()
                ? WorkloadSpec.V2
                : WorkloadSpec.V1;
    }

    private static WorkloadSpec.@Nullable Startup startup(EffectiveProcess.Found found) {
        ProcessSpec process = found.process();
        if (process.ports().isEmpty() && process.health() == null) {
            return null;
        }
        return new WorkloadSpec.Startup(
                process.deploy().startupTimeoutSeconds(),
                found.ports().main(),
                found.ports().awaited(),
                found.ports().hostname());
    }

    private static WorkloadSpec.Image image(Allocated instance, EffectiveProcess.Found found) {
        ImageReference reference = ImageReference.parse(found.imageRef());
        String digest =
                found.platform(instance.arch()).map(PlatformDigest::digest).orElse(found.imageDigest());
        return new WorkloadSpec.Image(
                found.imageRef(),
                reference.host() + "/" + reference.path(),
                digest.equals(found.imageDigest()) ? null : found.imageDigest(),
                digest,
                "linux",
                instance.arch(),
                found.process().pullAlways());
    }

    private static WorkloadSpec.Resources resources(ProcessSpec.Resources resources) {
        int cpu = resources.cpuMillis();
        return new WorkloadSpec.Resources(
                cpu,
                resources.memoryBytes(),
                resources.diskBytes(),
                Math.max(1, Math.ceilDiv(cpu, 1000)),
                Math.clamp(cpu / 10, 1, 10_000));
    }

    private static WorkloadSpec.@Nullable Health health(ProcessSpec.@Nullable Health health) {
        return health == null
                ? null
                : new WorkloadSpec.Health(
                        health.type(),
                        Objects.requireNonNullElse(health.port(), 0),
                        health.path(),
                        health.intervalSeconds(),
                        health.timeoutSeconds(),
                        health.gracePeriodSeconds(),
                        health.successThreshold(),
                        health.failureThreshold(),
                        health.headers(),
                        health.command());
    }
}
