package dev.vt.control.network.ipv4;

import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;

/** The facade for IPv4 addresses. Thread-safe. */
public final class Ipv4Addresses {
    private final StateReader state;

    public Ipv4Addresses(StateReader state) {
        this.state = state;
    }

    /**
     * An address that an environment holds.
     *
     * @param lastEventId the version of the address's row
     */
    record Allocation(String id, String address, Instant allocatedAt, long lastEventId) {
        static Allocation of(ResultSet row) throws SQLException {
            return new Allocation(
                    row.getString("allocation_id"),
                    row.getString("address"),
                    AggregateRow.instant(row, "allocated_at"),
                    row.getLong("last_event_id"));
        }
    }

    Optional<Allocation> of(String envId) {
        return state.read(
                handle -> handle.createQuery("SELECT * FROM ipv4_addresses WHERE env_id = :env AND released_at IS NULL")
                        .bind("env", envId)
                        .map((row, context) -> Allocation.of(row))
                        .findOne());
    }

    /**
     * Returns a precondition that the environment still holds its address, for changes that depend on it; empty if it
     * has none.
     */
    public Optional<Precondition> held(String envId) {
        return of(envId).map(found -> new Precondition.Row("ipv4_addresses", found.address(), found.lastEventId()));
    }

    /** Returns the allocated addresses by environment id, within the caller's transaction. */
    public static Map<String, String> byEnv(Handle handle) {
        Map<String, String> out = new TreeMap<>();
        handle.createQuery("SELECT env_id, address FROM ipv4_addresses WHERE released_at IS NULL")
                .map((row, context) -> Map.entry(row.getString(1), row.getString(2)))
                .forEach(each -> out.put(each.getKey(), each.getValue()));
        return out;
    }

    /** Returns the addresses that are allocated or in cooldown. */
    Set<String> taken(Instant now) {
        return state.read(handle -> new HashSet<>(handle.createQuery(
                        "SELECT address FROM ipv4_addresses WHERE released_at IS NULL OR cooldown_until > :now")
                .bind("now", now.atOffset(ZoneOffset.UTC))
                .mapTo(String.class)
                .list()));
    }

    /** Returns the share of the pool that is allocated or in cooldown, from 0 to 1; 0 if there is no pool. */
    public double used(NetworkSection config, Instant now) {
        Ipv4Pool pool = Ipv4Pool.of(config.ipv4Pool(), config.ipv4Excluded());
        long size = pool.addresses().count();
        Set<String> taken = taken(now);
        return size == 0 ? 0 : (double) pool.addresses().filter(taken::contains).count() / size;
    }

    /** Returns the version of an address's row, for the precondition that it has not been allocated since. */
    long lastEvent(String address) {
        return state.read(
                handle -> handle.createQuery("SELECT last_event_id FROM ipv4_addresses WHERE address = :address")
                        .bind("address", address)
                        .mapTo(Long.class)
                        .findOne()
                        .orElse(0L));
    }
}
