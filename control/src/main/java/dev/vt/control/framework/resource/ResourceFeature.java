package dev.vt.control.framework.resource;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Handler;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.http.Signature.Kind;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Projection;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The base of a feature that serves one type of resource. It registers the events and the view, and builds the standard endpoints: list, get,
 * create, update and delete. {@code docs/internals/add-a-resource.md} has a complete example.
 *
 * <p>The endpoints parse and validate the request, look up the resource in the path, and write the response. A subclass supplies what each
 * mutation appends. Those handlers run again if a concurrent write wins, so they must change nothing but their {@link Draft}.
 *
 * @param <R> the resource
 * @param <E> its events
 */
public abstract class ResourceFeature<R extends Resource, E> implements Feature {
    /** Handles a valid request to create a resource. */
    @FunctionalInterface
    protected interface Creator<B> {
        void create(Call call, Draft draft, B body);
    }

    /** Handles a valid request to update a resource, which may be deleted. */
    @FunctionalInterface
    protected interface Updater<R, B> {
        void update(Call call, Draft draft, R resource, B body);
    }

    /** Handles a request to delete a resource, which may be deleted already. */
    @FunctionalInterface
    protected interface Deleter<R> {
        void delete(Call call, Draft draft, R resource);
    }

    protected final StateReader state;
    private final Mutations mutations;
    private final ResourceType<R> type;
    private final ResourceQueries<R> queries;
    private final EventCodec<E> codec;
    private final Projection projection;

    protected ResourceFeature(ServerContext context, ResourceType<R> type, EventCodec<E> codec, Projection projection) {
        this.state = context.state();
        this.mutations = context.mutations();
        this.type = type;
        this.queries = new ResourceQueries<>(state, type);
        this.codec = codec;
        this.projection = projection;
    }

    public final ResourceType<R> type() {
        return type;
    }

    @Override
    public final String name() {
        return type.name();
    }

    @Override
    public final boolean generatesOpenApi() {
        return true;
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        codec.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(projection);
    }

    /** Returns a query for all rows of the view. */
    protected final ListQuery all() {
        return ListQuery.of(type.table().name());
    }

    /**
     * Builds a paged list of the resources that the caller may see.
     *
     * @param rows selects the rows for a request, usually by narrowing {@link #all()}
     * @param filters the query parameters: names of text columns, and {@code include_deleted}
     */
    protected final Endpoint list(
            String summary, String path, Access access, Function<Call, ListQuery> rows, String... filters) {
        return list("list", summary, path, access, rows, filters);
    }

    /** Builds a second list, across a whole org, for a resource whose {@link #list} is below a parent. */
    protected final Endpoint listInOrg(String summary, String path, Access access) {
        return list("list_in_org", summary, path, access, _ -> all());
    }

    private Endpoint list(
            String verb,
            String summary,
            String path,
            Access access,
            Function<Call, ListQuery> rows,
            String... filters) {
        Handler handler = call -> {
            ListQuery all = rows.apply(call);
            ListQuery query = (type.scope() == Scope.CLUSTER ? all : all.in(call.org())).live(call);
            Arrays.stream(filters)
                    .filter(name -> !name.equals("include_deleted"))
                    .forEach(name -> query.filter(call, name));
            return state.read(handle -> query.page(
                    call, handle, (row, context) -> type.json(type.reader().read(row))));
        };
        return Endpoint.list(operation(verb), path, access, Set.of(filters), handler)
                .withSignature(new Signature(summary, Kind.LIST, null, type.response()));
    }

    protected final Endpoint get(String summary, String path, Access access) {
        Handler handler = call -> {
            R resource = find(call);
            if (resource.row().deleted()) {
                throw Refusals.deleted();
            }
            return Reply.resource(type.json(resource));
        };
        return Endpoint.get(operation("get"), path, access, handler)
                .withSignature(new Signature(summary, Kind.GET, null, type.response()));
    }

