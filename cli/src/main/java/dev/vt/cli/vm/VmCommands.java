package dev.vt.cli.vm;

import dev.vt.cli.core.Durations;
import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.node.NodeCli;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.rollout.StatusWait;
import dev.vt.cli.rollout.WaitOptions;
import dev.vt.manifest.Sizes;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt vms}: creates, changes and controls standalone VMs. */
final class VmCommands {
    private static final String PATH = "/v1/vms";
    private static final BigDecimal MILLIS = BigDecimal.valueOf(1000);

    private VmCommands() {}

    /** The flags that set a VM's CPU, memory and disk size. */
    @SuppressWarnings("NullAway.Init")
    static final class SizeOptions {
        @Option(names = "--cpu", paramLabel = "CORES", description = "CPU cores, for example 2 or 0.5")
        private @Nullable BigDecimal cpu;

        @Option(names = "--memory", paramLabel = "SIZE", description = "Memory size, for example 2Gi or 512Mi")
        private @Nullable String memory;

        @Option(names = "--disk", paramLabel = "SIZE", description = "Size of the writable disk; it can only grow")
        private @Nullable String disk;

        /** Returns only the values that were specified. */
        Map<String, Object> body() {
            Map<String, Object> body = new LinkedHashMap<>();
            if (cpu != null) {
                body.put("cpu_millis", cpu.multiply(MILLIS).longValue());
            }
            if (memory != null) {
                body.put("memory_bytes", bytes("--memory", memory));
            }
            if (disk != null) {
                body.put("disk_bytes", bytes("--disk", disk));
            }
            return body;
        }

        private static long bytes(String option, String text) {
            try {
                return Sizes.bytes(text);
            } catch (IllegalArgumentException e) {
                throw new CliException(CliError.usage(
                        "invalid_argument",
                        option + " must be a number followed by a unit, got '" + text + "'",
                        "use a size such as 2Gi or 512Mi"));
            }
        }
    }

    private static Receipt.Next describe(String vm) {
        return new Receipt.Next("describe", "vt vms describe " + vm);
    }

    /** Prints the receipt of a change after which the VM reaches this status. */
    private static int reach(Session session, WaitOptions wait, String sentence, Doc response, Doc vm, String status) {
        Receipt.Next next = new Receipt.Next("wait", "vt wait vm " + vm.str("name") + " --for " + status);
        return new StatusWait("VM " + vm.str("name"), PATH + "/" + vm.str("id"), status)
                .finish(session, wait, Receipt.inCluster(session, sentence, response, next));
    }

