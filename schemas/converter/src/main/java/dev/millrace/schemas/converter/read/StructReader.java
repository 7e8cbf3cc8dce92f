package dev.millrace.schemas.converter.read;

import dev.millrace.connector.values.FieldSetter;
import dev.millrace.connector.values.ValueException;
import dev.millrace.schemas.converter.binary.Input;
import dev.millrace.schemas.converter.type.ValueReader;
import java.util.Collection;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/** Reads an Avro record as a struct. */
final class StructReader implements ValueReader {

    private final FieldSetter[] setters;
    private final ValueReader[] readers;

    StructReader(Schema struct, Collection<Decoding> fields) {
        setters = FieldSetter.of(struct.fields());
        readers = fields.stream().map(Decoding::reader).toArray(ValueReader[]::new);
    }

    @Override
    public Object read(Input in, Schema schema) throws ValueException {
        Struct struct = new Struct(schema);
        for (int i = 0; i < setters.length; i++) {
            Field field = setters[i].field();
            try {
                setters[i].setUnchecked(struct, readers[i].read(in, field.schema()));
            } catch (ValueException e) {
                throw e.in(field.name());
            }
        }
        return struct;
    }
}
