package dev.millrace.sql.topic;

import dev.millrace.rows.connect.ResultKey;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Conversion;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.RowField;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.Table;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.mapping.Shape;
import dev.millrace.streams.record.mapping.Shapes;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Chooses the schemas of a result. Those of keys are part of their bytes, so they must never change.
 *
 * @param readable whether dates and times are text, for JSON without an envelope
 */
public record ResultShapes(boolean readable) {

    private static final int MICROSECONDS = 6;

    public Shape rows(Table result) {
        return row("Row", result.columns(), this::ofValue);
    }

    /** Returns the shape of the key's columns, or of the text that stands for them. */
    public Shape keys(Table result) {
        return result.key().isEmpty()
                ? new Shape.Scalar(ValueType.STRING, null, id -> ((Object[]) id)[0])
                : row(ResultKey.NAME, keyColumns(result), this::of);
    }

    static List<Column> keyColumns(Table result) {
        return result.key().stream()
                .flatMap(name ->
                        result.columns().stream().filter(column -> column.name().equals(name)))
                .toList();
    }

    private static Shape row(String name, List<Column> columns, Function<SqlType, Shape> shapes) {
        return new Shape.Struct(
                name,
                IntStream.range(0, columns.size())
                        .mapToObj(index -> field(columns.get(index), shapes, row -> ((Object[]) row)[index]))
                        .toList());
    }

    private static Shape.Field field(Column column, Function<SqlType, Shape> shapes, RowField.Getter getter) {
        return new Shape.Field(column.name(), "column " + column.name(), shapes.apply(column.type()), getter);
    }

    /** Asks sinks for a column of the same SQL type, such as uuid in place of text. An array has the mark on its elements. */
    private Shape ofValue(SqlType type) {
        Shape shape = of(type);
        if (shape instanceof Shape.ListOf list && list.items() instanceof Shape.Scalar element) {
            return new Shape.ListOf(element.withNearestType());
        }
        return switch (type.kind()) {
            case STRING -> new Shape.Scalar(type.kind(), null, Conversion.NONE, type.length(), 0, false);
            case DURATION, INTERVAL, UUID, JSON ->
                type.equals(SqlType.JSONB) ? shape : ((Shape.Scalar) shape).withNearestType();
            default -> shape;
        };
    }

    private Shape of(SqlType type) {
        boolean hasNanos = type.scale() > MICROSECONDS;
        return switch (type.kind()) {
            case BOOLEAN, INT64, STRING, BYTES -> new Shape.Scalar(type.kind(), null, Conversion.NONE);
            case INT8 -> new Shape.Scalar(type.kind(), null, Numbers::toInt8);
            case INT16 -> new Shape.Scalar(type.kind(), null, Numbers::toInt16);
            case INT32 -> new Shape.Scalar(type.kind(), null, Numbers::toInt32);
            case FLOAT32 -> ofClass(Float.class);
            case FLOAT64 -> ofClass(Double.class);
            case DECIMAL -> type.scale() == SqlType.ANY_SCALE ? Shapes.DECIMAL : decimal(type);
            case JSON -> logical(LogicalType.JSON);
            case UUID -> logical(LogicalType.UUID);
            case DATE ->
                readable
                        ? Infinities.DATES.writing(LogicalType.ISO_DATE, Object::toString)
                        : Infinities.DATES.writing(LogicalType.DATE, LogicalType.DATE::toCarrier);
            case TIME -> readable || hasNanos ? ofClass(LocalTime.class) : logical(LogicalType.MICRO_TIME);
            case TIME_WITH_ZONE -> logical(LogicalType.ZONED_TIME);
            // Only this type gets a column with a zone.
            case TIMESTAMP -> Infinities.TIMESTAMPS.writing(LogicalType.ZONED_TIMESTAMP, Object::toString);
            case LOCAL_TIMESTAMP ->
                readable || hasNanos
                        ? Infinities.LOCAL_TIMESTAMPS.writing(
                                LogicalType.ISO_TIMESTAMP,
                                ofClass(LocalDateTime.class).encoder())
                        : Infinities.LOCAL_TIMESTAMPS.writing(
                                LogicalType.LOCAL_MICRO_TIMESTAMP, LogicalType.LOCAL_MICRO_TIMESTAMP::toCarrier);
            case DURATION -> logical(hasNanos ? LogicalType.NANO_DURATION : LogicalType.MICRO_DURATION);
            case INTERVAL -> logical(LogicalType.INTERVAL);
            case ARRAY -> new Shape.ListOf(of(type.members().get(0).type()));
            case MAP -> new Shape.MapOf(of(type.members().get(1).type()));
            case STRUCT ->
                new Shape.Struct(
                        "Struct",
                        type.members().stream()
                                .map(member ->
                                        field(member, this::of, struct -> ((Map<?, ?>) struct).get(member.name())))
                                .toList());
        };
    }

    private Shape.Scalar ofClass(Class<?> type) {
        return (Shape.Scalar) Shapes.of(DeclaredType.of(type), readable);
    }

    private static Shape decimal(SqlType type) {
        return new Shape.Scalar(
                ValueType.BYTES,
                LogicalType.CONNECT_DECIMAL,
                value -> InputTypes.fitted(value, type).unscaledValue().toByteArray(),
                type.precision() == 0 ? 0 : Math.max(type.precision(), type.scale()),
                type.scale(),
                false);
    }

    private static Shape logical(LogicalType type) {
        return new Shape.Scalar(type.carrier(), type, type::toCarrier);
    }
}
