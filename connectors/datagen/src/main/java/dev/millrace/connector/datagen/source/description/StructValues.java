package dev.millrace.connector.datagen.source.description;

import java.util.List;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Computes the fields of a struct in their order. Not thread-safe. */
final class StructValues implements Generator.Values {

    private final SchemaBuilder builder;
    private final List<Variable> all;
    private final List<Variable> visible;

    /** Built at the first value, because {@code nulls} makes the builder optional after this object exists. */
    private @Nullable Schema schema;

    StructValues(SchemaBuilder builder, List<Variable> all, List<Variable> visible) {
        this.builder = builder;
        this.all = all;
        this.visible = visible;
    }

    @Override
    public Struct next() {
        if (schema == null) {
            schema = builder.build();
        }
        var struct = new Struct(schema);
        all.forEach(Variable::advance);
        for (Field field : struct.schema().fields()) {
            struct.put(field, visible.get(field.index()).value());
        }
        return struct;
    }
}
