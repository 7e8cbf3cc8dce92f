package dev.millrace.schemas.converter.read;

import dev.millrace.rows.avro.AvroDecoders;
import dev.millrace.rows.contract.batch.FieldSetter;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Builds the structs of one schema. */
record StructBuilder(Schema schema, FieldSetter[] setters) implements AvroDecoders.RowBuilder<Struct> {

    StructBuilder(Schema schema) {
        this(schema, FieldSetter.of(schema.fields()));
    }

    @Override
    public Struct begin() {
        return new Struct(schema);
    }

    @Override
    public void set(Struct struct, int field, @Nullable Object value) {
        setters[field].setUnchecked(struct, value);
    }

    @Override
    public Object end(Struct struct) {
        return struct;
    }
}
