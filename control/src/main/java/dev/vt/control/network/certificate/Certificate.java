package dev.vt.control.network.certificate;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.network.route.Route;
import dev.vt.control.network.route.Routes;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * A row of the {@code certificates} view.
 *
 * @param revision the last event that changed what edges must serve
 * @param firstRevision the event since which the hostname has had a certificate without a gap; 0 while it has none
 */
record Certificate(AggregateRow row, String hostname, CertificateState state, long revision, long firstRevision) {
    static Certificate of(ResultSet row) throws SQLException {
        return new Certificate(
                AggregateRow.of(row),
                row.getString("hostname"),
                RecordJson.read(Json.parse(row.getString("state")), CertificateState.class),
                row.getLong("revision"),
                row.getLong("first_revision"));
    }

    /** Returns all certificates, oldest first. */
    static List<Certificate> all(Handle handle) {
        return handle.createQuery("SELECT * FROM certificates WHERE deleted_at IS NULL ORDER BY id")
                .map((row, context) -> of(row))
                .list();
    }

    static Optional<Certificate> find(Handle handle, String id) {
        return handle.createQuery("SELECT * FROM certificates WHERE id = :id AND deleted_at IS NULL")
                .bind("id", id)
                .map((row, context) -> of(row))
                .findOne();
    }

    /** Returns the certificate that all environments of an org share for a hostname. */
    static Optional<Certificate> find(Handle handle, String orgId, String hostname) {
        return handle.createQuery("""
                        SELECT * FROM certificates WHERE hostname = :hostname AND org_id = :org AND deleted_at IS NULL
                        ORDER BY id DESC LIMIT 1""")
                .bind("org", orgId)
                .bind("hostname", hostname)
                .map((row, context) -> of(row))
                .findOne();
    }

    /** Returns the wildcard certificate of the app domain. There is at most one. */
    static Optional<Certificate> clusterWide(Handle handle) {
        return handle.createQuery("SELECT * FROM certificates WHERE env_id IS NULL AND deleted_at IS NULL")
                .map((row, context) -> of(row))
                .findOne();
    }

    boolean isClusterWide() {
        return row.envId() == null;
    }

    /** Returns the command that replaces an uploaded certificate with a managed one. */
    String manageCommand() {
        return isClusterWide() ? "vt certs wildcard manage" : "vt certs manage " + hostname;
    }

    String describeCommand() {
        return isClusterWide() ? "vt certs wildcard show" : "vt certs describe " + hostname;
    }

    String id() {
        return row.id();
    }

    /** Returns the served routes of the hostname, oldest first. */
    List<Route> routes(Handle handle) {
        return isClusterWide() ? List.of() : Routes.http(handle, Objects.requireNonNull(row.orgId()), hostname);
    }

    AggregateKey key() {
        return new AggregateKey("certificate", row.id());
    }

    /** Adds an event to a draft, on condition that the certificate has not changed since it was read. */
    void append(Draft draft, CertificateEvent event) {
        draft.expect(key(), row.resourceVersion()).append(encode(event));
    }

    NewEvent encode(CertificateEvent event) {
        return CertificateEvent.CODEC.encode(
                key(), new Owner(row.orgId(), row.projectId(), row.appId(), row.envId()), event);
    }

    /** Adds the certificate of a route's hostname to a draft. The result can take further events in the same draft. */
    static Certificate create(Draft draft, Route route) {
        AggregateRow of = route.row();
        String hostname = Objects.requireNonNull(route.definition().hostname());
        AggregateRow row = new AggregateRow(
                draft.newId("cert"),
                of.orgId(),
                of.projectId(),
                of.appId(),
                of.envId(),
                0,
                draft.now(),
                draft.now(),
                null,
                0);
        Certificate created = new Certificate(row, hostname, CertificateState.NEW, 0, 0);
        draft.race(new Precondition.Claim("certificate", of.orgId() + "/" + hostname, created.key()));
        created.append(draft, new CertificateEvent.Created(hostname));
        return created;
    }

    /** Like {@link #create}, for the wildcard of the app domain. */
    static Certificate createClusterWide(Draft draft, String wildcard) {
        AggregateRow row =
                new AggregateRow(draft.newId("cert"), null, null, null, null, 0, draft.now(), draft.now(), null, 0);
        Certificate created = new Certificate(row, wildcard, CertificateState.NEW, 0, 0);
        draft.race(new Precondition.Claim("certificate", "cluster", created.key()));
        created.append(draft, new CertificateEvent.WildcardCreated(wildcard));
        return created;
    }
}
