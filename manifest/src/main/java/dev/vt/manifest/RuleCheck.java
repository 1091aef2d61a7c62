package dev.vt.manifest;

import static dev.vt.manifest.FindingCode.E_DUPLICATE;
import static dev.vt.manifest.FindingCode.E_MISSING_KEY;
import static dev.vt.manifest.FindingCode.E_MOUNT_PATH;
import static dev.vt.manifest.FindingCode.E_PORT_UNDECLARED;
import static dev.vt.manifest.FindingCode.E_PROCESS_UNKNOWN;
import static dev.vt.manifest.FindingCode.E_RANGE;
import static dev.vt.manifest.FindingCode.E_RESTART_RETRIES;
import static dev.vt.manifest.FindingCode.E_SECRET_VALUE;
import static dev.vt.manifest.FindingCode.E_VALUE;
import static dev.vt.manifest.FindingCode.E_VOLUME_REPLICA_LIMIT;
import static dev.vt.manifest.FindingCode.W_SECRET_NAME;
import static dev.vt.manifest.FindingCode.W_TAG;

import dev.vt.manifest.schema.ManifestSchema;
import dev.vt.manifest.toml.TomlNode;
import dev.vt.manifest.toml.TomlNode.Place;
import dev.vt.manifest.toml.TomlNode.Table;
import dev.vt.manifest.toml.TomlNode.Text;
import dev.vt.manifest.toml.TomlNode.Whole;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Validates rules that involve several keys, on the base document or the merged document of an environment. */
final class RuleCheck {

    private final Fields root;
    private final Findings findings;
    private final Map<String, Table> processes;

    private RuleCheck(Table root, Findings findings) {
        this.root = new Fields(root);
        this.findings = findings;
        this.processes = this.root.tables("processes");
    }

    static void check(Table root, Findings findings) {
        RuleCheck rules = new RuleCheck(root, findings);
        rules.image();
        rules.variables(rules.root.sub("env"), "vars");
        rules.rollout(rules.root.sub("deploy"), rules.root.sub("deploy"));
        new MountRules(rules.root, findings).check();
        rules.processes.forEach((name, process) -> rules.process(new Fields(process)));
        rules.processes.values().forEach(process -> rules.sleep(new Fields(process)));
        rules.processes.keySet().forEach(name -> new SubstitutionRules(rules.root, name, findings).check());
        new TaskRules(rules.root, rules.processes, findings).check();
        new DependencyRules(rules.processes, findings).check();
        StackRules.check(rules.processes, findings);
        new RouteRules(rules.root, rules.processes, findings).check();
    }

    private void image() {
        variables(root.sub("image").sub("build"), "args");
        root.sub("image").text("ref").ifPresent(ref -> {
            if (ManifestSchema.IMAGE_REF.matcher(ref.value()).matches()
                    && !ref.value().contains("@")) {
                findings.add(
                        W_TAG,
                        ref.at(),
                        "tags can change; the release is pinned to the digest that this tag currently points to");
            }
        });
    }

    private void variables(Fields owner, String key) {
        owner.textTable(key).forEach((name, value) -> {
            Optional<String> secret = SecretPatterns.find(value.value());
            if (secret.isPresent()) {
                findings.add(
                        E_SECRET_VALUE,
                        value.at(),
                        "contains " + secret.get()
                                + "; manifests are stored permanently, so use vt secrets set instead");
            } else if (SecretPatterns.isCredentialName(name)
                    && !value.value().isEmpty()
                    && !SecretReferences.occurIn(value.value())) {
                findings.add(
                        W_SECRET_NAME,
                        value.at(),
                        "is named like a credential; if it is one, use vt secrets set instead");
            }
        });
    }

    private void process(Fields process) {
        variables(process, "vars");
        variables(process.sub("build"), "args");
        Fields restart = process.sub("restart");
        if (!restart.text("policy").map(Text::value).orElse("always").equals("on-failure")) {
            restart.any("max_retries")
                    .ifPresent(retries ->
                            findings.add(E_RESTART_RETRIES, retries.at(), "applies only with policy = \"on-failure\""));
        }
        secretNames(process.sub("secrets"));
        ports(process);
        health(process);
        files(process);
        scaling(process);
        autoscaling(process);
        new RegionRules(process, MountRules.hasPrivateVolume(root, process), findings).check();
        placement(process.sub("placement"));
        if (!MountRules.hasPrivateVolume(root, process)) {
            rollout(process.sub("deploy"), root.sub("deploy"));
        }
    }

    private void secretNames(Fields secrets) {
        Set<String> names = new HashSet<>();
        for (Text entry : secrets.texts("only")) {
            if (!names.add(entry.value().replaceFirst("=.*", ""))) {
                findings.add(E_DUPLICATE, entry.at(), "this name is listed twice");
            }
        }
    }

