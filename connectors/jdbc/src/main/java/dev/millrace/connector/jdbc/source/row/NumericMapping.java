package dev.millrace.connector.jdbc.source.row;

import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.infer.NumberTraits;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.util.function.Function;
import org.apache.kafka.connect.data.SchemaBuilder;

/** The values of {@code numeric.mapping}: the field types of decimal columns. */
public enum NumericMapping {
    NONE,
    PRECISION_ONLY,
    BEST_FIT,
    BEST_FIT_OR_STRING,
    BEST_FIT_EAGER_DOUBLE,
    /** Like {@link #NONE}, but each value of a column without declared digits has its own scale. */
    EXACT;

    private static final int INT64_DIGITS = 18;

    /** Returns whether the field of a column holds decimals of any scale. */
    boolean hasAnyScale(ColumnType column) {
        return this == EXACT && column.kind() == Kind.DECIMAL && column.size() == 0;
    }

    FieldType fieldType(ColumnType column) {
        if (hasAnyScale(column)) {
            return FieldType.variableScaleDecimal();
        }
        int digits = column.size() == 0 ? Integer.MAX_VALUE : column.size();
        if (this != NONE && this != EXACT && column.scale() == 0 && digits <= INT64_DIGITS) {
            return wholeNumber(digits);
        }
        boolean isDouble = switch (this) {
            case NONE, EXACT, PRECISION_ONLY -> false;
            case BEST_FIT, BEST_FIT_OR_STRING -> digits <= NumberTraits.FLOAT64_DIGITS;
            case BEST_FIT_EAGER_DOUBLE -> column.scale() > 0;
        };
        if (isDouble) {
            return of(SchemaBuilder.float64(), NumericMapping::toDouble);
        }
        if (this == BEST_FIT_OR_STRING) {
            return of(SchemaBuilder.string(), BigDecimal::toPlainString);
        }
        return of(ConnectTypes.decimal(column.size(), column.scale()), value -> value.setScale(column.scale()));
    }

    private static Object toDouble(BigDecimal decimal) {
        double nearest = decimal.doubleValue();
        boolean isNormal = Double.isFinite(nearest) && Math.abs(nearest) >= Double.MIN_NORMAL;
        try {
            boolean isEqual = (isNormal && decimal.precision() <= NumberTraits.FLOAT64_DIGITS)
                    || Numbers.toDecimal(nearest).compareTo(decimal) == 0;
            return isEqual ? (Object) nearest : new Inexact(nearest, Loss.ROUNDING);
        } catch (ValueException e) {
            return Inexact.UNFIT;
        }
    }

    private static FieldType wholeNumber(int digits) {
        return switch (digits) {
            case 1, 2 -> of(SchemaBuilder.int8(), BigDecimal::byteValueExact);
            case 3, 4 -> of(SchemaBuilder.int16(), BigDecimal::shortValueExact);
            case 5, 6, 7, 8, 9 -> of(SchemaBuilder.int32(), BigDecimal::intValueExact);
            default -> of(SchemaBuilder.int64(), BigDecimal::longValueExact);
        };
    }

    private static FieldType of(SchemaBuilder schema, Function<BigDecimal, Object> conversion) {
        return FieldType.of(schema, BigDecimal.class, conversion);
    }
}
