package dev.millrace.streams.record;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A Java type with its type arguments. Unknown arguments are {@link #ANY}.
 *
 * @param reading null if the class tells how its values are read
 */
public record DeclaredType(
        Class<?> raw,
        List<DeclaredType> arguments,
        @Nullable Reading reading) {

    public static final DeclaredType ANY = of(Object.class);

    private static final Map<Class<?>, Class<?>> WRAPPERS = Map.of(
            boolean.class,
            Boolean.class,
            char.class,
            Character.class,
            byte.class,
            Byte.class,
            short.class,
            Short.class,
            int.class,
            Integer.class,
            long.class,
            Long.class,
            float.class,
            Float.class,
            double.class,
            Double.class);

    public DeclaredType(Class<?> raw, List<DeclaredType> arguments) {
        this(raw, arguments, null);
    }

    public static DeclaredType of(Class<?> raw) {
        return new DeclaredType(raw, List.of());
    }

    /** Returns the type of a component of this record, with this type's arguments in place of its variables. */
    public DeclaredType resolve(Type type) {
        if (type instanceof ParameterizedType generic) {
            return new DeclaredType(
                    (Class<?>) generic.getRawType(),
                    Arrays.stream(generic.getActualTypeArguments())
                            .map(this::resolve)
                            .toList());
        } else if (type instanceof TypeVariable<?> variable) {
            return argument(List.of(raw.getTypeParameters()).indexOf(variable));
        } else if (type instanceof WildcardType wildcard) {
            return resolve(wildcard.getUpperBounds()[0]);
        }
        return of(type instanceof GenericArrayType ? Object[].class : (Class<?>) type);
    }

    /** Returns whether values are built from named fields. */
    public boolean isRecord() {
        return raw.isRecord() || reading instanceof Reading.Columns;
    }

    /** Returns whether values are numbers, or booleans, which stand for 0 and 1. */
    public boolean isNumeric() {
        return Number.class.isAssignableFrom(boxed()) || boxed() == Boolean.class;
    }

    public DeclaredType argument(int index) {
        return index >= 0 && index < arguments.size() ? arguments.get(index) : ANY;
    }

    /** Returns the class of the values: for a primitive, its wrapper. */
    public Class<?> boxed() {
        return raw.isPrimitive() ? WRAPPERS.getOrDefault(raw, raw) : raw;
    }

    /** Returns the type inside an {@link Optional}, else this type. */
    public DeclaredType withoutOptional() {
        return raw == Optional.class ? argument(0) : this;
    }

    @Override
    public String toString() {
        if (reading instanceof Reading.Columns) {
            return "a row";
        }
        return arguments.isEmpty()
                ? raw.getSimpleName()
                : arguments.stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(", ", raw.getSimpleName() + "<", ">"));
    }
}
