package dev.millrace.connector.parquet.type;

import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.value.Conversion;
import java.util.Objects;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;

/** The schema for the values of a column, and their conversion from a boolean, a number or a {@code Binary}. */
public record LoadedType(Schema schema, Conversion toConnect) {

    public static LoadedType of(SchemaBuilder schema, boolean isOptional, Conversion toConnect) {
        return new LoadedType((isOptional ? schema.optional() : schema).build(), toConnect);
    }

    /** @param toJava returns a value that {@link ConnectValues#toConnect} takes */
    public static LoadedType ofJava(SchemaBuilder builder, boolean isOptional, Conversion toJava) {
        Schema schema = (isOptional ? builder.optional() : builder).build();
        return new LoadedType(
                schema, value -> Objects.requireNonNull(ConnectValues.toConnect(schema, toJava.apply(value))));
    }
}
