package dev.vt.control.server;

import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.config.ConfigWatch;
import dev.vt.control.crypto.ca.ServerTls;
import dev.vt.control.fleet.enrollment.MasterKeyGrants;
import dev.vt.control.framework.http.Dispatcher;
import dev.vt.control.framework.http.HttpLimits;
import dev.vt.control.framework.http.HttpOptions;
import dev.vt.control.framework.http.HttpServer;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.iam.auth.CredentialChanges;
import dev.vt.control.server.console.ConsoleContent;
import dev.vt.control.server.peer.LogPlaneService;
import dev.vt.control.server.peer.UsagePlaneService;
import dev.vt.control.transport.grpc.HealthReporter;
import dev.vt.control.transport.grpc.RpcApi;
import dev.vt.control.transport.machineapi.GrpcServer;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.helidon.webserver.http.HttpService;
import io.helidon.websocket.WsListener;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the HTTP and gRPC ports of a server. One thread starts them; any thread may then get the dispatcher. */
final class Listeners {
    private static final Logger log = LoggerFactory.getLogger(Listeners.class);

    private final ServerOptions options;
    private final Domains domains;
    private final ClusterDomain cluster;
    private final ServerGroup group;
    private final Consumer<AutoCloseable> started;
    private volatile @Nullable Dispatcher dispatcher;
    private int httpPort;

    /** @param started receives what must be closed, in the order in which it was started */
    Listeners(ServerOptions options, Domains domains, Consumer<AutoCloseable> started) {
        this.options = options;
        this.domains = domains;
        this.cluster = domains.cluster;
        this.group = domains.group;
        this.started = started;
    }

    private HttpOptions httpOptions(ServerTls tls) {
        HttpOptions plain = HttpOptions.plain(options.listen())
                .withLimits(new ConfiguredLimits(cluster.config))
                .withObserver(cluster.metrics);
        return options.plainHttp() ? plain : plain.withTls(tls.https(), tls.towardsServers());
    }

    void serveHttp(ServerTls tls, CredentialChanges credentialChanges) {
        HttpOptions http = httpOptions(tls);
        Dispatcher calls = new Dispatcher(
                http,
                domains.iam.gate(credentialChanges, domains.managed::check),
                cluster.store,
                group.role(),
                cluster.disk,
                options.clock());
        started.accept(calls);
        dispatcher = calls;
        started.accept(domains.apps.registry.start());
        ConsoleContent console = new ConsoleContent();
        HttpServer server = HttpServer.start(
                http,
                domains.collect(Feature::endpoints),
                httpServices(),
                webSockets(),
                console,
                calls,
                cluster.context.ids());
        started.accept(server);
        httpPort = server.port();
        started.accept(domains.browserCli.start(http, httpPort));
        if (console.isBuilt()) {
            log.info("web console available url={}", consoleUrl());
        }
    }

    private String consoleUrl() {
        InetSocketAddress listen = options.listen();
        String host = listen.getAddress().isAnyLocalAddress() ? "localhost" : listen.getHostString();
        return (options.plainHttp() ? "http://" : "https://") + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + httpPort + "/";
    }

    /** Call it after {@link #serveHttp}, whose dispatcher it shares. */
    void serveGrpc(ServerTls tls, BooleanSupplier ready) {
        Dispatcher calls = dispatcher();
        List<ServerServiceDefinition> api = new ArrayList<>(new RpcApi(
                        domains.collect(Feature::endpoints),
                        calls,
                        cluster.context.ids(),
                        httpOptions(tls).timeouts().write(),
                        cluster.metrics)
                .services());
        HealthReporter health = new HealthReporter(api, ready);
        api.add(health.service().bindService());
        api.add(ProtoReflectionServiceV1.newInstance().bindService());
        domains.grpc.start(
                options.grpcListen(),
                tls.grpc(),
                domains.fleet.enroller(),
                domains.fleet.renewer(),
                new MasterKeyGrants(options.dataDir(), cluster.context.state(), cluster.context.system()),
                group.admission(),
                api,
                group.isRaft() ? forServers() : null);
        started.accept(domains.grpc);
        started.accept(calls::endStreams);
        health.start();
        started.accept(health);
    }

    private GrpcServer.ForServers forServers() {
        return new GrpcServer.ForServers(
                () -> group.raftLog().snapshots(),
                () -> group.raftLog().viewDigests(),
                domains.fleet.followers::here,
                cluster.disk,
                domains.apps.registry.shelf(),
                List.of(
                        domains.compute.exec.forServers(),
                        new LogPlaneService(group::raftLog),
                        new UsagePlaneService(domains.compute.usage::localRates)));
    }

    Dispatcher dispatcher() {
        Dispatcher made = dispatcher;
        if (made == null) {
            throw new IllegalStateException("the HTTP server has not started yet");
        }
        return made;
    }

    int httpPort() {
        return httpPort;
    }

    /** The HTTP limits from the cluster configuration. */
    private record ConfiguredLimits(ConfigWatch config) implements HttpLimits {
        @Override
        public int bodyBytes() {
            return Math.toIntExact(config.get().limits().body().bytes());
        }

        @Override
        public int pageItems() {
            return config.get().limits().pageItems();
        }

        @Override
        public Duration leaderWait() {
            return config.get().raft().noLeaderWait();
        }
    }

    private Map<String, HttpService> httpServices() {
        Map<String, HttpService> out = new LinkedHashMap<>();
        domains.features.forEach(feature -> out.putAll(feature.httpServices()));
        return out;
    }

    private Map<String, Supplier<WsListener>> webSockets() {
        Map<String, Supplier<WsListener>> out = new LinkedHashMap<>();
        domains.features.forEach(feature -> out.putAll(feature.webSockets()));
        return out;
    }
}
