package dev.vt.control.network.ipv4;

import dev.vt.control.cluster.config.ConfigWatch;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/**
 * Projects {@code env.ipv4_*} events into the core view {@code ipv4_addresses}, which holds each address's current or
 * last owner. Deleting an environment releases its address.
 */
final class Ipv4Projection implements Projection {
    static final String ENABLED = "env.ipv4_enabled";
    static final String DISABLED = "env.ipv4_disabled";
    private static final Set<String> TYPES = Set.of(ENABLED, DISABLED, "env.deleted");

    @Override
    public String name() {
        return "ipv4_addresses";
    }

    @Override
    public int codeVersion() {
        return 1;
    }

    @Override
    public List<String> ddl() {
        return List.of("""
                CREATE TABLE ipv4_addresses (
                  address text COLLATE "C" PRIMARY KEY,
                  allocation_id text COLLATE "C" NOT NULL,
                  org_id text COLLATE "C" NOT NULL,
                  env_id text COLLATE "C" NOT NULL,
                  allocated_at timestamptz NOT NULL,
                  released_at timestamptz,
                  cooldown_until timestamptz,
                  last_event_id bigint NOT NULL
                )""", "CREATE INDEX ON ipv4_addresses (env_id)");
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(new ViewTable("ipv4_addresses", List.of("address")));
    }

    @Override
    public boolean handles(String eventType) {
        return TYPES.contains(eventType);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        if (!event.type().equals(ENABLED)) {
            ViewWrites.of(tx)
                    .update(
                            "UPDATE ipv4_addresses SET released_at = :at, cooldown_until = :until, last_event_id = :event"
                                    + " WHERE env_id = :env AND released_at IS NULL AND last_event_id < :event")
                    .bind("at", event.occurredAt().atOffset(ZoneOffset.UTC))
                    .bind(
                            "until",
                            event.occurredAt()
                                    .plus(ConfigWatch.asOf(tx).network().addressCooldown())
                                    .atOffset(ZoneOffset.UTC))
                    .bind("event", event.eventId())
                    .bind("env", event.aggregate().id())
                    .add();
            return;
        }
        ViewWrites.of(tx)
                .update("""
                        INSERT INTO ipv4_addresses AS old (address, allocation_id, org_id, env_id, allocated_at, last_event_id)
                        VALUES (:address, :id, :org, :env, :at, :event)
                        ON CONFLICT (address) DO UPDATE SET allocation_id = :id, org_id = :org, env_id = :env,
                          allocated_at = :at, released_at = NULL, cooldown_until = NULL, last_event_id = :event
                        WHERE old.last_event_id < :event""")
                .bind("address", event.payload().path("ipv4_address").asText())
                .bind("id", event.payload().path("allocation_id").asText())
                .bind("org", event.owner().orgId())
                .bind("env", event.aggregate().id())
                .bind("at", event.occurredAt().atOffset(ZoneOffset.UTC))
                .bind("event", event.eventId())
                .add();
    }
}
