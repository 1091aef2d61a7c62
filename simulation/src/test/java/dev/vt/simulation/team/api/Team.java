package dev.vt.simulation.team.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.Json;
import dev.vt.simulation.team.lab.Installation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An org with its members on a cluster of three nodes, and what the members know about their own actions. */
public final class Team implements AutoCloseable {
    private static final int NODES = 3;

    public final Installation installation;
    public final Api api;
    public final Images images;
    public final Listings listings;
    /** The last release of each app, by the id of the app. */
    public final Map<String, AppSpec> sources = new HashMap<>();
    /** The content of each release that the team created, by its id. */
    public final Map<String, AppSpec> releases = new HashMap<>();
    /** What may have restarted since the last quiet period: ids of nodes, environments, instances and VMs, or {@code ENV/PROCESS}. */
    public final Set<String> disturbed = new HashSet<>();

    private long cursor;

    public Team(Installation installation) throws IOException {
        this.installation = installation;
        this.api = new Api(installation);
        this.listings = new Listings(api);
        this.images = new Images(api, installation);
        asOwner(
                "config.set",
                configWith(Map.of(
                        "certificates.life_days",
                        Installation.CERTIFICATE_DAYS,
                        "backup.stores",
                        List.of("main=dir:" + installation.backupStore()),
                        "backup.volume_every_hours",
                        720,
                        "registry.keep_releases",
                        2,
                        "storage.pool_overcommit_percent",
                        1000,
                        "edge.app_domain",
                        "apps.localhost",
                        "network.ipv4_pool",
                        List.of("192.0.2.0/28"),
                        // Spreading instances again would excuse any restart after a drain.
                        "scheduler.respread",
                        false,
                        // No request may leave the machine.
                        "acme.directory",
                        "https://" + installation.address() + "/no-acme",
                        "acme.dns_server",
                        installation.address())));
        api.restartServer();
        for (int node = 0; node < NODES; node++) {
            installation.addMachine(
                    asOwner("enrollment_tokens.create", Map.of("kind", "node")).text("secret"));
        }
        for (Actor actor : List.of(Actor.ADMIN, Actor.DEVELOPER, Actor.READONLY)) {
            String invitation =
                    asOwner("users.create", Map.of("email", actor.email())).text("secret");
            api.anonymous("/v1/auth/invitations/accept", Map.of("token", invitation, "password", Api.PASSWORD));
            asOwner("members.add", Map.of("email", actor.email(), "role", actor.role()));
        }
        api.useForCi(api.call(
                Actor.ADMIN,
                "service_principals.create",
                Map.of(
                        "name",
                        "ci",
                        "scopes",
                        List.of(
                                "apps:read",
                                "envs:read",
                                "envs:write",
                                "releases:read",
                                "releases:write",
                                "deploys:write",
                                "rollbacks:write",
                                "previews:write",
                                "routes:write",
                                "secrets:write",
                                "volumes:write"))));
    }

    /** Returns the events since the last call. */
    public List<StoredEvent> newEvents() {
        List<StoredEvent> events = new ArrayList<>();
        for (long head = installation.lastEventId();
                cursor < head;
                cursor = events.getLast().eventId()) {
            events.addAll(installation.eventsAfter(cursor));
        }
        events.forEach(listings::invalidate);
        return events;
    }

    /** Calls an operation that must succeed. */
    public Item asOwner(String operation, Map<String, ?> body, String... ids) {
        return api.call(Actor.OWNER, operation, body, ids).require();
    }

    /** Returns the request that sets these keys of the cluster configuration. */
    public Map<String, ?> configWith(Map<String, ?> values) {
        JsonNode document = api.get("config.get").json().required("document");
        values.forEach((key, value) ->
                document.withObjectProperty(key.split("\\.")[0]).set(key.split("\\.")[1], Json.toTree(value)));
        return Map.of("document", document);
    }

    public static Map<String, ?> policy(boolean approvals) {
        return Map.of(
                "require_sso",
                false,
                "require_second_factor",
                false,
                "max_token_days",
                0,
                "allowed_registries",
                List.of(),
                "require_deploy_approval",
                approvals);
    }

    @Override
    public void close() {
        api.close();
    }
}
