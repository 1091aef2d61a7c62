package dev.vt.control.iam.ssoprovider;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;

/** Maintains the core view {@code sso_providers}. */
final class SsoProviderProjection extends ResourceProjection<SsoProviderEvent> {
    SsoProviderProjection() {
        super(SsoProvider.TYPE, SsoProviderEvent.CODEC, 1);
    }

    @Override
    protected void project(SsoProviderEvent event, Row row) {
        switch (event) {
            case SsoProviderEvent.Created(var name, var issuer, var settings) ->
                row.set("name", name)
                        .set("issuer", issuer)
                        .set("settings", JsonColumns.text(settings))
                        .insert();
            case SsoProviderEvent.Updated(var settings) ->
                row.set("settings", JsonColumns.text(settings)).update();
            case SsoProviderEvent.Deleted() -> row.delete();
        }
    }
}
