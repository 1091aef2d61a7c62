package dev.vt.control.sites.ansible;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.sites.host.HostEndpoint;
import dev.vt.control.sites.remote.HostRequest;
import dev.vt.control.sites.remote.HostRunner;
import dev.vt.control.sites.remote.PageClient;
import dev.vt.control.sites.remote.PageResponse;
import dev.vt.control.sites.ssh.ProcessGroup;
import dev.vt.control.sites.ssh.Programs;
import dev.vt.control.sites.ssh.Ssh;
import dev.vt.control.sites.ssh.SshDirectory;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Reaches hosts with {@code ansible-playbook} and {@code ssh}. Thread-safe. */
public final class AnsibleRunner implements HostRunner {
    private static final String VARIABLES = "variables.json";
    private static final String SSH_ARGUMENTS =
            "-F " + SshDirectory.CONFIG + " -o ControlMaster=auto -o ControlPersist=15s -o ControlPath=control.sock";

    private final Ssh ssh;
    private final Bundle bundle;

    /** @param dataDir the server's data directory; nothing is written outside its subdirectory {@code sites} */
    public AnsibleRunner(Path dataDir) {
        Path directory = dataDir.toAbsolutePath().resolve("sites");
        this.ssh = new Ssh(directory.resolve("run"));
        this.bundle = new Bundle(directory.resolve("bundle"));
    }

    @Override
    public void deleteLeftovers() {
        ssh.deleteLeftovers();
    }

    @Override
    public int playbook(
            Target target, String name, HostRequest request, OutputStream out, OutputStream err, BooleanSupplier stop) {
        String program = Programs.require("ansible-playbook", "ansible-core");
        Path ansible = bundle.ansible();
        try (SshDirectory files = ssh.prepare(target)) {
            files.write(VARIABLES, variables(target.endpoint(), request).toString());
            List<String> argv = List.of(
                    program,
                    "--inventory=" + SshDirectory.ALIAS + ",",
                    "--extra-vars=@" + VARIABLES,
                    ansible.resolve("playbooks/" + name + ".yml").toString());
            Map<String, String> environment = Map.of(
                    "ANSIBLE_CONFIG", ansible.resolve("ansible.cfg").toString(),
                    "ANSIBLE_HOME", files.path().toString(),
                    "ANSIBLE_LOCAL_TEMP", files.path().resolve("tmp").toString(),
                    "ANSIBLE_SSH_EXECUTABLE", Ssh.program(),
                    "ANSIBLE_SSH_ARGS", SSH_ARGUMENTS,
                    "ANSIBLE_PIPELINING", "true",
                    "PYTHONUNBUFFERED", "1");
            return ProcessGroup.supervise(argv, files.path(), environment, out, err, stop);
        }
    }

    @Override
    public int command(Target target, List<String> argv, Streams streams, BooleanSupplier stop) {
        return ssh.command(target, argv, streams, stop);
    }

    @Override
    public String hostKey(Target target) {
        return ssh.hostKey(target);
    }

    @Override
    public PageResponse page(String address, URI url, Duration timeout) throws IOException {
        return PageClient.STANDARD.get(address, url, timeout);
    }

    static ObjectNode variables(HostEndpoint endpoint, HostRequest request) {
        return Json.object()
                .put("ansible_port", endpoint.sshPort())
                .put("ansible_user", endpoint.sshUser())
                .put("ansible_become", !endpoint.sshUser().equals("root"))
                .set("vt_request", unsafe(RecordJson.write(request)));
    }

    /** Marks every string as data, so that Ansible never evaluates a template in it. This is the JSON form of YAML's {@code !unsafe}. */
    private static JsonNode unsafe(JsonNode value) {
        if (value.isTextual()) {
            return Json.object().set("__ansible_unsafe", value);
        }
        if (value.isArray()) {
            return Json.array()
                    .addAll(value.valueStream().map(AnsibleRunner::unsafe).toList());
        }
        if (value.isObject()) {
            ObjectNode marked = Json.object();
            value.properties().forEach(member -> marked.set(member.getKey(), unsafe(member.getValue())));
            return marked;
        }
        return value;
    }
}
