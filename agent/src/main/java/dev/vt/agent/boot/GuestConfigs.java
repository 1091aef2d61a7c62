package dev.vt.agent.boot;

import dev.vt.api.node.RunOnce;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.images.ImageConfig;
import dev.vt.images.rootfs.RootFilesystem;
import dev.vt.images.rootfs.UserTable;
import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.runtime.VolumeBinds;
import dev.vt.runtime.channel.GuestConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the configuration for a guest's init from a workload and its image, resolving names and applying defaults. */
final class GuestConfigs {
    private static final String DEFAULT_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private static final int MAX_GROUPS = 64;

    private GuestConfigs() {}

    /** @throws BootException {@code config_invalid} or {@code user_unresolved} */
    static GuestConfig of(
            WorkloadSpec spec,
            RootFilesystem root,
            GuestConfig.Scratch scratch,
            int stopGraceS,
            @Nullable VolumeBinds binds) {
        ImageConfig image = root.config();
        UserTable.Resolved user = root.users()
                .resolve(firstNonNull(spec.process().user(), image.user(), ""))
                .orElseThrow(() -> new BootException("driver_start_failed", "user_unresolved", null));
        WorkloadSpec.Secrets secrets = spec.secrets();
        return new GuestConfig(
                GuestConfig.VERSION,
                spec.instanceId(),
                hostname(spec),
                new GuestConfig.Process(
                        argv(spec, image),
                        workdir(spec, image),
                        vars(spec, image, user),
                        user.uid(),
                        user.gid(),
                        groups(user)),
                spec.process().prestart().stream()
                        .map(p -> new GuestConfig.Prestart(p.argv(), p.timeoutS()))
                        .toList(),
                new GuestConfig.Network(
                        spec.network().address(),
                        spec.network().gateway(),
                        spec.network().mtu(),
                        spec.network().dns(),
                        spec.network().search(),
                        spec.network().joined().stream()
                                .map(each -> new GuestConfig.Joined(each.mac(), each.mtu(), each.ipv6(), each.ipv4()))
                                .toList(),
                        ipv4(spec.network()).orElse(null),
                        spec.network().ports().stream()
                                .filter(port -> port.protocol().equals("udp"))
                                .map(WorkloadSpec.Port::port)
                                .toList()),
                usesSecrets(spec),
                scratch,
                scratch == GuestConfig.Scratch.KEPT ? spec.resources().scratchBytes() : null,
                volumes(spec),
                signalName(spec.lifecycle().stopSignal()),
                stopGraceS * 1000,
                secrets != null && secrets.env(),
                secrets != null && secrets.files(),
                imageStopSignal(spec.lifecycle(), image),
                RunOnce.appliesTo(spec) ? true : null,
                spec.process().files().stream()
                        .map(file -> new GuestConfig.File(file.path(), file.content(), file.executable()))
                        .toList(),
                secrets == null ? List.of() : secrets.substitute(),
                binds);
    }

    /** Returns the IPv4 settings of {@code eth0}, which follow from its IPv6 address. */
    static Optional<GuestConfig.Ipv4> ipv4(WorkloadSpec.Network network) {
        Ipv6Prefix ipv6 = Ipv6Prefix.parse(network.address());
        Subnet subnet = Subnet.of(ipv6);
        boolean usesNodeResolver = network.dns().stream()
                .anyMatch(each -> Ipv6Prefix.parse(each).address().equals(subnet.resolver()));
        return Ipv4Addresses.ofGuest(ipv6)
                .map(address -> new GuestConfig.Ipv4(
                        address + "/" + Ipv4Addresses.PREFIX_LENGTH,
                        Ipv4Addresses.GATEWAY,
                        usesNodeResolver ? List.of(subnet.dualStackResolver(), Ipv4Addresses.GATEWAY) : network.dns()));
    }

    private static String workdir(WorkloadSpec spec, ImageConfig image) {
        String path = firstNonNull(spec.process().workdir(), image.workingDir(), "/");
        return path.startsWith("/") ? path : "/" + path;
    }

    /** As under Docker, the primary group is also a supplementary one, so a setgid program cannot shed it. */
    private static List<Long> groups(UserTable.Resolved user) {
        return Stream.concat(Stream.of(user.gid()), user.supplementaryGids().stream())
                .limit(MAX_GROUPS)
                .toList();
    }

    /** Null if the manifest names a signal, or the image names none other than TERM. */
    static @Nullable Integer imageStopSignal(WorkloadSpec.Lifecycle lifecycle, ImageConfig image) {
        String wanted = image.stopSignal();
        if (wanted == null
                || lifecycle.stopSignalExplicit()
                || !signalName(lifecycle.stopSignal()).equals("TERM")) {
            return null;
        }
        int number = SignalNames.number(wanted).orElse(SignalNames.TERM);
        return number == SignalNames.TERM ? null : number;
    }

    /** Returns the VM's name (stored as its process type) for a standalone VM, and the id for an instance. */
    static String hostname(WorkloadSpec spec) {
        String name = spec.envId().isEmpty() ? spec.processType() : spec.instanceId();
        return name.replace('_', '-').toLowerCase(Locale.ROOT);
    }

    /** Returns the volumes in device order. */
    private static List<GuestConfig.Volume> volumes(WorkloadSpec spec) {
        return spec.mounts().stream()
                .sorted(Comparator.comparing(WorkloadSpec.Mount::volumeId))
                .map(mount -> new GuestConfig.Volume(mount.path(), mount.fsUuid(), mount.readOnly()))
                .toList();
    }

    static boolean usesSecrets(WorkloadSpec spec) {
        WorkloadSpec.Secrets secrets = spec.secrets();
        return secrets != null && secrets.versionId() != null;
    }

    private static List<String> argv(WorkloadSpec spec, ImageConfig image) {
        List<String> command = spec.process().argv();
        List<String> args = spec.process().args();
        List<String> argv = new ArrayList<>(command.isEmpty() ? image.entrypoint() : command);
        if (args != null) {
            argv.addAll(args);
        } else if (command.isEmpty()) {
            argv.addAll(image.cmd());
        }
        if (argv.isEmpty()) {
            throw new BootException("driver_start_failed", "config_invalid", null);
        }
        return argv;
    }

    /**
     * Merges environment variables in rising precedence: defaults, the image's, {@code PORT}, the workload's. Init adds
     * secrets last.
     */
    private static Map<String, String> vars(WorkloadSpec spec, ImageConfig image, UserTable.Resolved user) {
        Map<String, String> vars = new TreeMap<>();
        vars.put("PATH", DEFAULT_PATH);
        vars.put("HOME", user.home());
        vars.put("HOSTNAME", hostname(spec));
        for (String entry : image.env()) {
            int equals = entry.indexOf('=');
            if (equals > 0) {
                vars.put(entry.substring(0, equals), entry.substring(equals + 1));
            }
        }
        WorkloadSpec.Startup startup = spec.startup();
        if (startup != null && startup.port() != null) {
            vars.put("PORT", startup.port().toString());
        }
        vars.putAll(spec.process().vars());
        return vars;
    }

    private static String signalName(String name) {
        return name.startsWith("SIG") ? name.substring(3) : name;
    }

    private static String firstNonNull(@Nullable String first, @Nullable String second, String last) {
        return first != null ? first : second != null ? second : last;
    }
}
