package dev.vt.control.sites.inventory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.sites.deploy.Update;
import dev.vt.control.sites.env.EnvKind;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.lifecycle.EnvListener;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The facade for the inventories of environments. Thread-safe. */
public final class Inventories implements EnvListener {
    private static final String KIND = "site_inventory";
    private static final String REQUEST_KIND = "site_inventory_request";
    private static final Duration REQUEST_RETENTION = Duration.ofDays(1);

    private final StateReader state;

    public Inventories(StateReader state) {
        this.state = state;
    }

    /** Whether the latest successful check of the environment did not find this plugin or theme. False if there was no such check. */
    public boolean lacks(SiteEnv env, Update.Kind kind, String name) {
        return of(env).map(Inventory::installed)
                .filter(installed -> !installed.has(kind, name))
                .isPresent();
    }

    /** Whether a check after the given time found that the component no longer has the version that this update replaces. */
    public boolean hasChanged(SiteEnv env, Update update, Instant after) {
        return of(env).filter(inventory ->
                        inventory.checkedAt() != null && inventory.checkedAt().isAfter(after))
                .map(Inventory::installed)
                .filter(installed -> update.kind() == Update.Kind.CORE
                        ? !installed.wordpressVersion().equals(update.version())
                        : installed.components().stream()
                                .noneMatch(each -> each.kind() == update.kind()
                                        && each.name().equals(update.name())
                                        && each.version().equals(update.version())))
                .isPresent();
    }

    Optional<Inventory> of(SiteEnv env) {
        return state.side(KIND, env.id()).map(record -> read(record.content()));
    }

    /** Returns the inventories of these environments by id, in one query. */
    Map<String, Inventory> of(List<SiteEnv> envs) {
        return state.read(handle -> handle.createQuery(
                        "SELECT key, content FROM log.side_records WHERE kind = :kind AND key = ANY(:envs)")
                .bind("kind", KIND)
                .bindArray("envs", String.class, envs.stream().map(SiteEnv::id).toList())
                .map((row, _) -> Map.entry(row.getString("key"), read(row.getBytes("content"))))
                .collectToMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Inventory read(byte[] content) {
        return RecordJson.read(Json.parse(content), Inventory.class);
    }

    void put(Draft draft, SiteEnv env, Inventory inventory) {
        draft.require(new Precondition.Alive(env.key()))
                .side(new SideOperation.Put(KIND, env.id(), Json.bytes(RecordJson.write(inventory)), null));
    }

    /** Returns when a user last asked for a check of the org's sites. */
    Instant requestedAt(String orgId) {
        return state.side(REQUEST_KIND, orgId)
                .map(record -> Instant.parse(new String(record.content(), UTF_8)))
                .orElse(Instant.EPOCH);
    }

    void request(Draft draft, String orgId) {
        draft.side(new SideOperation.Put(
                REQUEST_KIND,
                orgId,
                draft.now().toString().getBytes(UTF_8),
                draft.now().plus(REQUEST_RETENTION)));
    }

    @Override
    public void deleted(Draft draft, SiteEnv env) {
        if (env.kind() == EnvKind.PRODUCTION) {
            draft.side(new SideOperation.Delete(KIND, env.id()));
        }
    }
}
