package dev.millrace.connector.values;

import java.util.List;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/**
 * Sets one field of many structs, with the checks and errors of {@code Struct.put}. That method builds an error text from the
 * field's name for each value, also a valid one; a field without a name spares it. Immutable.
 */
public final class FieldSetter {

    private final Field field;
    private final Field unnamed;

    private FieldSetter(Field field) {
        this.field = field;
        this.unnamed = new Field(null, field.index(), field.schema());
    }

    /** Returns a setter for each field, in the same order. */
    public static FieldSetter[] of(List<Field> fields) {
        return fields.stream().map(FieldSetter::new).toArray(FieldSetter[]::new);
    }

    public Field field() {
        return field;
    }

    /**
     * Sets the field.
     *
     * @throws DataException with the field's name, for a value that does not fit the field's schema
     */
    public void set(Struct struct, @Nullable Object value) {
        try {
            struct.put(unnamed, value);
        } catch (DataException withoutName) {
            struct.put(field, value); // Throws the same error with the name.
        }
    }
}
