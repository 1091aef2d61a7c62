package dev.vt.control.previews.preview;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.app.App;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.http.Signature.Kind;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceFeature;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Serves the endpoints of previews, and registers their reconciler. */
public final class PreviewFeature extends ResourceFeature<Preview, PreviewEvent> {
    private static final String PATH = "/v1/orgs/{org_id}/apps/{app_id}/previews";
    private static final String ITEM = "/v1/orgs/{org_id}/previews/{preview_id}";
    private static final Access READ = Access.org("previews:read");
    private static final Access WRITE = Access.org("previews:write");

    private final PreviewServices services;
    private final PreviewReconciler reconciler;

    /** Concurrent jobs would otherwise use up their retries in the race for the next release number. */
    private final Object updates = new Object();

    public PreviewFeature(PreviewServices services) {
        super(services.context(), Preview.TYPE, PreviewEvent.CODEC, new PreviewProjection());
        this.services = services;
        this.reconciler = new PreviewReconciler(services);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.list(
                                "previews.list",
                                PATH,
                                READ,
                                Set.of("name", "include_deleted"),
                                call -> services.previews()
                                        .page(call, app(call).id())
                                        .reply(this::json))
                        .withSignature(
                                new Signature("List the previews of an app", Kind.LIST, null, PreviewResponse.class)),
                Endpoint.post("previews.up", PATH, WRITE, this::up)
                        .withSignature(new Signature(
                                "Create or update a preview, and renew its lifetime",
                                Kind.CREATE,
                                PreviewUpdate.Request.class,
                                PreviewResponse.class)),
                Endpoint.get("previews.get", ITEM, READ, call -> Reply.resource(json(find(call))))
                        .withSignature(new Signature(
                                "Get a preview, also after its deletion", Kind.GET, null, PreviewResponse.class)),
                Endpoint.delete("previews.delete", ITEM, WRITE, this::down)
                        .withSignature(new Signature(
                                "Delete a preview before it expires", Kind.UPDATE, null, PreviewResponse.class)));
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(reconciler);
    }

    private App app(Call call) {
        return services.apps().apps.require(call.org(), call.pathParameter("app_id"));
    }

    private ObjectNode json(Preview preview) {
        return RecordJson.write(PreviewViews.of(preview, services));
    }

    private Reply change(Call call, Consumer<Draft> attempt) {
        return services.context()
                .mutations()
                .run(
                        call,
                        attempt,
                        id -> services.previews().find(call.org(), id).map(this::json));
    }

    private Reply up(Call call) {
        services.policies().require(app(call));
        PreviewUpdate update = PreviewUpdate.read(call, services);
        synchronized (updates) {
            return change(call, draft -> update.addTo(draft, app(call)));
        }
    }

    private Reply down(Call call) {
        return change(call, draft -> {
            Preview preview = find(call);
            draft.resource(preview.id());
            if (preview.phase() != Preview.Phase.DELETING) {
                Protection.requireAdmin(call, services.env(preview), "deleting");
                preview.edit(draft).append(new PreviewEvent.DeletionRequested("its deletion was requested"));
                draft.change(Change.delete("preview", preview.id(), preview.name()));
            }
        });
    }
}
