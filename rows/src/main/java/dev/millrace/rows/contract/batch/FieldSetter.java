package dev.millrace.rows.contract.batch;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/**
 * Sets one field of many structs. For each value, {@code Struct.put} builds an error text and looks the field's type up, which
 * takes longer than parsing the value. So this class writes a value that is known to fit into the struct's array. Thread-safe.
 */
public final class FieldSetter {

    /** Null if a release of Connect has no such array, or hides it. Each value then goes through {@code Struct.put}. */
    private static final @Nullable VarHandle VALUES = findValues();

    private final Field field;

    /** The class of the last value that {@code Struct.put} has accepted by its class alone. A race costs one more check. */
    private @Nullable Class<?> accepted;

    private FieldSetter(Field field) {
        this.field = field;
    }

    /** Returns a setter for each field, in the same order. */
    public static FieldSetter[] of(List<Field> fields) {
        return fields.stream().map(FieldSetter::new).toArray(FieldSetter[]::new);
    }

    public Field field() {
        return field;
    }

    /**
     * Sets the field, with the checks of {@code Struct.put}.
     *
     * @throws DataException with the field's name, for a value that does not fit the field's schema
     */
    public void set(Struct struct, @Nullable Object value) {
        if (value == null ? field.schema().isOptional() : value.getClass() == accepted) {
            setUnchecked(struct, value);
        } else {
            checkAndSet(struct, value);
        }
    }

    /** Sets the field to a value that was made for its schema, with all its parts. */
    public void setUnchecked(Struct struct, @Nullable Object value) {
        if (VALUES == null) {
            struct.put(field, value);
        } else {
            ((@Nullable Object[]) VALUES.get(struct))[field.index()] = value;
        }
    }

    private void checkAndSet(Struct struct, @Nullable Object value) {
        struct.put(field, value);
        if (value != null && field.schema().type().isPrimitive()) {
            accepted = value.getClass();
        }
    }

    private static @Nullable VarHandle findValues() {
        try {
            return MethodHandles.privateLookupIn(Struct.class, MethodHandles.lookup())
                    .findVarHandle(Struct.class, "values", Object[].class);
        } catch (ReflectiveOperationException | SecurityException e) {
            return null;
        }
    }
}
