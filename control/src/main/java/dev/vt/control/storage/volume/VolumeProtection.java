package dev.vt.control.storage.volume;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.StateReader;
import java.util.List;

/**
 * Enforces environment protection on volumes. A volume is protected by the environment that owns it and by the one it
 * is attached to. Thread-safe.
 */
public final class VolumeProtection {
    private final StateReader state;
    private final Envs envs;

    public VolumeProtection(StateReader state) {
        this.state = state;
        this.envs = new Envs(state);
    }

    /** As {@link Protection#requireAdmin}. */
    public void requireAdmin(Call call, String volumeId, String what) {
        envs(call.org(), volumeId).forEach(env -> Protection.requireAdmin(call, env, what));
    }

    /** Returns the environment that owns the volume and the one that it is attached to. */
    public List<Env> envs(OrgScope org, String volumeId) {
        List<String> envIds = state.read(handle ->
                handle.createQuery("""
                        SELECT env_id FROM volumes WHERE id = :id AND env_id IS NOT NULL
                        UNION SELECT env_id FROM attachments WHERE volume_id = :id AND deleted_at IS NULL""").bind("id", volumeId).mapTo(String.class).list());
        return envIds.stream().flatMap(id -> envs.find(org, id).stream()).toList();
    }
}
