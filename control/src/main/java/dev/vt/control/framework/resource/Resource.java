package dev.vt.control.framework.resource;

import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;

/** A resource as it is stored in its view. Implemented by records; {@link ResourceType} describes the type. */
public interface Resource {
    AggregateRow row();

    AggregateKey key();

    /** Returns the name that receipts show. */
    String name();

    default String id() {
        return row().id();
    }

    /** Returns the tenant ids for the events of this resource and of its children. */
    default Owner owner() {
        return new Owner(row().orgId(), row().projectId(), row().appId(), row().envId());
    }

    /** Returns the record that the API returns for this resource. It contains {@link #row()} as an unwrapped component. */
    default Record response() {
        return (Record) this;
    }
}
