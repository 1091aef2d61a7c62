package dev.vt.control.billing.budget;

import dev.vt.eventlog.Projection;
import dev.vt.eventlog.Projection.ViewTable;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.util.List;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/** Maintains the core view {@code budgets}. A budget ends with its org or project. */
final class BudgetProjection implements Projection {
    private static final Set<String> ENDING = Set.of("budget.unset", "project.deleted", "org.deleted");

    @Override
    public String name() {
        return "budgets";
    }

    @Override
    public int codeVersion() {
        return 1;
    }

    @Override
    public List<String> ddl() {
        return List.of("""
                CREATE TABLE budgets (
                  id text COLLATE "C" PRIMARY KEY,
                  org_id text COLLATE "C" NOT NULL,
                  project_id text COLLATE "C",
                  amount text COLLATE "C" NOT NULL,
                  currency text COLLATE "C" NOT NULL,
                  last_event_id bigint NOT NULL
                )""");
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(new ViewTable("budgets", List.of("id")));
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.equals("budget.set") || ENDING.contains(eventType);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        String id = event.owner().projectId() == null
                ? event.owner().orgId()
                : event.owner().projectId();
        ViewWrites writes = ViewWrites.of(tx);
        writes.add("DELETE FROM budgets WHERE id = ?", id);
        if (!ENDING.contains(event.type())
                && BudgetEvent.CODEC.parse(event) instanceof BudgetEvent.AmountSet(var amount, var currency)) {
            writes.add(
                    "INSERT INTO budgets VALUES (?, ?, ?, ?, ?, ?)",
                    id,
                    event.owner().orgId(),
                    event.owner().projectId(),
                    amount,
                    currency,
                    event.eventId());
        }
    }
}
