package dev.vt.control.sites.provision;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.sites.host.HostEndpoint;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHostEvent;
import dev.vt.control.sites.host.SiteHostProjection;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.host.SshKeys;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobStatus;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.HostRunner;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.site.Site;
import dev.vt.control.sites.site.Sites;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Serves the endpoints of site hosts. */
public final class SiteHostFeature extends ResourceFeature<SiteHost, SiteHostEvent> {
    private static final String ADDRESS = "^[A-Za-z0-9:][A-Za-z0-9.:-]*$";
    private static final String USER = "^[a-z_][a-z0-9_.-]*$";

    record Create(
            @Name String name,

            @Doc("A hostname or an IP address.") @Text(max = 253, pattern = ADDRESS) @Nullable
            String address,

            @Doc("A vt VM, instead of an address. Operators only.") @Schema.Id("vm") @Nullable
            String vmId,

            @Doc("The default is 22.") @Range(min = 1, max = 65535) @Nullable
            Integer sshPort,

            @Doc("The default is root. Another user needs sudo without a password.")
            @Text(max = 32, pattern = USER)
            @Nullable
            String sshUser)
            implements RequestReader.Rules {
        @Override
        public void check(Checks checks) {
            checks.that(
                    (address == null) != (vmId == null), "/address", "exactly one of address and vm_id is required");
        }
    }

    record Connection(
            @Text(max = 253, pattern = ADDRESS) String address,
            @Range(min = 1, max = 65535) int sshPort,
            @Text(max = 32, pattern = USER) String sshUser) {
        static Connection of(SiteHost host) {
            return new Connection(
                    host.endpoint().address(),
                    host.endpoint().sshPort(),
                    host.endpoint().sshUser());
        }
    }

    record Check(
            @Doc("Pins the key that the host presents, if it has this fingerprint.")
            @Text(max = 60, pattern = "^SHA256:[A-Za-z0-9+/]{43}$")
            @Nullable
            String acceptHostKey) {}

    private static final String PATH = "/v1/orgs/{org_id}/site-hosts";
    private static final String ITEM = PATH + "/{site_host_id}";
    private static final Access READ = Access.org("sites:read");
    private static final Access ADMIN = Access.org("sites:admin");
    private static final int SSH_PORT = 22;

    private final ServerContext context;
    private final SiteHosts hosts;
    private final Sites sites;
    private final Jobs jobs;
    private final Vms vms;
    private final HostChecks checks;
    private final ProvisionJob provisioning;
    private final HostConfigureJob configure;

