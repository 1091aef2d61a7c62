package dev.vt.control.apps.registry;

import dev.vt.control.apps.registrylogin.LoginSecret;
import dev.vt.control.apps.registrylogin.LoginVault;
import dev.vt.control.apps.release.ImageProblems;
import dev.vt.control.cluster.membership.ApiName;
import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.RegistryHost;
import dev.vt.images.client.AddressGuard;
import dev.vt.images.client.RegistryClient;
import dev.vt.images.client.RegistryOptions;
import dev.vt.images.client.Retries;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Decides how, and with which credentials, servers and nodes connect to a registry. Thread-safe. */
public final class Registries {
    /**
     * @param listen the address of the HTTP API
     * @param plainHttp whether the API, and so the built-in registry, runs without TLS
     * @param clusterCa the PEM certificates of the cluster's CAs
     * @param privateHosts the configuration key {@code registry.private_hosts}
     */
    public record Wiring(
            StateReader state,
            Servers servers,
            String serverId,
            InetSocketAddress listen,
            boolean plainHttp,
            RegistrySettings settings,
            PullTokens pullTokens,
            LoginVault logins,
            Supplier<String> clusterCa,
            Supplier<List<String>> privateHosts) {}

    private static final LoginSecret NO_LOGIN = new LoginSecret("", "", "");

    private final Wiring wiring;
    private final RegistryHosts hosts;

    public Registries(Wiring wiring) {
        this.wiring = wiring;
        this.hosts = new RegistryHosts(
                wiring.listen(),
                wiring.settings(),
                this::advertised,
                () -> ApiName.find(wiring.state()).map(ApiName::domain));
    }

    private List<RegistryHost> advertised() {
        return wiring.servers().live().stream()
                .sorted(Comparator.comparing(server -> !server.id().equals(wiring.serverId())))
                .flatMap(server -> server.addresses().stream())
                .map(ServerAddresses::api)
                .map(RegistryHost::of)
                .toList();
    }

    RegistryHosts builtIn() {
        return hosts;
    }

    /** Returns a host for references to the built-in registry, which every server recognizes. */
    public RegistryHost builtInHost() {
        return hosts.forNodes().stream().findFirst().orElseGet(hosts::local);
    }

    /** Includes the addresses of former servers, so that references in manifests and in the configuration outlive a restore elsewhere. */
    public boolean isBuiltIn(RegistryHost host) {
        return builtIn().contains(host)
                || wiring.servers()
                        .formerApiAddresses(wiring.listen().getPort())
                        .contains(host.toString());
    }

    boolean builtInIsPlain() {
        return wiring.plainHttp();
    }

    String clusterCa() {
        return wiring.clusterCa().get();
    }

    /** A short-lived token for one repository of the built-in registry. */
    String pullToken(String repository) {
        return wiring.pullTokens().issue(repository);
    }

    /** Returns the org that created a repository, whatever its name is now. */
    Optional<String> builtInOwner(String repository) {
        return Repositories.owner(wiring.state(), repository);
    }

    /**
     * Whether a repository of the built-in registry has this manifest, even if it is deleted.
     *
     * @param orgId of the repository's owner; empty for any
     */
    boolean builtInHolds(String orgId, String repository, String digest) {
        return Repositories.holds(wiring.state(), orgId, repository, digest);
    }

    /** @param orgId whose login is used; empty for a standalone VM, which has none */
    RegistryConnection external(String orgId, RegistryHost host) {
        return external(host, wiring.logins().open(orgId, host).orElse(NO_LOGIN));
    }

    /** @throws ProblemException {@code invalid_argument} if the registry rejects the login, else {@code registry_unavailable} */
    public void verifyLogin(RegistryHost host, LoginSecret login) {
        if (hosts.contains(host)) {
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_ARGUMENT, host + " is the built-in registry, which needs no login")
                            .withHint("vt image push ARCHIVE NAME:TAG"));
        }
        RegistryConnection connection = external(host, login);
        try (RegistryClient client = new RegistryClient(
                RegistryOptions.forApiCalls(wiring.settings().plainRegistries()), Retries.brief(Thread::sleep))) {
            client.verifyLogin(host, connection.credentials(), connection.route());
        } catch (ImageException e) {
            boolean wrongInput = e.failure() == ImageFailure.AUTH || e.failure() == ImageFailure.NOT_FOUND;
            Problem problem =
                    ImageProblems.of(wrongInput ? ErrorCode.INVALID_ARGUMENT : ErrorCode.REGISTRY_UNAVAILABLE, e);
            boolean needsCa = e.failure() == ImageFailure.AUTH && !login.caPem().isEmpty() && problem.hint() != null;
            throw new ProblemException(needsCa ? problem.withHint(problem.hint() + " --ca-file CA.pem") : problem);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(Problem.of(ErrorCode.UNAVAILABLE, "the server is stopping"));
        }
    }

    private RegistryConnection external(RegistryHost host, LoginSecret login) {
        RegistrySettings settings = wiring.settings();
        boolean plain =
                settings.plainRegistries().stream().map(RegistryHost::parse).anyMatch(host::equals);
        return new RegistryConnection(login.credentials(), plain, login.caPem(), privateHosts());
    }

    /** Returns the guard for other downloads on behalf of users, which have the same restrictions as pulls. */
    public AddressGuard addressGuard() {
        return AddressGuard.publicOnly(privateHosts());
    }

    private List<String> privateHosts() {
        RegistrySettings settings = wiring.settings();
        return Stream.of(wiring.privateHosts().get(), settings.privateRegistries(), settings.plainRegistries())
                .flatMap(entries -> entries.stream().sorted())
                .toList();
    }
}
