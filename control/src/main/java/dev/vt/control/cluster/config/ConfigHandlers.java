package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.config.ConfigSchema.Reading;
import dev.vt.control.cluster.config.ConfigSchema.Violation;
import dev.vt.control.cluster.metadata.Cluster;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.PageRequest;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.AggregateKey;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints with which operators read and change the configuration, its revisions and its status. */
final class ConfigHandlers {
    /**
     * The request body that sets the configuration.
     *
     * @param document the whole document; omitted keys take their default
     * @param setKeys keys that count as set even if their value does not change
     */
    record SetRequest(
            @Nullable ObjectNode document,
            @Nullable List<String> setKeys,
            @Nullable String comment) {}

    record ValidateRequest(@Nullable ObjectNode document) {}

    record RollbackRequest(
            @Nullable Long toRevision, @Nullable String comment) {}

    private static final String CONFIG = "/v1/cluster/config";
    private static final int MAX_COMMENT = 500;

    private final Mutations mutations;
    private final Clusters clusters;
    private final ConfigRevisions revisions;
    private final ConfigWatch watch;
    private final BooleanSupplier raft;
    private final ConfigStatus status;

    ConfigHandlers(
            Mutations mutations,
            Clusters clusters,
            ConfigRevisions revisions,
            ConfigWatch watch,
            BooleanSupplier raft,
            ConfigStatus status) {
        this.mutations = mutations;
        this.clusters = clusters;
        this.revisions = revisions;
        this.watch = watch;
        this.raft = raft;
        this.status = status;
    }

    List<Endpoint> endpoints() {
        Access read = Access.operator("cluster:read");
        Access admin = Access.operator("cluster:admin");
        return List.of(
                Endpoint.get("config.get", CONFIG, read, this::get),
                Endpoint.put("config.set", CONFIG, admin, this::set).audited().withStepUp(),
                Endpoint.post("config.validate", CONFIG + "/validate", read, this::validate)
                        .withoutKey(),
                Endpoint.post("config.rollback", CONFIG + "/rollback", admin, this::rollback)
                        .audited()
                        .withStepUp(),
                Endpoint.list("config.versions.list", CONFIG + "/versions", read, Set.of(), this::versions),
                Endpoint.get("config.versions.get", CONFIG + "/versions/{revision}", read, this::version),
                Endpoint.get("config.diff", CONFIG + "/diff", read, this::diff).withParameters(Set.of("from", "to")),
                Endpoint.get("config.status", CONFIG + "/status", read, call -> Reply.ok(status.json())));
    }

    private Reply get(Call call) {
        return Reply.resource(current());
    }

    private ObjectNode current() {
        Cluster cluster = clusters.require();
        ObjectNode out = Json.object().put("id", cluster.id());
        ConfigRevision newest = revisions.newest().orElseGet(() -> revision(0));
        out.put("created_at", cluster.row().createdAt().toString());
        out.put("updated_at", newest.createdAt().toString());
        out.put("resource_version", newest.revision());
        out.put("comment", newest.comment());
        out.put("author_type", newest.authorType());
        out.put("author_id", newest.authorId());
        out.set("document", newest.document());
        ConfigState content = revisions.content(newest);
        out.set("set_keys", Json.toTree(content.setKeys()));
        out.set("advice", advice(content));
        return out;
    }

    private ArrayNode advice(ConfigState content) {
        ArrayNode out = Json.array();
        Stream.concat(
                        ConfigRules.advice(ConfigSchema.lenient(content.document()), raft.getAsBoolean()).stream(),
                        ConfigDefaults.pending(content).stream())
                .forEach(advice -> out.addObject()
                        .put("code", advice.code())
                        .put("path", advice.path())
                        .put("message", advice.message()));
        return out;
    }