    @Command(name = "create", description = "Create a VM from an OCI image, a disk file, an ISO or a template")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "Unique VM name; other VMs resolve it as NAME.vm")
        private String name;

        @Parameters(
                index = "1..*",
                arity = "0..*",
                paramLabel = "-- CMD",
                description = "Command to run instead of the image's command")
        private List<String> command = List.of();

        @Option(
                names = "--image",
                paramLabel = "IMAGE",
                description =
                        "OCI image, for example registry.example.com/db:17; the tag is pinned to its current digest")
        private @Nullable String image;

        @Mixin
        private ImportOptions imported;

        @Option(
                names = "--firmware",
                paramLabel = "bios|uefi",
                description = "Boot the disk image inside the OCI image with this firmware")
        private @Nullable String firmware;

        @Option(
                names = "--ssh-key",
                paramLabel = "FILE",
                description =
                        "File of SSH public keys to authorize in a --firmware VM, for example ~/.ssh/id_ed25519.pub")
        private @Nullable Path sshKeys;

        @Mixin
        private GuestOptions guest;

        @Option(
                names = "--template",
                paramLabel = "TEMPLATE",
                description = "Template name or ID, instead of --image; it supplies defaults for the other flags")
        private @Nullable String template;

        @Mixin
        private SizeOptions size;

        @Mixin
        private HaOptions ha;

        @Mixin
        private BackupScheduleOptions backup;

        @Option(
                names = "--driver",
                paramLabel = "DRIVER",
                description = "Hypervisor: firecracker or qemu (default: any)")
        private @Nullable String driver;

        @Option(names = "--label", paramLabel = "K=V", description = "Label to set; repeatable")
        private Map<String, String> labels = Map.of();

        @Mixin
        private VmPlacementOptions placement;

        @Option(
                names = "--node",
                paramLabel = "NODE",
                description = "Node for the first start; the VM can move later (default: the scheduler's choice)")
        private @Nullable String node;

        @Option(names = "--nested", description = "Enable nested virtualization, so that the guest can run VMs")
        private boolean nested;

        @Option(names = "--protect", description = "Protect the VM from deletion")
        private boolean protect;

        @Option(names = "--start", description = "Start the VM after creating it")
        private boolean start;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) throws IOException {
            if (wait.isRequested() && !start) {
                throw usage("--wait requires --start");
            }
            long sources = Stream.of(image != null, template != null, imported.isGiven())
                    .filter(given -> given)
                    .count();
            if (sources > 1 || sources == 0 && !guest.hasIso()) {
                throw usage(
                        "specify exactly one of --image, --import and --template, or --iso to install on an empty disk");
            }
            Map<String, Object> body = new LinkedHashMap<>(Map.of("name", name));
            if (image != null) {
                body.put("image", image);
            } else if (template != null) {
                body.put(
                        "template_id",
                        DescribeCommand.find(session, VmCli.TEMPLATE, template).str("id"));
            }
            if (!command.isEmpty()) {
                body.put("command", command);
            }
            Map<String, Object> resources = size.body();
            body.put("resources", resources);
            if (!labels.isEmpty()) {
                body.put("labels", labels);
            }
            backup.add(body);
            body.put("protected", protect);
            body.put("start", start);
            ha.add(body);
            placement.addTo(body);
            if (node != null) {
                body.put("node_id", NodeCli.id(session, node));
            }
            if (nested) {
                body.put("nested_virtualization", true);
            }
            if (firmware != null) {
                body.put("firmware", firmware);
            }
            if (sshKeys != null) {
                body.put("ssh_keys", publicKeys(session, sshKeys));
            }
            if (driver != null) {
                body.put("driver", driver);
            }
            if (guest.importsIso(session)) {
                ImportOptions.requireFreeName(session, name);
            }
            guest.addTo(session, body, imported.otherChecksum());
            Doc response = imported.create(
                    session, body, resources, () -> session.change("POST", PATH, body, "creating VM " + name));
            return start
                    ? reach(session, wait, "created VM " + name, response, response.get("resource"), "running")
                    : Receipt.done(
                            session, "created VM " + name, response, new Receipt.Next("start", "vt vms start " + name));
        }
    }

    /** Reads one key per line, as in {@code authorized_keys}. */
    private static List<String> publicKeys(Session session, Path file) throws IOException {
        List<String> lines = InputFiles.text(session, file.toString()).lines().toList();
        if (lines.stream().anyMatch(line -> line.contains("PRIVATE KEY"))) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "--ssh-key: " + file + " is a private key; it was not sent",
                    "use the public key file, which ends in .pub"));
        }
        return lines.stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    /**
     * The flags for the name, labels and deletion protection of a VM or template, which can be changed in any state.
     */
    @SuppressWarnings("NullAway.Init")
    static final class MetadataOptions {
        @Option(names = "--name", paramLabel = "NAME", description = "New name")
        private @Nullable String name;

        @Option(names = "--label", paramLabel = "K=V", description = "Set a label, or remove it with K=; repeatable")
        private Map<String, String> labels = Map.of();

        @Option(names = "--protect", description = "Enable deletion protection")
        private boolean protect;

        @Option(names = "--unprotect", description = "Disable deletion protection")
        private boolean unprotect;

        void add(Map<String, Object> body) {
            if (protect && unprotect) {
                throw new CliException(CliError.usage(
                        "invalid_argument", "--protect and --unprotect are mutually exclusive", "remove one of them"));
            }
            if (!labels.isEmpty()) {
                Map<String, @Nullable Object> wanted = new LinkedHashMap<>();
                labels.forEach((key, value) -> wanted.put(key, value.isEmpty() ? null : value));
                body.put("labels", wanted);
            }
            if (protect || unprotect) {
                body.put("protected", protect);
            }
        }
    }

    @Command(name = "update", description = "Change a template's name, labels or protection; its disk is immutable")
    @SuppressWarnings("NullAway.Init")
    static final class UpdateTemplate extends VtCommand {
        @Parameters(paramLabel = "TEMPLATE", description = "Template name or ID")
        private String id;

        @Mixin
        private MetadataOptions metadata;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            if (metadata.name != null) {
                body.put("name", metadata.name);
            }
            metadata.add(body);
            if (body.isEmpty()) {
                throw usage("nothing to change: specify a flag such as --name, --label or --protect");
            }
            Doc template = DescribeCommand.find(session, VmCli.TEMPLATE, id);
            Doc response =
                    session.change("PATCH", "/v1/templates/" + template.str("id"), body, "changing template " + id);
            return Receipt.done(
                    session, "updated template " + id, response, new Receipt.Next("list", "vt vms templates list"));
        }
    }

    @Command(name = "resize", description = "Change the CPU, memory or disk size of a stopped VM")
    @SuppressWarnings("NullAway.Init")
    static final class Resize extends VmCommand {
        @Mixin
        private SizeOptions size;

        @Override
        protected int run(Session session) {
            Map<String, Object> resources = size.body();
            if (resources.isEmpty()) {
                throw usage("nothing to change: specify --cpu, --memory or --disk");
            }
            Doc response =
                    session.change("PATCH", path(vm(session)), Map.of("resources", resources), "resizing VM " + id);
            return Receipt.done(session, "resized VM " + id, response, describe(id));
        }
    }

    @Command(name = "update", description = "Change a VM; stop it first to change its command or size")
    @SuppressWarnings("NullAway.Init")
    static final class Update extends VtCommand {
        @Parameters(index = "0", paramLabel = "VM", description = "VM name or ID")
        private String id;

        @Parameters(index = "1..*", arity = "0..*", paramLabel = "-- CMD", description = "New command to run")
        private List<String> command = List.of();

        @Mixin
        private SizeOptions size;

        @Mixin
        private HaOptions ha;

        @Mixin
        private BackupScheduleOptions backup;

        @Mixin
        private VmPlacementOptions.Changes placement;

        @Option(names = "--nested", description = "Enable nested virtualization; the VM must be stopped")
        private boolean nested;

        @Option(names = "--no-nested", description = "Disable nested virtualization; the VM must be stopped")
        private boolean noNested;

        @Mixin
        private GuestOptions guest;

        @Option(names = "--eject", description = "Eject the ISO; the VM may be running")
        private boolean eject;

        @Option(names = "--sha256", paramLabel = "HEX", description = "Checksum that the file of --iso must have")
        private @Nullable String sha256;

        @Mixin
        private MetadataOptions metadata;

        @Override
        protected int run(Session session) throws IOException {
            Map<String, Object> body = new LinkedHashMap<>();
            if (metadata.name != null) {
                body.put("name", metadata.name);
            }
            if (!command.isEmpty()) {
                body.put("command", command);
            }
            placement.addTo(body);
            if (nested && noNested) {
                throw usage("--nested and --no-nested are mutually exclusive");
            }
            if (nested || noNested) {
                body.put("nested_virtualization", nested);
            }
            if (eject && guest.hasIso()) {
                throw usage("--iso and --eject are mutually exclusive");
            }
            if (eject) {
                body.put("iso", "");
            }
            guest.addTo(session, body, sha256);
            if (!size.body().isEmpty()) {
                body.put("resources", size.body());
            }
            ha.add(body);
            backup.add(body);
            metadata.add(body);
            if (body.isEmpty()) {
                throw usage("nothing to change: specify a flag such as --memory, --label or --protect");
            }
            Doc vm = DescribeCommand.find(session, VmCli.VM, id);
            Doc response = session.change("PATCH", PATH + "/" + vm.str("id"), body, "changing VM " + id);
            return Receipt.done(
                    session, "updated VM " + id, response, describe(metadata.name == null ? id : metadata.name));
        }
    }

    @Command(name = "delete", description = "Delete a VM and its disk")
    @SuppressWarnings("NullAway.Init")
    static final class Delete extends VtCommand {
        @Parameters(paramLabel = "VM", description = "VM name or ID")
        private String id;

        @Option(names = "--force", description = "Delete the VM even if it is running")
        private boolean force;

        @Override
        protected int run(Session session) {
            Doc vm = DescribeCommand.find(session, VmCli.VM, id);
            String name = vm.str("name");
            Confirm.byTyping(session, name, "delete VM " + name + " and its disk");
            Doc response = session.change(
                    "DELETE", PATH + "/" + vm.str("id") + (force ? "?force=true" : ""), null, "deleting VM " + name);
            return Receipt.done(session, "deleted VM " + name, response, new Receipt.Next("list", "vt vms list"));
        }
    }

    /** Starts, reboots, pauses or resumes a VM. */
    @Command(description = "Change the run state of a VM")
    @SuppressWarnings("NullAway.Init")
    static final class ChangeState extends VtCommand {
        private final String action;

        @Parameters(paramLabel = "VM", description = "VM name or ID")
        private String id;

        @Mixin
        private WaitOptions wait;

        ChangeState(String action) {
            this.action = action;
        }

        @Override
        public Optional<String> summary() {
            return Optional.of(
                    switch (action) {
                        case "start" -> "Start a VM on the node that has its disk";
                        case "reboot" -> "Stop a VM and start it again";
                        case "pause" -> "Pause a VM, keeping its memory";
                        default -> "Resume a paused VM";
                    });
        }

        @Override
        protected int run(Session session) {
            return act(session, wait, id, action, null, action.equals("pause") ? "paused" : "running");
        }
    }

    @Command(name = "stop", description = "Stop a VM and keep its disk")
    @SuppressWarnings("NullAway.Init")
    static final class Stop extends VtCommand {
        @Parameters(paramLabel = "VM", description = "VM name or ID")
        private String id;

        @Option(
                names = "--grace",
                paramLabel = "DURATION",
                description = "Time to wait for shutdown before killing the VM (default: 30s)")
        private @Nullable String grace;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = grace == null
                    ? Map.of()
                    : Map.of("grace_seconds", Durations.parse("--grace", grace).toSeconds());
            return act(session, wait, id, "stop", body, "stopped");
        }
    }

    /** Returns the action's present participle, because the VM changes state after the request returns. */
    private static String participle(String action) {
        return switch (action) {
            case "start" -> "starting";
            case "stop" -> "stopping";
            case "reboot" -> "rebooting";
            case "pause" -> "pausing";
            default -> "resuming";
        };
    }

    private static int act(
            Session session,
            WaitOptions wait,
            String id,
            String action,
            @Nullable Map<String, Object> body,
            String then) {
        Doc vm = DescribeCommand.find(session, VmCli.VM, id);
        String name = vm.str("name");
        Doc response = session.change(
                "POST", PATH + "/" + vm.str("id") + "/" + action, body, participle(action) + " VM " + name);
        return reach(session, wait, participle(action) + " VM " + name, response, vm, then);
    }
}
