package dev.vt.control.framework.json;

import static java.lang.annotation.ElementType.RECORD_COMPONENT;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.ElementType.TYPE_USE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * The annotations that constrain and describe record components. Constraints also apply to type arguments, as in
 * {@code List<@Schema.Id("env") String>}.
 */
public final class Schema {
    private Schema() {}

    /**
     * Limits the length of a string, and optionally requires a match of a regular expression (write the anchors). In a request the string must
     * not contain control characters.
     */
    @Retention(RUNTIME)
    @Target({RECORD_COMPONENT, TYPE_USE})
    public @interface Text {
        int min() default 0;

        int max() default Integer.MAX_VALUE;

        String pattern() default "";
    }

    /** A resource name of 1 to 64 characters. In a request it consists of {@code a-z 0-9 -}, starts with a letter and does not end with a dash. */
    @Retention(RUNTIME)
    @Target({RECORD_COMPONENT, TYPE_USE})
    public @interface Name {}

    /** The name of an environment or process type: {@code [a-z][a-z0-9-]{0,31}}. */
    @Retention(RUNTIME)
    @Target({RECORD_COMPONENT, TYPE_USE})
    public @interface ShortName {}

    /** An id with the given prefix, such as {@code env}. A request must name the prefix. */
    @Retention(RUNTIME)
    @Target({RECORD_COMPONENT, TYPE_USE})
    public @interface Id {
        String value() default "[a-z]+";
    }

    /** Limits a string to the given values. */
    @Retention(RUNTIME)
    @Target({RECORD_COMPONENT, TYPE_USE})
    public @interface OneOf {
        String[] value();
    }

    /** Limits an integer; both bounds are inclusive. */
    @Retention(RUNTIME)
    @Target({RECORD_COMPONENT, TYPE_USE})
    public @interface Range {
        long min() default Long.MIN_VALUE;

        long max() default Long.MAX_VALUE;
    }

    /** Limits the number of elements of a list or map. */
    @Retention(RUNTIME)
    @Target({RECORD_COMPONENT, TYPE_USE})
    public @interface Size {
        int min() default 0;

        int max() default Integer.MAX_VALUE;
    }

    /** Stores a schema as a named definition and refers to it with {@code $ref}. On a record, this applies wherever the record is used. */
    @Retention(RUNTIME)
    @Target({RECORD_COMPONENT, TYPE_USE})
    public @interface Ref {
        String value();
    }

    /** Lists the JSON types that a {@code JsonNode} component may have, such as {@code integer} and {@code string}. Not validated. */
    @Retention(RUNTIME)
    @Target(RECORD_COMPONENT)
    public @interface AnyOf {
        String[] value();
    }

    /** Marks a field that an update request must not contain. It is not in the schema, and a request that sets it is invalid. */
    @Retention(RUNTIME)
    @Target(RECORD_COMPONENT)
    public @interface Immutable {
        /** The alternative that the error message suggests. */
        String value();
    }

    /** Marks a response field that older servers do not send. It is always written, but the schema does not require it. */
    @Retention(RUNTIME)
    @Target(RECORD_COMPONENT)
    public @interface AddedLater {}

    /** The description of a record or component in the schema. */
    @Retention(RUNTIME)
    @Target({RECORD_COMPONENT, TYPE})
    public @interface Doc {
        String value();
    }

    /**
     * Makes a component optional without making it nullable: {@code ""}, {@code 0}, {@code false} and an empty list or map are not written,
     * and an absent field is read as that value.
     */
    @Retention(RUNTIME)
    @JacksonAnnotationsInside
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    @JsonSetter(nulls = Nulls.AS_EMPTY)
    public @interface OmitEmpty {}
}
