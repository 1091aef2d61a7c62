package dev.vt.control.storage.pool;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Projection;
import dev.vt.kernel.Decision;
import dev.vt.kernel.Json;
import dev.vt.kernel.PoolPaths;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the pool endpoints. */
public final class PoolFeature implements Feature {
    record Create(
            @Schema.Id("node") String nodeId,
            @Schema.ShortName String name,
            @Text(max = 256) String path,
            @OmitEmpty boolean allowRootFilesystem,
            @JsonProperty("default") @OmitEmpty boolean isDefault) {}

    record Update(
            @JsonProperty("default") @Nullable Boolean isDefault,
            @Nullable Boolean disabled) {}

    private static final String PATH = "/v1/pools";
    private static final String ITEM = PATH + "/{pool_id}";

    private final Mutations mutations;
    private final StateReader state;
    private final Pools pools;
    private final PoolInventories inventories;

    public PoolFeature(Mutations mutations, StateReader state, Pools pools, Nodes nodes, Heartbeats heartbeats) {
        this.mutations = mutations;
        this.state = state;
        this.pools = pools;
        this.inventories = new PoolInventories(nodes, heartbeats);
    }

    @Override
    public String name() {
        return "pool";
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(OverviewSource.problems(
                "pools",
                Access.operator("vms:read"),
                () -> pools.all().stream()
                        .flatMap(node -> node.pools().stream())
                        .flatMap(pool -> pool.problem().map(problem -> problem.causedByNode(pool.nodeName())).stream())
                        .toList()));
    }

    @Override
    public List<Endpoint> endpoints() {
        Access read = Access.operator("vms:read");
        Access write = Access.operator("nodes:admin");
        return List.of(
                Endpoint.get("pools.list", PATH, read, this::list),
                Endpoint.post("pools.create", PATH, write, this::create).audited(),
                Endpoint.get(
                        "pools.get",
                        ITEM,
                        read,
                        call -> Reply.resource(require(call).json())),
                Endpoint.patch("pools.update", ITEM, write, this::update).audited(),
                Endpoint.delete("pools.delete", ITEM, write, this::delete).audited());
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new PoolSettingsProjection());
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        PoolSettingsEvent.CODEC.register(schemas);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(inventories);
    }

    private Stream<StoragePool> all() {
        return pools.all().stream().flatMap(node -> node.pools().stream());
    }

    private Optional<StoragePool> find(String id) {
        return all().filter(pool -> pool.id().equals(id)).findFirst();
    }

    private StoragePool require(Call call) {
        return find(call.pathParameter("pool_id")).orElseThrow(Refusals::notFound);
    }

    private Reply list(Call call) {
        ObjectNode out = Json.object();
        out.putArray("items").addAll(all().map(StoragePool::json).toList());
        return Reply.ok(out);
    }

    private Reply create(Call call) {
        Create body = RequestReader.read(call.bodyObject(), Create.class);
        Checks checks = new Checks();
        PoolPaths.problem(body.path()).ifPresent(problem -> checks.error("/path", "invalid", problem));
        checks.done();
        return mutations.run(
                call,
                draft -> {
                    String id = draft.newId("pool");
                    NodePools node = pools.lock(draft, body.nodeId());
                    PoolSettings.Directory wanted =
                            new PoolSettings.Directory(id, body.name(), body.path(), body.allowRootFilesystem());
                    draft.id("pool", id).resource(id).created();
                    store(
                            call,
                            draft,
                            node.nodeId(),
                            Change.create("pool", id, body.name()),
                            settings -> PoolDecider.create(node, settings, wanted, body.isDefault()));
                },
                id -> find(id).map(StoragePool::json));
    }

    private Reply update(Call call) {
        Update body = RequestReader.read(call.bodyObject(), Update.class);
        return mutations.run(
                call,
                draft -> {
                    StoragePool pool = lock(call, draft);
                    draft.resource(pool.id());
                    store(
                            call,
                            draft,
                            pool.nodeId(),
                            Change.update("pool", pool.id(), pool.name(), "updated"),
                            settings -> PoolDecider.update(pool, settings, body.isDefault(), body.disabled()));
                },
                id -> find(id).map(StoragePool::json));
    }

    private Reply delete(Call call) {
        return mutations.run(
                call,
                draft -> {
                    StoragePool pool = lock(call, draft);
                    store(
                            call,
                            draft,
                            pool.nodeId(),
                            Change.delete("pool", pool.id(), pool.name()),
                            settings -> PoolDecider.delete(pool, settings));
                },
                id -> Optional.empty());
    }

    private StoragePool lock(Call call, Draft draft) {
        StoragePool pool = require(call);
        draft.id("pool", pool.id());
        return pools.lock(draft, pool.nodeId())
                .named(pool.name())
                .filter(locked -> locked.id().equals(pool.id()))
                .orElseThrow(Refusals::notFound);
    }

    private void store(
            Call call,
            Draft draft,
            String nodeId,
            Change change,
            Function<PoolSettings, Decision<PoolSettings>> decider) {
        PoolSettings current =
                state.read(handle -> Pools.settings(handle, nodeId)).settings();
        if (draft.decided(
                decider.apply(current),
                changed -> PoolSettingsEvent.CODEC.encode(
                        Pools.settingsKey(nodeId), Owner.NONE, new PoolSettingsEvent.Changed(nodeId, changed)))) {
            draft.change(change);
            Audit.allowed(draft, call, call.endpoint().operation(), Objects.requireNonNull(change.id()));
        }
    }
}
