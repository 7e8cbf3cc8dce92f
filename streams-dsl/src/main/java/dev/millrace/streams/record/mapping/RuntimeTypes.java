package dev.millrace.streams.record.mapping;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.RecordClass;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Recovers the type arguments of a value from its parts. Those of a null or of an empty collection stay unknown. */
public final class RuntimeTypes {

    private RuntimeTypes() {}

    public static DeclaredType of(@Nullable Object given) {
        Object value = Shape.unwrap(given);
        if (value == null) {
            return DeclaredType.ANY;
        } else if (value instanceof Enum<?> constant) {
            return DeclaredType.of(constant.getDeclaringClass());
        } else if (value instanceof ZoneId) {
            return DeclaredType.of(ZoneId.class);
        } else if (value instanceof Collection<?> items) {
            return new DeclaredType(List.class, List.of(ofItems(items)));
        } else if (value instanceof Map<?, ?> map) {
            return new DeclaredType(Map.class, List.of(ofItems(map.keySet()), ofItems(map.values())));
        } else if (value instanceof KeyValue<?, ?> pair) {
            return new DeclaredType(KeyValue.class, List.of(of(pair.key), of(pair.value)));
        }
        return value instanceof Record ? ofRecord(value) : DeclaredType.of(value.getClass());
    }

    /** Returns a type whose unknown parts are taken from another one, so that a null does not change a topic's schema. */
    public static DeclaredType completed(DeclaredType type, DeclaredType other) {
        if (type.equals(DeclaredType.ANY)) {
            return other;
        } else if (type.raw() != other.raw() || type.equals(other)) {
            return type;
        }
        return new DeclaredType(
                type.raw(),
                IntStream.range(0, type.arguments().size())
                        .mapToObj(index -> completed(type.argument(index), other.argument(index)))
                        .toList());
    }

    private static DeclaredType ofItems(Collection<?> items) {
        DeclaredType type = DeclaredType.ANY;
        for (Object item : items) {
            DeclaredType next = of(item);
            if (!type.equals(DeclaredType.ANY) && item != null && next.raw() != type.raw()) {
                return DeclaredType.ANY;
            }
            type = completed(type, next);
        }
        return type;
    }

    private static DeclaredType ofRecord(Object value) {
        List<Type> variables = List.of(value.getClass().getTypeParameters());
        var arguments = new ArrayList<>(Collections.nCopies(variables.size(), DeclaredType.ANY));
        RecordClass record = RecordClass.of(value.getClass());
        for (int index = 0; !variables.isEmpty() && index < record.components().size(); index++) {
            Type declared = record.components().get(index).getGenericType();
            if (!(declared instanceof Class)) {
                bind(declared, of(record.get(value, index)), variables, arguments);
            }
        }
        return new DeclaredType(value.getClass(), arguments);
    }

    private static void bind(Type declared, DeclaredType actual, List<Type> variables, List<DeclaredType> arguments) {
        int variable = variables.indexOf(declared);
        if (variable >= 0) {
            arguments.set(variable, completed(arguments.get(variable), actual));
        } else if (declared instanceof ParameterizedType generic) {
            Type[] parts = generic.getActualTypeArguments();
            for (int index = 0; index < parts.length; index++) {
                bind(
                        parts[index],
                        generic.getRawType() == Optional.class ? actual : actual.argument(index),
                        variables,
                        arguments);
            }
        }
    }
}
