package dev.millrace.connector.transforms;

import dev.millrace.rows.connect.TypeNames;
import java.math.BigDecimal;
import java.math.MathContext;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Gives the numbers that an expression computes one schema, so that the column made for the first holds all. One thread only. */
final class NumberResults {

    private static final Schema ANY_DECIMAL = TypeNames.optional("decimal");

    /** A result with so many digits comes from a quotient that does not end. */
    private static final int ENDLESS_DIGITS = 30;

    /** The number columns of all databases hold such a quotient. */
    private static final int QUOTIENT_DIGITS = 15;

    private static final int QUOTIENT_SCALE_MIN = 6;

    private final Expression expression;
    private final boolean divides;
    private @Nullable Schema input;
    private @Nullable Schema inferred;

    NumberResults(Expression expression) {
        this.expression = expression;
        this.divides = expression.divides();
    }

    /**
     * Returns the schema for a result; null if the result itself shows it.
     *
     * @param before that of the field which the result replaces
     */
    @Nullable
    @SuppressWarnings("ReferenceEquality") // The records of a source share their schema.
    Schema schema(ConnectRecord<?> record, Object result, @Nullable Schema before) {
        if (!(record.value() instanceof Struct value)) {
            return null;
        }
        if (value.schema() != input) {
            NumberType type = expression.numberType(value.schema());
            inferred = type == null ? null : type.schema(before);
            input = value.schema();
        }
        return inferred == null && result instanceof DecimalValue ? ANY_DECIMAL : inferred;
    }

    /** Shortens a quotient that does not end, unless its schema has a scale. Returns other results as they are. */
    Object rounded(Object result, Schema schema) {
        if (!divides
                || ResultSchemas.scale(schema) != null
                || !(result instanceof DecimalValue decimal)
                || decimal.number().precision() < ENDLESS_DIGITS) {
            return result;
        }
        BigDecimal number = decimal.number();
        int digits = Math.max(QUOTIENT_DIGITS, number.precision() - number.scale() + QUOTIENT_SCALE_MIN);
        return new DecimalValue(number.round(new MathContext(digits)));
    }
}
