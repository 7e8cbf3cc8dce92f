package dev.millrace.streams.state;

import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/**
 * Knows the types whose objects can't change. A store and the program can share such an object; with any other type, a
 * change on one side would show on the other.
 */
public final class FixedTypes {

    private static final Set<Class<?>> PLAIN = Set.of(
            String.class,
            Long.class,
            Integer.class,
            Short.class,
            Byte.class,
            Double.class,
            Float.class,
            Boolean.class,
            Character.class,
            BigDecimal.class,
            BigInteger.class,
            UUID.class,
            Instant.class,
            Duration.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class);

    private static final ClassValue<Boolean> FIXED = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return isFixed(type, new HashSet<>());
        }
    };

    private FixedTypes() {}

    public static boolean include(Object value) {
        Class<?> type = value.getClass();
        return type == Long.class || type == String.class || FIXED.get(type);
    }

    static boolean isScalar(Class<?> type) {
        return type.isPrimitive() || PLAIN.contains(type) || Enum.class.isAssignableFrom(type);
    }

    /**
     * Returns whether a type can't change. A record can't if all its components can't; one that contains itself adds
     * nothing new.
     */
    private static boolean isFixed(Class<?> type, Set<Class<?>> seen) {
        if (isScalar(type)) {
            return true;
        }
        return type.isRecord()
                && (!seen.add(type)
                        || Arrays.stream(type.getRecordComponents())
                                .map(RecordComponent::getType)
                                .allMatch(component -> isFixed(component, seen)));
    }
}
