package dev.vt.cli.site.host;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.site.job.JobWait;
import dev.vt.cli.vm.VmCli;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code vt sites hosts}. */
final class SiteHostCommands {
    private SiteHostCommands() {}

    /** The flags that say how to reach a host. */
    static final class Connection {
        @Option(names = "--address", paramLabel = "ADDRESS", description = "Hostname or IP address")
        private @Nullable String address;

        @Option(names = "--port", paramLabel = "PORT", description = "SSH port; 22 for a new host")
        private @Nullable Integer port;

        @Option(
                names = "--user",
                paramLabel = "USER",
                description = "SSH user, who needs sudo without a password; root for a new host")
        private @Nullable String user;

        Map<String, Object> body() {
            Map<String, Object> body = new LinkedHashMap<>();
            Optional.ofNullable(address).ifPresent(value -> body.put("address", value));
            Optional.ofNullable(port).ifPresent(value -> body.put("ssh_port", value));
            Optional.ofNullable(user).ifPresent(value -> body.put("ssh_user", value));
            return body;
        }
    }

    /** A command about one host. */
    @SuppressWarnings("NullAway.Init")
    abstract static class OnHost extends VtCommand {
        @Parameters(paramLabel = "HOST", description = "Name or ID of the host")
        String host;

        String path(Session session) {
            return session.target().orgPath() + "/site-hosts/"
                    + DescribeCommand.find(session, SiteHostCli.SITE_HOST, host).str("id");
        }
    }

    @Command(name = "add", description = "Register a host, and print the SSH key to install on it")
    @SuppressWarnings("NullAway.Init")
    static final class Add extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the host")
        private String name;

        @Mixin
        private Connection connection;

        @Option(names = "--vm", paramLabel = "VM", description = "Use the address of this vt VM; for operators")
        private @Nullable String vm;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = connection.body();
            if (body.containsKey("address") == (vm != null)) {
                throw usage("pass either --address or --vm");
            }
            body.put("name", name);
            if (vm != null) {
                body.put("vm_id", DescribeCommand.find(session, VmCli.VM, vm).str("id"));
            }
            Doc response = session.change(
                    "POST", session.target().orgPath() + "/site-hosts", body, "registering site host " + name);
            JobWait.receipt(
                            session,
                            response,
                            "registered site host " + name,
                            new Receipt.Next("check", "vt sites hosts check " + name),
                            new Receipt.Next("provision", "vt sites hosts provision " + name + " --wait"))
                    .print(session);
            if (!session.globals().isJson() && !session.globals().isIds()) {
                Doc host = response.get("resource");
                session.out()
                        .println("\nFirst install vt's key. On the host, as " + Text.safe(host.str("ssh_user")) + ":");
                session.out()
                        .println("  mkdir -p ~/.ssh && echo '" + Text.safe(host.str("public_key"))
                                + "' >> ~/.ssh/authorized_keys");
            }
            return 0;
        }
    }

    @Command(name = "update", description = "Change the address, SSH port or SSH user of a host")
    @SuppressWarnings("NullAway.Init")
    static final class Update extends OnHost {
        @Mixin
        private Connection connection;

        @Override
        protected int run(Session session) {
            if (connection.body().isEmpty()) {
                throw usage("pass --address, --port or --user");
            }
            Doc response = session.change("PATCH", path(session), connection.body(), "updating site host " + host);
            JobWait.receipt(
                            session,
                            response,
                            "updated site host " + host,
                            new Receipt.Next("check", "vt sites hosts check " + host))
                    .print(session);
            return 0;
        }
    }

    @Command(
            name = "check",
            description = "Check that a host is ready; exits with 9 and prints each cause and its fix if it is not")
    static final class Check extends OnHost {
        @Option(
                names = "--accept-host-key",
                paramLabel = "FINGERPRINT",
                description = "Pin the host's SSH key if it has this SHA256 fingerprint")
        private @Nullable String fingerprint;

        @Override
        protected int run(Session session) {
            Map<String, String> body = fingerprint == null ? Map.of() : Map.of("accept_host_key", fingerprint);
            Doc checked = session.change("POST", path(session) + "/check", body, "checking site host " + host)
                    .get("resource");
            List<Doc> findings = checked.list("findings");
            if (session.globals().isJson()) {
                session.print("vt.site_host/v1", "item", checked);
            } else if (findings.isEmpty()) {
                session.out().println("OK    site host " + Text.safe(checked.str("name")) + " is ready");
            } else {
                for (Doc finding : findings) {
                    session.out().println(Text.safe(finding.str("code") + ": " + finding.str("message")));
                    session.out().println("  fix: " + Text.safe(finding.str("fix")));
                }
            }
            return findings.isEmpty() ? 0 : Outcome.FAILED.exitCode();
        }
    }

    @Command(
            name = "provision",
            description = "Install and configure nginx, PHP, MariaDB, Redis and the firewall; safe to repeat")
    @SuppressWarnings("NullAway.Init")
    static final class Provision extends OnHost {
        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            String activity = "provisioning site host " + host;
            Doc response = session.change("POST", path(session) + "/provision", Map.of(), activity);
            return wait.finish(session, response, activity, job -> {
                long changed = job.get("result").number("changed");
                String sentence = "provisioned site host " + host
                        + (changed == 0 ? "; nothing changed" : "; " + changed + " tasks changed it");
                return JobWait.receipt(
                        session,
                        JobWait.withResource(response, job),
                        sentence,
                        new Receipt.Next("create", "vt sites create shop --host " + host + " --wait"));
            });
        }
    }
}
