package dev.vt.control.sites.env;

import dev.vt.control.framework.json.Schema.ShortName;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.control.sites.site.SiteState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The events of a site environment. */
public sealed interface SiteEnvEvent {
    EventCodec<SiteEnvEvent> CODEC = EventCodec.of(SiteEnvEvent.class, "site_env");

    /** At least one of the hostname components is set. */
    @EventType("site_env.created")
    record Created(
            @ShortName String name,
            EnvKind kind,
            String siteId,
            String siteName,
            String hostId,
            @Nullable String sourceEnvId,
            @Nullable String previewHostname,
            @Nullable String primaryDomain,
            String url,
            EnvSettings settings,
            @Nullable Instant expiresAt)
            implements SiteEnvEvent {}

    @EventType("site_env.state_changed")
    record StateChanged(SiteState state) implements SiteEnvEvent {}

    /** @param pending whether a job has yet to apply the settings to the host */
    @EventType("site_env.settings_changed")
    record SettingsChanged(EnvSettings settings, boolean pending) implements SiteEnvEvent {}

    @EventType("site_env.url_changed")
    record UrlChanged(String url, @Nullable String primaryDomain) implements SiteEnvEvent {}

    @EventType("site_env.release_changed")
    record ReleaseChanged(String releaseId) implements SiteEnvEvent {}

    @EventType("site_env.expiry_changed")
    record ExpiryChanged(@Nullable Instant expiresAt) implements SiteEnvEvent {}

    @EventType("site_env.moved")
    record Moved(String hostId) implements SiteEnvEvent {}

    @EventType("site_env.deleted")
    record Deleted() implements SiteEnvEvent {}
}
