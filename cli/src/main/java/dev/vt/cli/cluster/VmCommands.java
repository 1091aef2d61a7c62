package dev.vt.cli.cluster;

import dev.vt.cli.core.CliError;
import dev.vt.cli.core.CliException;
import dev.vt.cli.core.Durations;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.Kind;
import dev.vt.manifest.Sizes;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt vms}: creates, changes and controls standalone VMs. */
public final class VmCommands {
    private static final String PATH = "/v1/vms";
    private static final BigDecimal MILLIS = BigDecimal.valueOf(1000);

    private VmCommands() {}

    /** The flags that set a VM's CPU, memory and disk size. */
    @SuppressWarnings("NullAway.Init")
    static final class Size {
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
                        option + " must be a number followed by Mi or Gi, got '" + text + "'",
                        "use a size such as 2Gi or 512Mi"));
            }
        }
    }

    private static int done(Session session, String sentence, Doc answer, Receipt.Next... next) {
        new Receipt(sentence, "", answer, session.idempotencyKey(), List.of(next)).print(session);
        return 0;
    }

    private static Receipt.Next describe(String vm) {
        return new Receipt.Next("describe", "vt vms describe " + vm);
    }

    private static Receipt.Next await(String vm, String status) {
        return new Receipt.Next("wait", "vt wait vm " + vm + " --for " + status);
    }

    @Command(name = "create", description = "Create a VM from an OCI image or a template")
    @SuppressWarnings("NullAway.Init")
    public static final class Create extends VtCommand {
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
                description = "OCI image, for example registry.example.com/db:17; the tag is pinned to its current digest")
        private @Nullable String image;

        @Option(
                names = "--firmware",
                paramLabel = "bios|uefi",
                description = "Boot the disk image inside the OCI image with this firmware")
        private @Nullable String firmware;

        @Option(
                names = "--ssh-key",
                paramLabel = "FILE",
                description = "File of SSH public keys to authorize in a --firmware VM, for example ~/.ssh/id_ed25519.pub")
        private @Nullable Path sshKeys;

        @Option(
                names = "--template",
                paramLabel = "TEMPLATE",
                description = "Template name or ID, instead of --image; it supplies defaults for the other flags")
        private @Nullable String template;

        @Mixin
        private Size size;

        @Option(names = "--driver", paramLabel = "DRIVER", description = "Hypervisor: firecracker or qemu (default: any)")
        private @Nullable String driver;

        @Option(names = "--label", paramLabel = "K=V", description = "Label to set; repeatable")
        private Map<String, String> labels = Map.of();

        @Option(names = "--protect", description = "Protect the VM from deletion")
        private boolean protect;

        @Option(names = "--start", description = "Start the VM after creating it")
        private boolean start;

        @Override
        protected int run(Session session) throws IOException {
            if ((image == null) == (template == null)) {
                throw usage("specify exactly one of --image and --template");
            }
            Map<String, Object> body = new LinkedHashMap<>(Map.of("name", name));
            if (image != null) {
                body.put("image", image);
            } else {
                body.put(
                        "template_id",
                        DescribeCommand.find(session, Kind.TEMPLATE, template).str("id"));
            }
            if (!command.isEmpty()) {
                body.put("command", command);
            }
            body.put("resources", size.body());
            if (!labels.isEmpty()) {
                body.put("labels", labels);
            }
            body.put("protected", protect);
            body.put("start", start);
            if (firmware != null) {
                body.put("firmware", firmware);
            }
            if (sshKeys != null) {
                body.put("ssh_keys", publicKeys(session, sshKeys));
            }
            if (driver != null) {
                body.put("driver", driver);
            }
            Doc answer = session.change("POST", PATH, body, "creating VM " + name);
            return done(
                    session,
                    "created VM " + name,
                    answer,
                    start ? await(name, "running") : new Receipt.Next("start", "vt vms start " + name));
        }
    }

    /** Reads one key per line, as in {@code authorized_keys}. */
    private static List<String> publicKeys(Session session, Path file) throws IOException {
        List<String> lines =
                Files.readAllLines(session.shell().workingDirectory().resolve(file));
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
    static final class Anytime {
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
    public static final class UpdateTemplate extends VtCommand {
        @Parameters(paramLabel = "TEMPLATE", description = "Template name or ID")
        private String id;

        @Mixin
        private Anytime more;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            if (more.name != null) {
                body.put("name", more.name);
            }
            more.add(body);
            if (body.isEmpty()) {
                throw usage("nothing to change: specify a flag such as --name, --label or --protect");
            }
            Doc template = DescribeCommand.find(session, Kind.TEMPLATE, id);
            Doc answer =
                    session.change("PATCH", "/v1/templates/" + template.str("id"), body, "changing template " + id);
            return done(session, "updated template " + id, answer, new Receipt.Next("list", "vt templates list"));
        }
    }

    @Command(name = "update", description = "Change a VM; stop it first to change its command or size")
    @SuppressWarnings("NullAway.Init")
    public static final class Update extends VtCommand {
        @Parameters(index = "0", paramLabel = "VM", description = "VM name or ID")
        private String id;

        @Parameters(index = "1..*", arity = "0..*", paramLabel = "-- CMD", description = "New command to run")
        private List<String> command = List.of();

        @Mixin
        private Size size;

        @Mixin
        private Anytime more;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            if (more.name != null) {
                body.put("name", more.name);
            }
            if (!command.isEmpty()) {
                body.put("command", command);
            }
            if (!size.body().isEmpty()) {
                body.put("resources", size.body());
            }
            more.add(body);
            if (body.isEmpty()) {
                throw usage("nothing to change: specify a flag such as --memory, --label or --protect");
            }
            Doc vm = DescribeCommand.find(session, Kind.VM, id);
            Doc answer = session.change("PATCH", PATH + "/" + vm.str("id"), body, "changing VM " + id);
            return done(session, "updated VM " + id, answer, describe(more.name == null ? id : more.name));
        }
    }

    @Command(name = "delete", description = "Delete a VM and its disk")
    @SuppressWarnings("NullAway.Init")
    public static final class Delete extends VtCommand {
        @Parameters(paramLabel = "VM", description = "VM name or ID")
        private String id;

        @Option(names = "--force", description = "Delete the VM even if it is running")
        private boolean force;

        @Override
        protected int run(Session session) {
            Doc vm = DescribeCommand.find(session, Kind.VM, id);
            String name = vm.str("name");
            Confirm.typing(session, name, "delete VM " + name + " and its disk");
            Doc answer = session.change(
                    "DELETE", PATH + "/" + vm.str("id") + (force ? "?force=true" : ""), null, "deleting VM " + name);
            return done(session, "deleted VM " + name, answer, new Receipt.Next("list", "vt vms list"));
        }
    }

    /** Starts, reboots, pauses or resumes a VM. */
    @Command(description = "Change the run state of a VM")
    @SuppressWarnings("NullAway.Init")
    public static final class Act extends VtCommand {
        private final String action;

        @Parameters(paramLabel = "VM", description = "VM name or ID")
        private String id;

        public Act(String action) {
            this.action = action;
        }

        /** For {@code --help}. */
        public String about() {
            return switch (action) {
                case "start" -> "start a VM, on the node that has its disk";
                case "reboot" -> "stop a VM and start it again";
                case "pause" -> "hold a VM still, with everything it has in memory";
                default -> "let a paused VM go on";
            };
        }

        @Override
        protected int run(Session session) {
            return act(session, id, action, null, action.equals("pause") ? "paused" : "running");
        }
    }

    @Command(name = "stop", description = "Stop a VM and keep its disk")
    @SuppressWarnings("NullAway.Init")
    public static final class Stop extends VtCommand {
        @Parameters(paramLabel = "VM", description = "VM name or ID")
        private String id;

        @Option(
                names = "--grace",
                paramLabel = "DURATION",
                description = "Time to wait for shutdown before killing the VM (default: 30s)")
        private @Nullable String grace;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = grace == null
                    ? Map.of()
                    : Map.of("grace_seconds", Durations.parse("--grace", grace).toSeconds());
            return act(session, id, "stop", body, "stopped");
        }
    }

    /** Returns the action's present participle, because the VM changes state after the request returns. */
    private static String said(String action) {
        return switch (action) {
            case "start" -> "starting";
            case "stop" -> "stopping";
            case "reboot" -> "rebooting";
            case "pause" -> "pausing";
            default -> "resuming";
        };
    }

    private static int act(Session session, String id, String action, @Nullable Map<String, Object> body, String then) {
        Doc vm = DescribeCommand.find(session, Kind.VM, id);
        String name = vm.str("name");
        Doc answer =
                session.change("POST", PATH + "/" + vm.str("id") + "/" + action, body, said(action) + " VM " + name);
        return done(session, said(action) + " VM " + name, answer, await(name, then));
    }
}