    private Reply set(Call call) {
        SetRequest body = call.body(SetRequest.class);
        new Checks()
                .required("/document", body.document())
                .text("/comment", body.comment(), MAX_COMMENT)
                .done();
        requireIfMatch(call);
        ObjectNode document = Objects.requireNonNull(body.document());
        List<String> setKeys = new ArrayList<>(Objects.requireNonNullElse(body.setKeys(), List.of()));
        if (!new HashSet<>(ConfigSchema.flat(document).keySet()).containsAll(setKeys)) {
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_ARGUMENT, "set_keys names a key that the document does not contain"));
        }
        return run(call, new ConfigCommand.Set(document, setKeys, blankIsNone(body.comment())));
    }

    private Reply rollback(Call call) {
        RollbackRequest body = call.body(RollbackRequest.class);
        new Checks()
                .required("/to_revision", body.toRevision())
                .text("/comment", body.comment(), MAX_COMMENT)
                .done();
        requireIfMatch(call);
        ConfigRevision wanted = revision(Objects.requireNonNull(body.toRevision()));
        return run(call, new ConfigCommand.RollBack(revisions.content(wanted), blankIsNone(body.comment())));
    }

    private static @Nullable String blankIsNone(@Nullable String comment) {
        return comment == null || comment.isBlank() ? null : comment;
    }

    /** Prevents two operators from silently overwriting each other's changes. */
    private static void requireIfMatch(Call call) {
        if (call.ifMatch().isEmpty()) {
            throw new ProblemException(Problem.of(
                            ErrorCode.IF_MATCH_REQUIRED,
                            "this request requires an If-Match header with the revision that you last read")
                    .withHint("read " + CONFIG + " and send its ETag"));
        }
    }

    private Reply run(Call call, ConfigCommand command) {
        Reply reply = mutations.run(call, draft -> attempt(draft, call, command), id -> Optional.of(current()));
        watch.refresh();
        return reply;
    }

    private void attempt(Draft draft, Call call, ConfigCommand command) {
        Cluster cluster = clusters.require();
        String clusterId = cluster.id();
        AggregateKey key = ConfigRevisions.key(clusterId);
        ConfigState state = revisions.current();
        draft.target(key, Math.toIntExact(state.revision()))
                .id("config", clusterId)
                .resource(clusterId);
        boolean changed =
                draft.decided(ConfigDecider.decide(state, command, cluster.featureLevel()), event -> event.encode(key));
        if (changed) {
            String summary = "revision " + (state.revision() + 1)
                    + (command instanceof ConfigCommand.RollBack back
                            ? ", content of " + back.target().revision()
                            : "");
            Audit.allowed(draft, call, call.endpoint().operation(), clusterId);
            draft.change(Change.update("config", clusterId, "cluster", summary));
        }
    }

    private Reply validate(Call call) {
        ValidateRequest body = call.body(ValidateRequest.class);
        new Checks().required("/document", body.document()).done();
        ObjectNode out = Json.object();
        ArrayNode violations = Json.array();
        ArrayNode advice = Json.array();
        ArrayNode diff = Json.array();
        ConfigState now = revisions.current();
        ConfigState wanted = ConfigDecider.edited(
                now, new ConfigCommand.Set(Objects.requireNonNull(body.document()), List.of(), null));
        switch (ConfigSchema.read(wanted.document())) {
            case Reading.Invalid(List<Violation> found) ->
                found.forEach(violation -> violations.add(Json.toTree(violation.details())));
            case Reading.Valid(ObjectNode document, ClusterConfig _) -> {
                advice = advice(wanted);
                diff = ConfigDiff.of(now.document(), document).json();
            }
        }
        out.put("valid", violations.isEmpty());
        out.set("violations", violations);
        out.set("advice", advice);
        out.set("diff", diff);
        return Reply.ok(out);
    }

    private Reply versions(Call call) {
        PageRequest page = call.page();
        long after = page.descending() ? Long.MAX_VALUE : 0;
        if (page.after() != null) {
            after = Long.parseLong(page.after());
        }
        List<ConfigRevision> found = revisions.page(after, page.descending(), page.limit() + 1);
        boolean more = found.size() > page.limit();
        List<ConfigRevision> shown = more ? found.subList(0, page.limit()) : found;
        return Reply.page(
                shown.stream().map(ConfigRevision::summary).toList(),
                more ? page.cursorAfter(Long.toString(shown.getLast().revision())) : null);
    }

    private Reply version(Call call) {
        ConfigRevision found = find(call.pathParameter("revision"));
        ObjectNode out = found.json();
        out.set("set_keys", Json.toTree(revisions.content(found).setKeys()));
        return Reply.ok(out);
    }

    private ConfigRevision find(String number) {
        try {
            return revision(Long.parseLong(number));
        } catch (NumberFormatException e) {
            throw Refusals.notFound();
        }
    }

    /** {@code to} defaults to the newest revision. */
    private Reply diff(Call call) {
        long newest = revisions.newest().map(ConfigRevision::revision).orElse(0L);
        long from = call.number("from", Math.max(0, newest - 1), 0, Long.MAX_VALUE);
        long to = call.number("to", newest, 0, Long.MAX_VALUE);
        ObjectNode out = Json.object().put("from", from).put("to", to);
        ConfigState before = revisions.content(revision(from));
        ConfigState after = revisions.content(revision(to));
        out.set("changes", ConfigDiff.of(before.document(), after.document()).json());
        out.set("set_keys", Json.toTree(SetKeys.added(before, after)));
        out.set("unset_keys", Json.toTree(SetKeys.added(after, before)));
        return Reply.ok(out);
    }

    /** Revision 0 is the defaults. */
    private ConfigRevision revision(long number) {
        return number == 0
                ? ConfigRevision.defaults(clusters.require().row().createdAt())
                : revisions.find(number).orElseThrow(Refusals::notFound);
    }
}
