package dev.millrace.streams.record.stored;

import dev.millrace.streams.record.DeclaredType;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells the classes of keys apart, as far as they decide the stored bytes. Type arguments of the key itself are unknown. Any thread. */
public final class KeyTypes {

    private static final List<Class<?>> FAMILIES = List.of(List.class, Set.class, Map.class, ZoneId.class);

    private static final ClassValue<Long> FINGERPRINTS = new ClassValue<>() {
        @Override
        protected Long computeValue(Class<?> type) {
            return Integer.toUnsignedLong(
                            describe(DeclaredType.of(type), new HashSet<>()).hashCode())
                    + 1;
        }
    };

    private KeyTypes() {}

    /** Returns a positive number that is the same in each run, and for all classes of a sealed interface. */
    public static long fingerprint(Class<?> type) {
        return FINGERPRINTS.get(type);
    }

    private static String describe(DeclaredType type, Set<Class<?>> enclosing) {
        Class<?> family = familyOf(type.boxed());
        var parts = new ArrayList<String>();
        type.arguments().forEach(argument -> parts.add(describe(argument, enclosing)));
        if (family.isRecord() && enclosing.add(family)) {
            for (RecordForm.Field field : new RecordForm(family).fields) {
                parts.add(field.id() + " " + (field.integral() ? "long" : describe(field.type(), enclosing)));
            }
            enclosing.remove(family);
        }
        return family.getName() + parts;
    }

    /** Returns the type that stands for the class and for the others that one program may mix with it. */
    private static Class<?> familyOf(Class<?> type) {
        if (type.isAnonymousClass() && type.getSuperclass().isEnum()) {
            return familyOf(type.getSuperclass());
        }
        for (Class<?> implemented : type.getInterfaces()) {
            // Newer JDKs seal interfaces of String and the numbers.
            if (implemented.isSealed() && !implemented.getName().startsWith("java.")) {
                return familyOf(implemented);
            }
        }
        return FAMILIES.stream()
                .filter(family -> family.isAssignableFrom(type))
                .findFirst()
                .orElse(type);
    }
}
