package dev.vt.control.apps.registrylogin;

import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.images.RegistryHost;
import dev.vt.kernel.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;

/** A row of the {@code registry_logins} view, and the events that change it. */
record RegistryLogin(AggregateRow row, RegistryHost host) {
    static final String KIND = "registry_login";
    static final String CREATED = "registry_login.created";
    static final String UPDATED = "registry_login.updated";
    static final String DELETED = "registry_login.deleted";

    static RegistryLogin of(ResultSet row) throws SQLException {
        return new RegistryLogin(AggregateRow.of(row), RegistryHost.parse(row.getString("host")));
    }

    static AggregateKey key(String id) {
        return new AggregateKey(KIND, id);
    }

    static NewEvent created(String id, String orgId, RegistryHost host) {
        return new NewEvent(key(id), CREATED, Owner.org(orgId), Json.object().put("host", host.toString()));
    }

    AggregateKey key() {
        return key(row.id());
    }

    String orgId() {
        return Objects.requireNonNull(row.orgId());
    }

    NewEvent updated() {
        return new NewEvent(key(), UPDATED, Owner.org(orgId()), Json.object());
    }

    NewEvent deleted() {
        return new NewEvent(key(), DELETED, Owner.org(orgId()), Json.object());
    }
}
