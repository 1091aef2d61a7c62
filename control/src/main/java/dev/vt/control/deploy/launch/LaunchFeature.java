package dev.vt.control.deploy.launch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.app.App;
import dev.vt.control.apps.app.Apps;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.release.ImageLookup;
import dev.vt.control.apps.release.ReleaseImage;
import dev.vt.control.cluster.config.section.EdgeSection;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Feature;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Registers the queries of {@code vt launch}. */
public final class LaunchFeature implements Feature {
    private static final int MAX_READABLE = 54;

    record Inspection(@Nullable String imageRef) {}

    private final Apps apps;
    private final Envs envs;
    private final ImageLookup images;
    private final Supplier<EdgeSection> config;

    public LaunchFeature(Apps apps, Envs envs, ImageLookup images, Supplier<EdgeSection> config) {
        this.apps = apps;
        this.envs = envs;
        this.images = images;
        this.config = config;
    }

    @Override
    public String name() {
        return "launch";
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get(
                        "hostnames.default",
                        "/v1/orgs/{org_id}/envs/{env_id}/default-hostname",
                        Access.org("routes:read"),
                        this::defaultHostname),
                Endpoint.post(
                                "images.inspect",
                                "/v1/orgs/{org_id}/apps/{app_id}/inspect-image",
                                Access.org("releases:write"),
                                this::inspect)
                        .withoutKey());
    }

    private Reply defaultHostname(Call call) {
        Env env = envs.require(call.org(), call.pathParameter("env_id"));
        App app = apps.require(call.org(), Objects.requireNonNull(env.row().appId()));
        String domain = config.get().appDomain();
        return Reply.ok(Json.object()
                .put("app_domain", domain.isEmpty() ? null : domain)
                .put("hostname", domain.isEmpty() ? null : label(app.name(), env.name(), env.id()) + "." + domain));
    }

    /**
     * Returns a single DNS label, so that one wildcard record covers all apps. The suffix distinguishes equal names in
     * different orgs.
     */
    public static String label(String app, String env, String envId) {
        String readable = (app + "-" + env).replaceAll("-+", "-");
        String cut =
                readable.substring(0, Math.min(readable.length(), MAX_READABLE)).replaceFirst("-$", "");
        return cut + "-"
                + Digests.sha256Hex(envId.getBytes(StandardCharsets.UTF_8)).substring(0, 8);
    }

    private Reply inspect(Call call) {
        apps.require(call.org(), call.pathParameter("app_id"));
        String reference = call.body(Inspection.class).imageRef();
        new Checks()
                .required("/image_ref", reference)
                .text("/image_ref", reference, 512)
                .done();
        ReleaseImage image = images.resolve(call.org(), Objects.requireNonNull(reference));
        ObjectNode out = Json.object().put("image_digest", image.digest());
        image.config().path("exposed_ports").forEach(out.putArray("exposed_ports")::add);
        image.volumes().forEach(out.putArray("volumes")::add);
        image.config().optional("health_check").ifPresent(check -> out.set("health_check", check));
        return Reply.ok(out);
    }
}
