package dev.millrace.schemas.converter.write;

import static dev.millrace.rows.value.Casts.as;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroEncoder;
import dev.millrace.rows.avro.AvroEncoders;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.rows.value.RowField;
import java.util.List;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Writes structs as an Avro record. */
final class StructWriter implements AvroEncoder {

    private final Schema schema;
    private final AvroEncoder row;

    /** The schema of the last struct. Sources often build an equal one for each file or query. */
    private Schema checked;

    StructWriter(Schema schema, List<RowField<AvroEncoder>> fields) {
        this.schema = schema;
        this.row = AvroEncoders.row(fields);
        this.checked = schema;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void write(@Nullable Object value, BinaryOutput out) throws ValueException {
        Struct struct = as(Struct.class, value);
        if (struct.schema() != checked) {
            checked = withFieldsOf(schema, struct).schema();
        }
        row.write(struct, out);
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
