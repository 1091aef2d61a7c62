package dev.vt.control.framework.resource;

import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.json.JsonField;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Adds the changes of one resource to a {@link Draft}: its events, their preconditions, and the lines of the receipt. Used by one thread.
 *
 * <p>Preconditions are evaluated in the order in which they are added, and the first that fails determines the error.
 */
public final class Edit<E> {
    private final ResourceType<?> type;
    private final EventCodec<E> codec;
    private final Draft draft;
    private final AggregateKey key;
    private final Owner owner;
    private final boolean deleted;
    private String name;
    private boolean updated;

    Edit(ResourceType<?> type, EventCodec<E> codec, Draft draft, String id, Owner owner, String name, boolean deleted) {
        this.type = type;
        this.codec = codec;
        this.draft = draft;
        this.key = type.key(id);
        this.owner = owner;
        this.name = name;
        this.deleted = deleted;
        draft.id(type.name(), id);
    }

    /** Returns {@code wanted} if it differs from {@code current}, and null otherwise. For the components of an update event. */
    public static <T> @Nullable T changed(T current, T wanted) {
        return current.equals(wanted) ? null : wanted;
    }

    public AggregateKey key() {
        return key;
    }

    public Owner owner() {
        return owner;
    }

    /** Sets the name that the receipt shows, without claiming it. */
    public Edit<E> shownAs(String shown) {
        name = shown;
        return this;
    }

    public Edit<E> require(Precondition precondition) {
        draft.require(precondition);
        return this;
    }

    /** Fails with {@code not_found} if another resource is deleted before the batch is applied. */
    public Edit<E> requireAlive(AggregateKey other) {
        draft.require(
                new Precondition.Alive(other),
                ErrorCode.NOT_FOUND,
                "the " + Scope.label(other.type()) + " was deleted");
        return this;
    }

    /** Fails with {@code has_children} if this project, app or environment contains a resource of the given type. */
    public Edit<E> requireNoChildren(String childType, String message) {
        if (!deleted) {
            draft.require(new Precondition.NoChildren(key, childType), ErrorCode.HAS_CHILDREN, message);
        }
        return this;
    }

    /** Reserves the name within the resource's {@link Scope} until the resource is renamed or deleted. Fails with {@code name_taken}. */
    public Edit<E> claimName() {
        draft.require(
                new Precondition.Claim(nameScope(), name, key),
                ErrorCode.NAME_TAKEN,
                "the " + type.scope().label() + " has another " + Scope.label(type.name()) + " named " + name);
        return this;
    }

    /** Releases the current name and claims the new one, if they differ. */
    public Edit<E> rename(String newName) {
        if (newName.equals(name)) {
            return this;
        }
        draft.require(new Precondition.Release(nameScope(), name, key));
        return shownAs(newName).claimName();
    }

    /** Appends the event that creates the resource. */
    public void create(E event) {
        append(event);
        draft.created().resource(key.id()).change(Change.create(type.name(), key.id(), name));
    }

    /**
     * Appends an event that changes the resource. An event whose components are all null changes nothing and is skipped. If the resource is
     * deleted, the draft is refused.
     *
     * @return whether the event was appended
     */
    public boolean update(E event) {
        draft.resource(key.id());
        if (deleted) {
            draft.refuse(Refusals.deletedProblem());
            return false;
        }
        if (codec.payload(event).isEmpty() && !JsonField.of(event.getClass()).isEmpty()) {
            return false;
        }
        append(event);
        if (!updated) {
            updated = true;
            draft.change(Change.update(type.name(), key.id(), name, "updated"));
        }
        return true;
    }

    /**
     * Appends the event that deletes the resource, and releases all its claims. Deleting a deleted resource succeeds and changes nothing.
     *
     * @return whether the event was appended
     */
    public boolean delete(E event) {
        if (deleted) {
            return false;
        }
        append(event);
        draft.require(new Precondition.ReleaseAll(key)).change(Change.delete(type.name(), key.id(), name));
        return true;
    }

    /** Appends an event without a line in the receipt. */
    public void append(E event) {
        draft.append(codec.encode(key, owner, event));
    }

    /** Claims are stored, so this format cannot change. */
    private String nameScope() {
        return type.name() + "_name" + type.scope().claimSuffix(owner);
    }
}
