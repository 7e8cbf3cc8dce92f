package dev.millrace.schemas.converter.type;

import static dev.millrace.rows.avro.AvroTypes.number;
import static dev.millrace.rows.value.Casts.as;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroDecimals;
import dev.millrace.rows.avro.AvroScalar;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.avro.StandardType;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.util.Map;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Maps decimals. Avro requires a scale from 0 to the precision, and some of its readers round a value to the precision. So a
 * negative scale is written as 0, and the precision is never below the digits of a value.
 */
public final class Decimals {

    /** Confluent's precision for a schema that declares none. */
    private static final int DEFAULT_PRECISION = 64;

    /** PostgreSQL's digits before the point, the widest of the databases. */
    private static final int WHOLE_DIGITS_MAX = 131_072;

    private Decimals() {}

    /** Returns the scale of a Connect decimal. */
    public static int scale(Schema schema) throws ValueException {
        try {
            int scale = Integer.parseInt(ConnectTypes.parameters(schema).get(Decimal.SCALE_FIELD));
            if (Math.abs((long) scale) > WHOLE_DIGITS_MAX) {
                throw new ValueException("is a decimal with a scale beyond " + WHOLE_DIGITS_MAX + " digits");
            }
            return scale;
        } catch (NumberFormatException e) {
            throw new ValueException("is a decimal without a number in its parameter scale");
        }
    }

    /**
     * Returns the Avro precision for a Connect decimal.
     *
     * @param wide whether it is for values with more digits than the schema declares
     */
    public static int precision(Schema schema, boolean wide) throws ValueException {
        if (wide) {
            return AvroDecimals.WIDE_PRECISION;
        }
        int scale = scale(schema);
        String declared = String.valueOf(ConnectTypes.parameters(schema).get(Props.DECLARED_PRECISION));
        int digits = declared.matches("[1-9]\\d{0,8}")
                ? Math.max(Integer.parseInt(declared), scale)
                : DEFAULT_PRECISION + (scale > DEFAULT_PRECISION ? scale : 0);
        if (schema.defaultValue() instanceof BigDecimal fallback) {
            digits = Math.max(digits, Numbers.toDecimal(fallback, scale).precision());
        }
        return digits + Math.max(0, -scale);
    }

    static SchemaBuilder builder(org.apache.avro.Schema avro) throws ValueException {
        SchemaBuilder schema = Decimal.builder(number(avro, Props.SCALE, 0));
        int precision = number(avro, Props.PRECISION, DEFAULT_PRECISION);
        return precision == DEFAULT_PRECISION || precision == AvroDecimals.WIDE_PRECISION
                ? schema
                : schema.parameter(Props.DECLARED_PRECISION, String.valueOf(precision));
    }

    /** Returns the scalar for {@code decimal} on bytes or a fixed, or for bytes that only Connect's name marks. */
    static Scalar scaled(org.apache.avro.Schema avro, Schema described) throws ValueException {
        int writtenScale = StandardType.of(avro) != null ? number(avro, Props.SCALE, 0) : scale(described);
        Schema schema = ConnectSchemas.plusParameters(
                described,
                Map.of(Decimal.SCALE_FIELD, String.valueOf(number(avro, Props.NEGATIVE_SCALE, writtenScale))));
        int scale = scale(schema);
        AvroScalar written = AvroDecimals.scaled(avro, writtenScale);
        if (scale == writtenScale) {
            return new Scalar(schema, written);
        }
        return new Scalar(
                schema,
                new AvroScalar(
                        in -> rescaled(written.decoder().read(in), scale),
                        (value, out) -> written.encoder().write(rescaled(value, scale), out)));
    }

    private static BigDecimal rescaled(@Nullable Object decimal, int scale) throws ValueException {
        return Numbers.toDecimal(as(BigDecimal.class, decimal), scale);
    }
}
