package dev.millrace.schemas.serde;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificFixed;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * Finds generated classes for Avro's reader, in one class loader. Avro's own search refuses each class that no system property
 * lists. This one accepts the kinds of classes that Avro generates and no others, so a schema can't have any class created. Any
 * thread.
 */
final class GeneratedClasses extends SpecificData {

    private final Map<String, Optional<Class<?>>> byName = new ConcurrentHashMap<>();

    /** Creates the model for a generated class and the types in it. */
    GeneratedClasses(Class<?> root) {
        super(root.getClassLoader());
        getForClass(root).getConversions().forEach(this::addLogicalTypeConversion);
    }

    /** Returns the generated class of a named schema, or null. */
    static @Nullable Class<?> find(Schema schema, ClassLoader loader) {
        try {
            Class<?> type = Class.forName(getClassName(schema), false, loader);
            boolean generated = switch (schema.getType()) {
                case RECORD -> SpecificRecord.class.isAssignableFrom(type);
                case FIXED -> SpecificFixed.class.isAssignableFrom(type);
                default -> type.isEnum();
            };
            return generated ? type : null;
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    static boolean isNamed(Schema schema) {
        Schema.Type type = schema.getType();
        return type == Schema.Type.RECORD || type == Schema.Type.ENUM || type == Schema.Type.FIXED;
    }

    @Override
    public @Nullable Class<?> getClass(Schema schema) {
        if (!isNamed(schema)) {
            return super.getClass(schema);
        }
        Optional<Class<?>> known = byName.get(schema.getFullName());
        if (known == null) {
            known = Optional.ofNullable(find(schema, getClassLoader()));
            byName.put(schema.getFullName(), known);
        }
        return known.orElse(null);
    }
}
