package dev.millrace.schemas.converter.write;

import static dev.millrace.schemas.converter.type.ValueWriter.as;

import dev.millrace.connector.values.ValueException;
import dev.millrace.schemas.converter.binary.Output;
import dev.millrace.schemas.converter.type.ValueWriter;
import java.util.List;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Writes structs as an Avro record. */
final class StructWriter implements ValueWriter {

    /** One field of the record, and the struct's field that it is written from; null if the struct has none. */
    record Slot(@Nullable Field source, ValueWriter writer) {}

    private final Schema schema;
    private final Slot[] slots;

    /** The schema of the last struct. Sources often build an equal one for each file or query. */
    private Schema checked;

    StructWriter(Schema schema, List<Slot> slots) {
        this.schema = schema;
        this.slots = slots.toArray(Slot[]::new);
        this.checked = schema;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void write(@Nullable Object value, Output out) throws ValueException {
        Struct struct = as(Struct.class, value);
        if (struct.schema() != checked) {
            checked = withFieldsOf(schema, struct).schema();
        }
        for (Slot slot : slots) {
            Field source = slot.source();
            try {
                slot.writer().write(source == null ? null : struct.get(source), out);
            } catch (ValueException e) {
                throw source == null ? e : e.in(source.name());
            }
        }
    }

    /** Fields are read by their positions, so a struct with another schema must have the same names at these. */
    static Struct withFieldsOf(Schema schema, Struct struct) throws ValueException {
        List<Field> own = struct.schema().fields();
        List<Field> wanted = schema.fields();
        boolean isSame = own.size() == wanted.size();
        for (int i = 0; isSame && i < own.size(); i++) {
            isSame = own.get(i).name().equals(wanted.get(i).name());
        }
        if (!isSame) {
            throw new ValueException("is a struct with other fields than its schema");
        }
        return struct;
    }
}