    private void ports(Fields process) {
        Set<Long> numbers = new HashSet<>();
        Set<Long> udpNumbers = new HashSet<>();
        Set<String> names = new HashSet<>();
        for (Fields port : process.elements("ports")) {
            port.whole("internal").ifPresent(number -> {
                if (!(Ports.isUdp(port) ? udpNumbers : numbers).add(number.value())) {
                    findings.add(E_DUPLICATE, number.at(), "port " + number.value() + " is declared twice");
                }
            });
            portName(port).ifPresent(name -> {
                if (!names.add(name)) {
                    Place at = port.any("name").map(TomlNode::at).orElse(port.at());
                    findings.add(E_DUPLICATE, at, "two ports are named " + name);
                }
            });
        }
    }

    private static Optional<String> portName(Fields port) {
        return port.text("name")
                .map(Text::value)
                .or(() -> port.whole("internal").map(number -> Ports.defaultName(number.value(), Ports.isUdp(port))));
    }

    /** Whether the process declares the port that a name or number refers to. Adds a finding if not. */
    static boolean isDeclared(TomlNode reference, boolean udp, Fields process, String whose, Findings findings) {
        boolean otherProtocol = false;
        List<String> names = new ArrayList<>();
        for (Fields port : process.elements("ports")) {
            Optional<Long> number = port.whole("internal").map(Whole::value);
            Optional<String> name = portName(port);
            name.ifPresent(names::add);
            boolean same = switch (reference) {
                case Whole wanted -> number.isPresent() && number.get() == wanted.value();
                case Text wanted -> name.isPresent() && name.get().equals(wanted.value());
                default -> true;
            };
            if (same && Ports.isUdp(port) == udp) {
                return true;
            }
            otherProtocol |= same;
        }
        if (otherProtocol) {
            findings.add(
                    E_PORT_UNDECLARED,
                    reference.at(),
                    "needs a port with protocol = \"" + (udp ? "udp" : "tcp") + "\"");
        } else if (reference instanceof Text wanted) {
            findings.add(
                    E_PORT_UNDECLARED, wanted.at(), whose + " declares no port of this name", wanted.value(), names);
        } else if (reference instanceof Whole wanted) {
            findings.add(E_PORT_UNDECLARED, wanted.at(), whose + " declares no port " + wanted.value());
        }
        return false;
    }

    private void health(Fields process) {
        Fields health = process.sub("health");
        health.any("port").ifPresent(port -> isDeclared(port, /* udp= */ false, process, "the process", findings));
        String type = health.text("type").map(Text::value).orElse("tcp");
        if (process.has("health") && !type.equals("command")) {
            require(health, "port", "port is required");
        }
        onlyWithType(health, "http", "path", "headers");
        onlyWithType(health, "command", "command");
        if (type.equals("http")) {
            require(health, "path", "path is required for an http check");
        } else if (type.equals("command")) {
            require(health, "command", "command is required for a command check");
        }
        long interval = health.whole("interval_seconds").map(Whole::value).orElse(10L);
        long timeout = health.whole("timeout_seconds").map(Whole::value).orElse(2L);
        if (timeout > interval && !type.equals("command")) {
            findings.add(
                    E_RANGE,
                    culprit(health, "timeout_seconds", "interval_seconds"),
                    "timeout_seconds must be at most interval_seconds (" + interval + ")");
        }
    }

    private void require(Fields table, String key, String message) {
        if (!table.has(key)) {
            findings.add(
                    E_MISSING_KEY,
                    new Place(
                            table.at().child(key), table.at().line(), table.at().column()),
                    message);
        }
    }

    private void onlyWithType(Fields health, String type, String... keys) {
        if (!health.text("type").map(Text::value).equals(Optional.of(type))) {
            for (String key : keys) {
                health.any(key)
                        .ifPresent(value ->
                                findings.add(E_VALUE, value.at(), "applies only with type = \"" + type + "\""));
            }
        }
    }

    private void scaling(Fields process) {
        Fields scaling = process.sub("scaling");
        boolean mounts = MountRules.hasPrivateVolume(root, process);
        long min = scaling.whole("min").map(Whole::value).orElse(1L);
        long max = scaling.whole("max").map(Whole::value).orElse(mounts ? 1L : 100L);
        if (mounts && (max > 1 || min > 1)) {
            findings.add(
                    E_VOLUME_REPLICA_LIMIT,
                    culprit(scaling, max > 1 ? "max" : "min", "min"),
                    "a process with a private volume can have at most one replica");
        } else if (max < min) {
            findings.add(
                    E_RANGE, culprit(scaling, "max", "min"), "scaling.max must be at least scaling.min (" + min + ")");
        }
    }

