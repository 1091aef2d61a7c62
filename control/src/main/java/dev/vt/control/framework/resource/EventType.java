package dev.vt.control.framework.resource;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Names the event type whose payload a record represents. See {@link EventCodec}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface EventType {
    /** {@code <aggregate type>.<past-tense verb>}, for example {@code project.created}. */
    String value();

    int version() default 1;

    /** Set this if annotations cannot express the schema. Its entry in the schema file is then maintained by hand. */
    boolean handWrittenSchema() default false;
}
