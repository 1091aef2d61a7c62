package dev.vt.control.network;

import dev.vt.control.apps.AppsDomain;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.compute.ComputeDomain;
import dev.vt.control.compute.instance.SleepPools;
import dev.vt.control.compute.workload.EffectiveProcess;
import dev.vt.control.fleet.FleetDomain;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.network.certificate.CertificateFeature;
import dev.vt.control.network.certificate.EdgeDelivery;
import dev.vt.control.network.certificate.ServerNames;
import dev.vt.control.network.egress.EgressFeature;
import dev.vt.control.network.egress.EgressTraffic;
import dev.vt.control.network.hostname.HostnameFeature;
import dev.vt.control.network.hostname.TxtRecords;
import dev.vt.control.network.ipv4.Ipv4Addresses;
import dev.vt.control.network.ipv4.Ipv4Feature;
import dev.vt.control.network.overlay.NetworkWatch;
import dev.vt.control.network.overlay.NodeNetworks;
import dev.vt.control.network.overlay.OverlayFeature;
import dev.vt.control.network.overlay.OverlayGauges;
import dev.vt.control.network.overlay.ProcessNames;
import dev.vt.control.network.policy.NetworkPolicyFeature;
import dev.vt.control.network.route.RouteFeature;
import dev.vt.control.network.route.Routes;
import dev.vt.control.transport.TransportDomain;
import java.time.Clock;
import java.util.List;

/** Wires the network domain. */
public final class NetworkDomain {
    public final Routes routes;
    public final ServerNames serverNames = new ServerNames();

    private final ClusterDomain cluster;
    private final ServerContext context;
    private final FleetDomain fleet;
    private final AppsDomain apps;
    private final ComputeDomain compute;
    private final Ipv4Addresses ipv4;
    private final NodeNetworks networks;
    private final NetworkWatch watch;

    public NetworkDomain(
            ClusterDomain cluster, FleetDomain fleet, AppsDomain apps, ComputeDomain compute, ProcessNames names) {
        this.cluster = cluster;
        this.context = cluster.context;
        this.fleet = fleet;
        this.apps = apps;
        this.compute = compute;
        StateReader state = context.state();
        this.ipv4 = new Ipv4Addresses(state);
        this.routes = new Routes(state, () -> cluster.config.get(), ipv4);
        this.networks = new NodeNetworks(
                state, cluster.clusters, cluster.servers, compute.placement.members(), names, this::config);
        this.watch = new NetworkWatch(state, fleet.nodes, fleet.heartbeats, ipv4, this::config, context.clock());
    }

    /**
     * @param dns looks up the TXT records that verify hostnames
     * @param plainHttp whether the API is served without TLS
     */
    public List<Feature> features(TxtRecords dns, boolean plainHttp) {
        StateReader state = context.state();
        Mutations mutations = context.mutations();
        SystemMutations system = context.system();
        Clock clock = context.clock();
        Envs envs = apps.envs;
        CertificateFeature certificates = new CertificateFeature(new CertificateFeature.Wiring(
                mutations,
                system,
                state,
                envs,
                fleet.presence,
                cluster.keys,
                cluster.authorities,
                plainHttp,
                serverNames,
                clock));
        cluster.metrics.beforeScrape(() -> certificates.publishGauges(cluster.metrics));
        return List.of(
                new RouteFeature(
                        cluster.context, envs, routes, compute.vms, apps.desired, certificates, fleet.presence),
                certificates,
                new NetworkPolicyFeature(cluster.context, envs),
                new Ipv4Feature(mutations, envs, ipv4, this::routesRequiringIpv4, this::config),
                new HostnameFeature(mutations, system, routes, envs, dns, clock),
                new EgressFeature(
                        mutations, state, envs, new EgressTraffic(fleet.nodes, fleet.heartbeats), this::config),
                new OverlayFeature(
                        state,
                        system,
                        fleet.nodes,
                        fleet.heartbeats,
                        compute.instances,
                        networks,
                        watch,
                        this::config,
                        clock));
    }

    public TransportDomain.NetworkSources sources() {
        return new TransportDomain.NetworkSources(
                networks,
                new EdgeTableSource(context.state(), new SleepPools(new EffectiveProcess())),
                new EdgeDelivery(context.state(), context.system(), cluster.keys));
    }

    public List<Runnable> gauges() {
        return List.of(new OverlayGauges(cluster.metrics, context.state(), fleet.nodes, fleet.heartbeats, watch));
    }

    private List<String> routesRequiringIpv4(String envId) {
        return routes.of(envId).stream()
                .filter(route -> route.definition().ipv4().equals("required"))
                .map(route -> route.definition().name())
                .toList();
    }

    private NetworkSection config() {
        return cluster.config.get().network();
    }
}