    protected final <B extends Record> Endpoint create(
            String summary, String path, Access access, Class<B> request, Creator<B> creator) {
        Handler handler = call -> {
            B body = RequestReader.read(call.bodyObject(), request);
            return mutate(call, draft -> creator.create(call, draft, body));
        };
        return Endpoint.post(operation("create"), path, access, handler)
                .withSignature(new Signature(summary, Kind.CREATE, request, type.response()));
    }

    /**
     * Builds a PATCH whose body is a JSON Merge Patch. The updater receives the complete settings with the patch applied.
     *
     * @param current returns the settings that a resource has before the update
     */
    protected final <B extends Record> Endpoint update(
            String summary,
            String path,
            Access access,
            Class<B> settings,
            Function<R, B> current,
            Updater<R, B> updater) {
        Handler handler = call -> {
            UnaryOperator<B> patch = RequestReader.readPatch(call.bodyObject(), settings);
            return mutate(call, draft -> {
                R resource = find(call);
                updater.update(call, draft, resource, patch.apply(current.apply(resource)));
            });
        };
        return Endpoint.patch(operation("update"), path, access, handler)
                .withSignature(new Signature(summary, Kind.MERGE_PATCH, settings, type.response()));
    }

    /** Builds a PATCH whose body is passed to the updater as it was sent. */
    protected final <B extends Record> Endpoint update(
            String summary, String path, Access access, Class<B> request, Updater<R, B> updater) {
        Handler handler = call -> {
            B body = RequestReader.read(call.bodyObject(), request);
            return mutate(call, draft -> updater.update(call, draft, find(call), body));
        };
        return Endpoint.patch(operation("update"), path, access, handler)
                .withSignature(new Signature(summary, Kind.UPDATE, request, type.response()));
    }

    protected final Endpoint delete(String summary, String path, Access access, Deleter<R> deleter) {
        Handler handler =
                call -> mutations.run(call, draft -> deleter.delete(call, draft, find(call)), id -> Optional.empty());
        return Endpoint.delete(operation("delete"), path, access, handler)
                .withSignature(new Signature(summary, Kind.DELETE, null, type.response()));
    }

    /** Starts a new resource of the cluster's scope. */
    protected final Edit<E> add(Draft draft, String name) {
        return add(draft, Owner.NONE, name);
    }

    /** Starts a new resource that belongs directly to an org. */
    protected final Edit<E> add(Draft draft, OrgScope org, String name) {
        return add(draft, Owner.org(org.orgId()), name).requireAlive(new AggregateKey("org", org.orgId()));
    }

    /** Starts a new resource below a parent, which must still exist when the batch is applied. */
    protected final Edit<E> add(Draft draft, Resource parent, String name) {
        draft.id(parent.key().type(), parent.id());
        return add(draft, parent.owner(), name).requireAlive(parent.key());
    }

    private Edit<E> add(Draft draft, Owner parentOwner, String name) {
        return type.add(draft, codec, parentOwner, name);
    }

    /** Starts a change of an existing resource. The handler runs again if the resource changes before the batch is applied. */
    protected final Edit<E> edit(Draft draft, R resource) {
        return type.edit(draft, codec, resource);
    }

    /** Runs a mutation and responds with the draft's resource and the receipt. */
    protected final Reply mutate(Call call, Consumer<Draft> attempt) {
        return mutations.run(call, attempt, id -> find(call, id).map(type::json));
    }

    /** Returns the resource in the path, even if it was deleted. */
    protected final R find(Call call) {
        return find(call, id(call)).orElseThrow(Refusals::notFound);
    }

    private Optional<R> find(Call call, String id) {
        return type.scope() == Scope.CLUSTER ? queries.findInCluster(id) : queries.find(call.org(), id);
    }

    private String id(Call call) {
        return call.pathParameter(type.name() + "_id");
    }

    private String operation(String verb) {
        return type.table().name() + "." + verb;
    }
}
