package dev.vt.control.previews.preview;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads previews. Thread-safe. */
public final class Previews extends ResourceQueries<Preview> {
    public Previews(StateReader state) {
        super(state, Preview.TYPE);
    }

    public Set<String> envIds() {
        return live().stream().map(Preview::envId).collect(Collectors.toSet());
    }

    /** Returns the name of the preview that owns an environment. */
    public Optional<String> nameOf(String appId, String envId) {
        return select("app_id = ? AND env_id = ? AND deleted_at IS NULL", appId, envId).stream()
                .findFirst()
                .map(Preview::name);
    }

    List<Preview> live() {
        return select("deleted_at IS NULL");
    }

    List<Preview> of(String appId) {
        return select("app_id = ? AND deleted_at IS NULL", appId);
    }

    ListQuery.Rows<Preview> page(Call call, String appId) {
        return state.read(handle -> ListQuery.of("previews")
                .in(call.org())
                .equal("app_id", appId)
                .live(call)
                .filter(call, "name")
                .rows(call, handle, (row, _) -> Preview.of(row), Preview::id));
    }
}
