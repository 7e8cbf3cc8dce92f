package dev.millrace.streams.state;

import dev.millrace.streams.record.RecordClass;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.stream.IntStream;

/** Knows the keys that can't change, and whose {@code equals} agrees with their bytes in the inferred serde. */
final class PlainKeys {

    /** For a record with the generated {@code equals}: the components whose declared type does not decide. Else empty. */
    private static final ClassValue<Optional<int[]>> OPEN_COMPONENTS = new ClassValue<>() {
        @Override
        protected Optional<int[]> computeValue(Class<?> type) {
            if (!isGenerated(type, "equals", Object.class) || !isGenerated(type, "hashCode")) {
                return Optional.empty();
            }
            var components = type.getRecordComponents();
            return Optional.of(IntStream.range(0, components.length)
                    .filter(index -> !FixedTypes.isScalar(components[index].getType()))
                    .toArray());
        }
    };

    private PlainKeys() {}

    static boolean include(Object key) {
        if (!(key instanceof Record)) {
            return FixedTypes.include(key);
        }
        Optional<int[]> open = OPEN_COMPONENTS.get(key.getClass());
        if (open.isEmpty()) {
            return false;
        }
        for (int component : open.get()) {
            Object part = RecordClass.of(key.getClass()).get(key, component);
            if (part != null && !include(part)) {
                return false;
            }
        }
        return true;
    }

    /** The compiler marks the methods that it generates for a record as final. */
    private static boolean isGenerated(Class<?> record, String method, Class<?>... parameters) {
        try {
            return Modifier.isFinal(record.getMethod(method, parameters).getModifiers());
        } catch (NoSuchMethodException e) {
            throw new LinkageError("Every class has the method " + method, e);
        }
    }
}
