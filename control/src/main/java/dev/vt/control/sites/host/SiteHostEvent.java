package dev.vt.control.sites.host;

import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a site host. */
public sealed interface SiteHostEvent {
    EventCodec<SiteHostEvent> CODEC = EventCodec.of(SiteHostEvent.class, "site_host");

    @EventType("site_host.created")
    record Created(
            @Name String name,
            HostEndpoint endpoint,
            @Nullable String vmId,
            String publicKey) implements SiteHostEvent {}

    /** Also records the pinning of a host key. */
    @EventType("site_host.endpoint_changed")
    record EndpointChanged(HostEndpoint endpoint) implements SiteHostEvent {}

    @EventType("site_host.checked")
    record Checked(List<Finding> findings, @Nullable PhpVersions php) implements SiteHostEvent {}

    @EventType("site_host.status_changed")
    record StatusChanged(HostStatus status) implements SiteHostEvent {}

    /** Provisioning succeeded, so the host is active. */
    @EventType("site_host.provisioned")
    record Provisioned() implements SiteHostEvent {}

    @EventType("site_host.site_added")
    record SiteAdded(String siteId) implements SiteHostEvent {}

    @EventType("site_host.deleted")
    record Deleted() implements SiteHostEvent {}
}
