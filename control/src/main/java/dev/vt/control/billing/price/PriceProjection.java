package dev.vt.control.billing.price;

import dev.vt.control.billing.metering.Months;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.Projection.ViewTable;
import dev.vt.eventlog.StoredEvent;
import java.util.Collections;
import java.util.List;
import org.jdbi.v3.core.Handle;

/** Maintains the core view {@code price_lists}. */
final class PriceProjection implements Projection {
    @Override
    public String name() {
        return "price_lists";
    }

    @Override
    public int codeVersion() {
        return 1;
    }

    @Override
    public List<String> ddl() {
        return List.of("""
                CREATE TABLE price_lists (
                  first_month text COLLATE "C" PRIMARY KEY,
                  list text COLLATE "C" NOT NULL,
                  version integer NOT NULL,
                  last_event_id bigint NOT NULL
                )""");
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(new ViewTable("price_lists", List.of("first_month")));
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.startsWith("price_list.");
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        PriceList list = ((PriceEvent.ListSet) PriceEvent.CODEC.parse(event)).list();
        // The month may have closed between the request and its append.
        String from = Collections.max(
                List.of(list.from(), Months.of(event.occurredAt()).toString()));
        tx.execute(
                """
                INSERT INTO price_lists VALUES (?, ?, ?, ?) ON CONFLICT (first_month) DO UPDATE
                SET list = excluded.list, version = excluded.version, last_event_id = excluded.last_event_id""",
                from,
                JsonColumns.text(new PriceList(from, list.currency(), list.decimals(), list.prices())),
                event.aggregateSeq(),
                event.eventId());
    }
}