    private void autoscaling(Fields process) {
        Fields scaling = process.sub("scaling");
        Optional<TomlNode> target = scaling.any("target_requests").or(() -> scaling.any("target_cpu_percent"));
        if (target.isEmpty()) {
            scaling.any("down_after_seconds")
                    .ifPresent(delay -> findings.add(
                            E_VALUE, delay.at(), "applies only with target_requests or target_cpu_percent"));
        } else if (MountRules.hasPrivateVolume(root, process)) {
            findings.add(
                    E_VOLUME_REPLICA_LIMIT,
                    target.get().at(),
                    "a process with a private volume has one replica, so it cannot autoscale");
        } else if (!scaling.has("max")) {
            findings.add(E_VALUE, target.get().at(), "autoscaling needs an upper limit; set scaling.max");
        } else if (scaling.whole("min").filter(min -> min.value() == 0).isPresent()) {
            findings.add(
                    E_RANGE,
                    culprit(scaling, "min", "min"),
                    "must be at least 1, because autoscaling measures running instances");
        } else if (scaling.has("target_requests") && process.elements("ports").isEmpty()) {
            findings.add(
                    E_VALUE, target.get().at(), "a process without ports receives no requests; use target_cpu_percent");
        }
    }

    private void placement(Fields placement) {
        for (String key : List.of("apart", "together")) {
            for (Text name : placement.texts(key)) {
                if (!processes.containsKey(name.value())) {
                    findings.add(
                            E_PROCESS_UNKNOWN, name.at(), "no process has this name", name.value(), processes.keySet());
                }
            }
        }
    }

    private void rollout(Fields own, Fields shared) {
        if (number(own, shared, "max_surge", 1) == 0 && number(own, shared, "max_unavailable", 0) == 0) {
            findings.add(
                    E_RANGE,
                    own.has("max_surge") || own.has("max_unavailable")
                            ? culprit(own, "max_surge", "max_unavailable")
                            : culprit(shared, "max_surge", "max_unavailable"),
                    "max_surge and max_unavailable must not both be 0");
        }
        long startup = number(own, shared, "startup_timeout_seconds", 120);
        if (number(own, shared, "progress_timeout_seconds", 600) < startup) {
            findings.add(
                    E_RANGE,
                    own.has("progress_timeout_seconds") || own.has("startup_timeout_seconds")
                            ? culprit(own, "progress_timeout_seconds", "startup_timeout_seconds")
                            : culprit(shared, "progress_timeout_seconds", "startup_timeout_seconds"),
                    "progress_timeout_seconds must be at least startup_timeout_seconds (" + startup + ")");
        }
    }

    private static long number(Fields own, Fields shared, String key, long otherwise) {
        return own.whole(key).or(() -> shared.whole(key)).map(Whole::value).orElse(otherwise);
    }

    /**
     * Chooses the key to report an error at: one that an environment overrides, since the base document is valid
     * without it, or else the first that is present.
     */
    private static Place culprit(Fields table, String... keys) {
        Place found = null;
        for (String key : keys) {
            Place at = table.any(key).map(TomlNode::at).orElse(null);
            if (at != null && (found == null || isOverride(at) && !isOverride(found))) {
                found = at;
            }
        }
        return found == null ? table.at() : found;
    }

    private static boolean isOverride(Place place) {
        return place.path().startsWith(Overrides.ENVIRONMENTS + ".");
    }

    private void files(Fields process) {
        Set<String> paths = new HashSet<>();
        for (Fields file : process.elements("files")) {
            file.text("path").ifPresent(path -> {
                MountPaths.problem(path.value(), List.of())
                        .ifPresent(problem -> findings.add(E_MOUNT_PATH, path.at(), problem));
                if (!paths.add(path.value())) {
                    findings.add(E_DUPLICATE, path.at(), "the process has two files at this path");
                }
            });
            file.text("content")
                    .ifPresent(
                            content -> SecretPatterns.find(content.value())
                                    .ifPresent(
                                            secret -> findings.add(
                                                    E_SECRET_VALUE,
                                                    content.at(),
                                                    "contains " + secret
                                                            + "; manifests are stored permanently, so use vt secrets set and secrets.files instead")));
        }
    }

    private void sleep(Fields process) {
        process.whole("sleep_after")
                .filter(after ->
                        after.value() > 0 && process.elements("ports").stream().anyMatch(Ports::isUdp))
                .ifPresent(after -> findings.add(
                        E_VALUE, after.at(), "a UDP datagram does not wake an instance; remove sleep_after"));
        process.whole("sleep_after")
                .filter(after -> after.value() > 0 && process.elements("ports").isEmpty())
                .ifPresent(
                        after -> findings.add(
                                E_VALUE,
                                after.at(),
                                "only a connection wakes an instance, but this process has no port; add ports = [{ name = \"http\", internal = 8080 }] or remove sleep_after"));
    }
}
