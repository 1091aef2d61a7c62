package dev.vt.control.iam.ssoprovider;

import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;

/** The events of an identity provider. */
sealed interface SsoProviderEvent {
    EventCodec<SsoProviderEvent> CODEC = EventCodec.of(SsoProviderEvent.class, "sso_provider");

    @EventType("sso_provider.created")
    record Created(@Name String name, @Text(max = 500) String issuer, ProviderSettings settings)
            implements SsoProviderEvent {}

    /** The settings or the client secret changed. */
    @EventType("sso_provider.updated")
    record Updated(ProviderSettings settings) implements SsoProviderEvent {}

    @EventType("sso_provider.deleted")
    record Deleted() implements SsoProviderEvent {}
}
