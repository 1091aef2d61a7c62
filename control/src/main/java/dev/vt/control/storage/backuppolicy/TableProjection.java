package dev.vt.control.storage.backuppolicy;

import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.Projection.ViewTable;
import java.util.List;

/** A core view that consists of one table and follows one type of aggregate. */
abstract class TableProjection implements Projection {
    private final AggregateTable table;
    private final String eventPrefix;

    TableProjection(AggregateTable table, String aggregateType) {
        this.table = table;
        this.eventPrefix = aggregateType + ".";
    }

    @Override
    public String name() {
        return table.name();
    }

    @Override
    public int codeVersion() {
        return 1;
    }

    @Override
    public List<String> ddl() {
        return table.ddl();
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(table.view());
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.startsWith(eventPrefix);
    }
}
