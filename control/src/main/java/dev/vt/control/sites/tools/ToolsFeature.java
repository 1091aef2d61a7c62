package dev.vt.control.sites.tools;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.http.Signature.Kind;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.HostEndpoint;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobKind;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.lifecycle.EnvLifecycle;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.control.sites.remote.NoFields;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Serves the endpoints of the daily tools. */
public final class ToolsFeature implements Feature {
    @Ref("SiteAccount")
    record Account(String user, String password) {
        @Override
        public String toString() {
            return "Account[" + user + "]";
        }
    }

    record LoginRequest(
            @Doc("A WordPress user name or e-mail address. The default is the first administrator.")
            @Text(min = 1, max = 100)
            @Nullable
            String user) {}

    @Ref("SiteLogin")
    record Login(
            @Doc("Works once.") String url,
            String user,
            int validSeconds,

            @Doc("Set if the browser will also ask for this.") @Nullable
            Account basicAuth) {
        @Override
        public String toString() {
            return "Login[" + user + "]";
        }
    }

    record HostCredentials(
            String sshUser,
            String webRoot,
            String databaseName,
            Account database,
            @Nullable Account basicAuth,

            @Doc("The account that the installation created. Its password may have been changed since.") @Nullable
            Account initialAdministrator) {}

    @Ref("SiteCredentials")
    record Credentials(
            String sshHost, int sshPort, @JsonUnwrapped HostCredentials onHost) {}

    record LogRequest(String log, long lines, @Nullable Long after) {}

    @Ref("SiteLogLines")
    record LogLines(
            List<String> lines,

            @Doc("Pass it as after to get the lines that follow.")
            long offset) {}

    private static final class PurgeJob extends JobKind<NoFields, NoFields> {
        PurgeJob() {
            super("cache_purge", NoFields.class, NoFields.class);
        }
    }

    private static final Access READ = Access.org("sites:read");
    private static final Access WRITE = Access.org("sites:write");
    private static final Access LOGIN = Access.org("sites:login");
    private static final Set<String> LOGS = Set.of("php", "access", "error", "slow");
    private static final int DEFAULT_LINES = 100;
    private static final int MAX_LINES = 5000;

    private final SiteHosts hosts;
    private final SiteEnvs envs;
    private final Jobs jobs;
    private final HostShell shell;
    private final AuditedAccess access;
    private final EnvKeys keys;
    private final WpCli wpCli;
    private final PurgeJob purge;

    public ToolsFeature(
            ServerContext context, SiteHosts hosts, SiteEnvs envs, Jobs jobs, EnvLifecycle lifecycle, HostShell shell) {
        this.hosts = hosts;
        this.envs = envs;
        this.jobs = jobs;
        this.shell = shell;
        this.access = new AuditedAccess(envs, context.system());
        this.keys = new EnvKeys(envs, jobs, lifecycle);
        this.wpCli = new WpCli(access, hosts, shell);
        this.purge = jobs.register(new PurgeJob());
    }

    @Override
    public String name() {
        return "site_tools";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Endpoint> endpoints() {
        String env = SiteEnvs.PATH;
        return List.of(
                Endpoint.post("site_envs.login", env + "/login", LOGIN, this::login)
                        .withSignature(new Signature(
                                "Create a single-use link that logs in to WordPress",
                                Kind.GET,
                                LoginRequest.class,
                                Login.class))
                        .withoutKey()
                        .audited(),
                Endpoint.post("site_envs.reveal_credentials", env + "/credentials", LOGIN, this::credentials)
                        .withSignature(new Signature(
                                "Read the passwords of an environment from its host",
                                Kind.GET,
                                null,
                                Credentials.class))
                        .withoutKey()
                        .audited(),
                Endpoint.post("site_envs.wp", env + "/wp", LOGIN, wpCli::run)
                        .withSignature(new Signature(
                                "Run a WP-CLI command and stream its output",
                                Kind.STREAM,
                                WpCli.Command.class,
                                WpCli.Frame.class))
                        .withMaxBody(WpCli.MAX_BODY_BYTES)
                        .withoutKey()
                        .audited(),
                Endpoint.get("site_envs.logs", env + "/logs", READ, this::logs)
                        .withParameters(Set.of("log", "lines", "after"))
                        .withSignature(new Signature(
                                "Read the end of the php, access, error or slow log", Kind.GET, null, LogLines.class)),
                Endpoint.post(
                                "site_envs.purge_caches",
                                env + "/cache/purge",
                                WRITE,
                                call -> jobs.submit(
                                        call, draft -> jobs.enqueue(draft, purge, envs.require(call), new NoFields())))
                        .withSignature(
                                new Signature("Purge the page cache and the object cache", Kind.START, null, Job.class))
                        .audited(),
                Endpoint.get("site_envs.list_ssh_keys", env + "/ssh-keys", READ, keys::list)
                        .withSignature(
                                new Signature("List the keys for SSH and SFTP", Kind.GET, null, EnvKeys.Listing.class)),
                Endpoint.post("site_envs.add_ssh_key", env + "/ssh-keys", LOGIN, keys::add)
                        .withSignature(new Signature(
                                "Allow a key to use SSH and SFTP", Kind.START, EnvKeys.Addition.class, Job.class))
                        .audited(),
                Endpoint.post("site_envs.remove_ssh_key", env + "/ssh-keys/remove", WRITE, keys::remove)
                        .withSignature(new Signature(
                                "Remove a key for SSH and SFTP", Kind.START, EnvKeys.Removal.class, Job.class))
                        .audited());
    }

    private Reply login(Call call) {
        LoginRequest request = RequestReader.read(call.bodyObject(), LoginRequest.class);
        return Reply.ok(RecordJson.write(shell.query(access.open(call), "login", request, Login.class)));
    }

    private Reply credentials(Call call) {
        SiteEnv env = access.open(call);
        HostEndpoint host = hosts.get(env.hostId()).endpoint();
        return Reply.ok(RecordJson.write(new Credentials(
                host.address(),
                host.sshPort(),
                shell.query(env, "credentials", new NoFields(), HostCredentials.class))));
    }

    private Reply logs(Call call) {
        String log = call.parameter("log").orElse("php");
        new Checks().oneOf("log", log, LOGS).done();
        long after = call.number("after", -1, 0, Long.MAX_VALUE);
        LogRequest request =
                new LogRequest(log, call.number("lines", DEFAULT_LINES, 1, MAX_LINES), after < 0 ? null : after);
        return Reply.ok(RecordJson.write(shell.query(envs.require(call), "logs", request, LogLines.class)));
    }
}
