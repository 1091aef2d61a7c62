package dev.vt.control.framework.json;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.util.Optional;

/**
 * The Java type of a JSON value, with its annotations.
 *
 * @param declaration the record component; for a type argument, the type itself
 */
public record JsonType(AnnotatedType type, AnnotatedElement declaration) {
    public Class<?> raw() {
        return (Class<?>) (type.getType() instanceof ParameterizedType generic ? generic.getRawType() : type.getType());
    }

    /** Returns the element type of a list (0), or the key (0) or value (1) type of a map. */
    public JsonType argument(int index) {
        AnnotatedType argument = ((AnnotatedParameterizedType) type).getAnnotatedActualTypeArguments()[index];
        return new JsonType(argument, argument);
    }

    public <A extends Annotation> Optional<A> annotation(Class<A> kind) {
        return Optional.ofNullable(declaration.getAnnotation(kind))
                .or(() -> Optional.ofNullable(type.getAnnotation(kind)));
    }

    public boolean has(Class<? extends Annotation> kind) {
        return annotation(kind).isPresent();
    }
}
