package dev.millrace.connector.jdbc.source.row;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.type.LogicalType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The schema of a field, with the conversion of the database's values to it.
 *
 * @param conversion takes values that are not null, and returns an equal value or an {@link Inexact}
 */
record FieldType(SchemaBuilder schema, UnaryOperator<Object> conversion) {

    static FieldType unchanged(SchemaBuilder schema) {
        return new FieldType(schema, UnaryOperator.identity());
    }

    static <T> FieldType of(SchemaBuilder schema, Class<T> from, Function<T, Object> conversion) {
        return new FieldType(schema, value -> conversion.apply(from.cast(value)));
    }

    /** Returns a type that changes no value. */
    static FieldType exact(LogicalType type) {
        SchemaBuilder schema = ConnectTypes.builder(type);
        return new FieldType(schema, value -> toConnect(schema, value));
    }

    static FieldType variableScaleDecimal() {
        SchemaBuilder schema = ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL);
        Schema required = schema.build();
        Schema optional = ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL)
                .optional()
                .build();
        // A struct must have the schema of its field, which may yet become optional.
        return new FieldType(schema, value -> toConnect(schema.isOptional() ? optional : required, value));
    }

    private static Object toConnect(Schema schema, Object value) {
        try {
            return Objects.requireNonNull(ConnectValues.toConnect(schema, value));
        } catch (ValueException e) {
            return Inexact.UNFIT;
        }
    }

    @Nullable
    Object convert(@Nullable Object value) {
        return value == null ? null : conversion.apply(value);
    }

    FieldType asArray() {
        return new FieldType(
                SchemaBuilder.array(schema.optional().build()), elements -> convertAll((List<?>) elements));
    }

    private Object convertAll(List<?> elements) {
        List<@Nullable Object> converted = new ArrayList<>(elements.size());
        Loss loss = null;
        for (Object element : elements) {
            Object value = convert(element);
            if (value instanceof Inexact inexact) {
                loss = inexact.loss();
                if (loss == null) {
                    return inexact;
                }
                value = inexact.nearest();
            }
            converted.add(value);
        }
        return loss == null ? converted : new Inexact(converted, loss);
    }
}
