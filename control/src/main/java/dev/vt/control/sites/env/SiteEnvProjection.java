package dev.vt.control.sites.env;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;
import dev.vt.control.sites.site.SiteState;

/** Maintains the core view {@code site_envs}. */
public final class SiteEnvProjection extends ResourceProjection<SiteEnvEvent> {
    public SiteEnvProjection() {
        super(SiteEnv.TYPE, SiteEnvEvent.CODEC, 1);
    }

    @Override
    protected void project(SiteEnvEvent event, Row row) {
        switch (event) {
            case SiteEnvEvent.Created created ->
                row.set("name", created.name())
                        .set("kind", JsonColumns.text(created.kind()))
                        .set(
                                "state",
                                JsonColumns.text(
                                        created.sourceEnvId() == null ? SiteState.CREATING : SiteState.CLONING))
                        .set("site_id", created.siteId())
                        .set("site_name", created.siteName())
                        .set("host_id", created.hostId())
                        .set("source_env_id", created.sourceEnvId())
                        .set("url", created.url())
                        .set("preview_hostname", created.previewHostname())
                        .set("primary_domain", created.primaryDomain())
                        .set("settings", JsonColumns.text(created.settings()))
                        .set("settings_pending", false)
                        .set("expires_at", created.expiresAt())
                        .insert();
            case SiteEnvEvent.StateChanged(var state) ->
                row.set("state", JsonColumns.text(state)).update();
            case SiteEnvEvent.SettingsChanged(var settings, var pending) ->
                row.set("settings", JsonColumns.text(settings))
                        .set("settings_pending", pending)
                        .update();
            case SiteEnvEvent.UrlChanged(var url, var primaryDomain) ->
                row.set("url", url).set("primary_domain", primaryDomain).update();
            case SiteEnvEvent.ReleaseChanged(var releaseId) ->
                row.set("current_release_id", releaseId).update();
            case SiteEnvEvent.ExpiryChanged(var expiresAt) ->
                row.set("expires_at", expiresAt).update();
            case SiteEnvEvent.Moved(var hostId) -> row.set("host_id", hostId).update();
            case SiteEnvEvent.Deleted() -> row.delete();
        }
    }
}
