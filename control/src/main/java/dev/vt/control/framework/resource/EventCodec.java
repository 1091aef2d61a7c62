package dev.vt.control.framework.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.StoredEvent;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts the records of a sealed interface to event payloads and back. Thread-safe.
 *
 * {@snippet :
 * sealed interface ProjectEvent {
 *     EventCodec<ProjectEvent> CODEC = EventCodec.of(ProjectEvent.class, "project");
 *
 *     @EventType("project.created")
 *     record Created(@Name String name, @OmitEmpty @Text(max = 1000) String description) implements ProjectEvent {}
 * }
 * }
 *
 * <p>{@link dev.vt.control.framework.json} describes how components map to JSON. {@code EventCodecsTest} finds every codec that is stored in a
 * static field. It generates the schemas in {@code <name>.events.json} from the records, and checks that each golden event is written back
 * unchanged.
 */
public final class EventCodec<E> {
    private final Class<E> family;
    private final String name;
    /** Built on first use, so that start-up does not load every event class. */
    private volatile @Nullable Map<String, Class<? extends E>> types;

    private EventCodec(Class<E> family, String name) {
        this.family = family;
        this.name = name;
    }

    /**
     * @param family a sealed interface whose records are annotated with {@link EventType}
     * @param name the schemas are in the resource {@code <name>.events.json} in the package of {@code family}
     */
    public static <E> EventCodec<E> of(Class<E> family, String name) {
        return new EventCodec<>(family, name);
    }

    public Class<E> family() {
        return family;
    }

    public String name() {
        return name;
    }

    /** Loads the committed schemas. */
    public void register(EventSchemas.Builder schemas) {
        schemas.resource(family, name + ".events.json");
    }

    public NewEvent encode(AggregateKey aggregate, Owner owner, E event) {
        EventType type = declaration(event.getClass());
        return new NewEvent(aggregate, type.value(), type.version(), owner, payload(event), null, null);
    }

    public String type(E event) {
        return declaration(event.getClass()).value();
    }

    public ObjectNode payload(E event) {
        return RecordJson.write((Record) event);
    }

    public boolean knows(String type) {
        return types().containsKey(type);
    }

    public E parse(StoredEvent event) {
        return parse(event.type(), event.payload());
    }

    /** @throws IllegalArgumentException if the type is not in this family, or the payload does not fit its record */
    public E parse(String type, JsonNode payload) {
        Class<? extends E> record = types().get(type);
        if (record == null) {
            throw new IllegalArgumentException(type + " is not a " + family.getSimpleName());
        }
        return RecordJson.read(payload, record);
    }

    /** Returns the record class of each event type, in declaration order. */
    public Map<String, Class<? extends E>> types() {
        Map<String, Class<? extends E>> known = types;
        if (known == null) {
            Map<String, Class<? extends E>> found = new LinkedHashMap<>();
            collect(family, found);
            known = Collections.unmodifiableMap(found);
            types = known;
        }
        return known;
    }

    private void collect(Class<?> type, Map<String, Class<? extends E>> found) {
        if (type.isSealed()) {
            for (Class<?> permitted : type.getPermittedSubclasses()) {
                collect(permitted, found);
            }
        } else if (found.put(declaration(type).value(), type.asSubclass(family)) != null) {
            throw new IllegalStateException(
                    "two records have the event type " + declaration(type).value());
        }
    }

    private static EventType declaration(Class<?> record) {
        EventType type = record.getAnnotation(EventType.class);
        if (type == null) {
            throw new IllegalStateException(record.getName() + " has no @EventType");
        }
        return type;
    }
}
