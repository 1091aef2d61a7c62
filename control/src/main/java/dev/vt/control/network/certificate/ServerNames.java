package dev.vt.control.network.certificate;

import dev.vt.control.cluster.membership.ApiName;
import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.Hostname;
import dev.vt.kernel.Json;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The DNS names of the cluster's servers, for which no route may get a certificate from the cluster's CA. A server's certificate has
 * names that it does not advertise, such as its host name, so each server publishes its local names as a side record. Thread-safe.
 */
public final class ServerNames {
    private static final Logger log = LoggerFactory.getLogger(ServerNames.class);
    private static final String KIND = "server_names";
    private static final Duration RETRY = Duration.ofSeconds(5);

    private volatile List<String> own = List.of();

    /**
     * Takes the names of this server from its certificate, and publishes them on a virtual thread as soon as there is a leader.
     *
     * @return stops the attempts
     */
    public AutoCloseable publish(
            String serverId, X509Certificate certificate, StateReader state, SystemMutations system) {
        own = localNames(certificate);
        byte[] content = Json.bytes(own);
        if (Arrays.equals(
                content, state.side(KIND, serverId).map(SideRecord::content).orElse(Json.bytes(List.of())))) {
            return () -> {};
        }
        CountDownLatch closed = new CountDownLatch(1);
        Thread.ofVirtual().name("server-names").start(() -> {
            try {
                while (!stored(serverId, content, system) && !closed.await(RETRY.toSeconds(), TimeUnit.SECONDS)) {
                    log.debug("publishing the names of this server again");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        return closed::countDown;
    }

    private static boolean stored(String serverId, byte[] content, SystemMutations system) {
        try {
            return system.run(
                            new Actor("server", serverId),
                            draft -> draft.side(new SideOperation.Put(KIND, serverId, content, null)))
                    instanceof SystemMutations.Outcome.Applied;
        } catch (RuntimeException e) {
            log.warn("cannot publish the names of this server", e);
            return false;
        }
    }

    private static List<String> localNames(X509Certificate certificate) {
        try {
            return certificate.getSubjectAlternativeNames().stream()
                    .flatMap(name -> Hostname.normalize(String.valueOf(name.get(1))).stream())
                    .filter(Issuer.Policy::isLocal)
                    .sorted()
                    .toList();
        } catch (CertificateParsingException e) {
            throw new IllegalStateException("the server's own certificate is malformed", e);
        }
    }

    /** Returns the normalized published and advertised names of all servers, within the caller's transaction. */
    Set<String> all(Handle handle) {
        Set<String> names = new HashSet<>(own);
        ApiName.find(handle).ifPresent(name -> names.add(name.domain()));
        handle.createQuery("SELECT content FROM log.side_records WHERE kind = :kind AND key <> ALL(:departed)")
                .bind("kind", KIND)
                .bindArray("departed", String.class, Servers.departedIds(handle))
                .mapTo(byte[].class)
                .forEach(content -> names.addAll(List.of(Json.read(content, String[].class))));
        for (ServerAddresses addresses : Servers.liveAddresses(handle)) {
            addresses.hosts().forEach(host -> Hostname.normalize(host).ifPresent(names::add));
        }
        return names;
    }
}
