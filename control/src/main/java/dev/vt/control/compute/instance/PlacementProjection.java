package dev.vt.control.compute.instance;

import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import java.util.List;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Maintains the views of groups and instances. They share one projection because each reads the other's rows. Also
 * reads releases, volume attachments and the names of apps and orgs.
 */
public final class PlacementProjection implements Projection {
    private final GroupRows groups;

    public PlacementProjection(VolumeLookup volumes) {
        this.groups = new GroupRows(volumes);
    }

    @Override
    public String name() {
        return "placement";
    }

    @Override
    public int codeVersion() {
        return 4;
    }

    @Override
    public List<String> ddl() {
        return Stream.of(GroupRows.ddl(), InstanceRows.ddl())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public List<ViewTable> tables() {
        return Stream.of(GroupRows.tables(), InstanceRows.tables())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public boolean handles(String eventType) {
        return GroupRows.handles(eventType)
                || InstanceEvent.CODEC.knows(eventType)
                || eventType.equals(Instances.TASK_PRUNED);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        if (InstanceEvent.CODEC.knows(event.type())) {
            GroupRows.touch(event, tx, InstanceRows.apply(event, tx));
        } else if (event.type().equals(Instances.TASK_PRUNED)) {
            InstanceRows.delete(event.payload().path("instance_id").asText(), tx);
        } else {
            groups.apply(event, tx);
        }
    }
}