    public SiteHostFeature(
            ServerContext context,
            SiteHosts hosts,
            Sites sites,
            Jobs jobs,
            HostRunner runner,
            Vms vms,
            HostConfigureJob configure) {
        super(context, SiteHost.TYPE, SiteHostEvent.CODEC, new SiteHostProjection());
        this.context = context;
        this.hosts = hosts;
        this.sites = sites;
        this.jobs = jobs;
        this.vms = vms;
        this.configure = configure;
        this.checks = new HostChecks(hosts, runner, context.clock());
        this.provisioning = jobs.register(new ProvisionJob(hosts, checks));
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(new HostMonitor(hosts, checks, context.system(), configure, context.clock()));
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(OverviewSource.problems("site hosts", Access.org("sites:read"), hosts::problems));
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list("List the site hosts of an org", PATH, READ, call -> all(), "name", "status", "include_deleted"),
                create("Register a site host and create its SSH key", PATH, ADMIN, Create.class, this::onCreate)
                        .audited(),
                get("Get a site host", ITEM, READ),
                update(
                                "Change the address, port or user of a site host",
                                ITEM,
                                ADMIN,
                                Connection.class,
                                Connection::of,
                                this::onUpdate)
                        .audited(),
                delete("Forget a site host that has no sites", ITEM, ADMIN, this::onDelete)
                        .audited(),
                Endpoint.post("site_hosts.check", ITEM + "/check", ADMIN, this::check)
                        .withSignature(new Signature(
                                "Check a site host, and pin its key at the first contact",
                                Signature.Kind.UPDATE,
                                Check.class,
                                SiteHost.class))
                        .audited(),
                Endpoint.post("site_hosts.provision", ITEM + "/provision", ADMIN, this::provision)
                        .withSignature(new Signature(
                                "Install and configure the software of a site host",
                                Signature.Kind.START,
                                NoFields.class,
                                Job.class))
                        .audited());
    }

    private void onCreate(Call call, Draft draft, Create body) {
        String address = body.vmId() == null ? requireNonNull(body.address()) : addressOfVm(call, body.vmId());
        HostEndpoint endpoint = new HostEndpoint(
                address,
                requireNonNullElse(body.sshPort(), SSH_PORT),
                requireNonNullElse(body.sshUser(), "root"),
                null);
        SshKeys.Pair key = SshKeys.generate(context.random(), "vt-" + body.name());
        Edit<SiteHostEvent> host = add(draft, call.org(), body.name()).claimName();
        host.create(new SiteHostEvent.Created(body.name(), endpoint, body.vmId(), key.publicKey()));
        hosts.storeKey(draft, host.key().id(), key);
        audit(call, draft, host.key().id());
    }

    private String addressOfVm(Call call, String vmId) {
        if (!call.caller().mayOperate("vms:read")) {
            throw new ProblemException(
                    Problem.of(ErrorCode.FORBIDDEN, "only an operator may register a VM as a site host"));
        }
        Vm vm = vms.find(vmId).filter(found -> !found.row().deleted()).orElseThrow(Refusals::notFound);
        VmLocation place = vm.place();
        if (place == null || place.overlayIpv6().isEmpty()) {
            throw new ProblemException(
                    Problem.of(ErrorCode.VM_STATE, "VM " + vm.name() + " has no address until its first start")
                            .withHint("vt vm start " + vm.name()));
        }
        return place.overlayIpv6();
    }

    private void onUpdate(Call call, Draft draft, SiteHost host, Connection wanted) {
        draft.resource(host.id());
        HostEndpoint endpoint = new HostEndpoint(
                wanted.address(),
                wanted.sshPort(),
                wanted.sshUser(),
                host.endpoint().hostKey());
        if (!endpoint.equals(host.endpoint())
                && edit(draft, host).update(new SiteHostEvent.EndpointChanged(endpoint))) {
            audit(call, draft, host.id());
        }
    }

    private void onDelete(Call call, Draft draft, SiteHost host) {
        List<String> remaining =
                sites.onHost(host.id()).stream().map(Site::name).limit(5).toList();
        if (!remaining.isEmpty()) {
            draft.refuse(Problem.of(ErrorCode.HAS_CHILDREN, "the host still has sites: " + String.join(", ", remaining))
                    .withHint("vt sites move " + remaining.getFirst() + " --to HOST --wait"));
        }
        jobs.unfinishedOnHost(host.id()).stream()
                .filter(job -> job.status() == JobStatus.RUNNING)
                .findFirst()
                .ifPresent(job -> draft.refuse(Problem.of(ErrorCode.IN_USE, "a job is running on the host")
                        .withHint("vt sites jobs cancel " + job.id())));
        if (edit(draft, host).delete(new SiteHostEvent.Deleted())) {
            hosts.deleteKey(draft, host.id());
            audit(call, draft, host.id());
        }
    }

    private Reply check(Call call) {
        Check body = RequestReader.read(call.bodyObject(), Check.class);
        SiteHost host = host(call);
        HostChecks.Result result = checks.check(host, body.acceptHostKey());
        return mutate(call, draft -> {
            checks.record(draft.resource(host.id()).id("site_host", host.id()), host, result);
            audit(call, draft, host.id());
        });
    }

    private Reply provision(Call call) {
        return jobs.submit(call, draft -> jobs.enqueue(draft, provisioning, host(call), new NoFields()));
    }

    private SiteHost host(Call call) {
        return hosts.require(call.org(), call.pathParameter("site_host_id"));
    }

    private static void audit(Call call, Draft draft, String hostId) {
        Audit.allowed(draft, call, call.endpoint().operation(), hostId);
    }
}
