package dev.vt.control.apps.env;

import dev.vt.control.framework.resource.ResourceProjection;

/** Maintains the core view {@code envs}. */
final class EnvProjection extends ResourceProjection<EnvEvent> {
    EnvProjection() {
        super(Env.TYPE, EnvEvent.CODEC, 3);
    }

    @Override
    protected void project(EnvEvent event, Row row) {
        switch (event) {
            case EnvEvent.Created(var name, var guarded) ->
                row.set("name", name)
                        .set("protected", guarded)
                        .set("log_days", Env.DEFAULT_LOG_DAYS)
                        .set("log_redaction", true)
                        .insert();
            case EnvEvent.Updated(var name, var guarded, var logDays) ->
                row.setIfPresent("name", name)
                        .setIfPresent("protected", guarded)
                        .setIfPresent("log_days", logDays)
                        .update();
            case EnvEvent.LogRedactionSet(var on) ->
                row.set("log_redaction", on).update();
            case EnvEvent.Deleted() -> row.delete();
        }
    }
}
