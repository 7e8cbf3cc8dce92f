package dev.millrace.schemas.converter.type;

import static dev.millrace.schemas.converter.type.ValueWriter.as;
import static org.apache.avro.Schema.Type.FIXED;

import dev.millrace.connector.values.ConnectValues;
import dev.millrace.connector.values.Numbers;
import dev.millrace.connector.values.ValueException;
import dev.millrace.schemas.converter.binary.Input;
import dev.millrace.schemas.converter.binary.Output;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Map;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;

/**
 * Maps decimals. Avro requires a scale from 0 to the precision, and some of its readers round a value to the precision. So a
 * negative scale is written as 0, and the precision is never below the digits of a value.
 */
public final class Decimals {

    /** Confluent's precision for a schema that declares none. */
    private static final int DEFAULT_PRECISION = 64;

    /** PostgreSQL's digits before and after the point, the widest of the databases. */
    private static final int WHOLE_DIGITS_MAX = 131_072;

    private static final int WIDE_PRECISION = WHOLE_DIGITS_MAX + 16_383;

    private Decimals() {}

    /** Returns the scale of a Connect decimal. */
    public static int scale(Schema schema) throws ValueException {
        try {
            int scale = Integer.parseInt(ConnectSchemas.parameters(schema).get(Decimal.SCALE_FIELD));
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
            return WIDE_PRECISION;
        }
        int scale = scale(schema);
        String declared = String.valueOf(ConnectSchemas.parameters(schema).get(Props.DECLARED_PRECISION));
        int digits = declared.matches("[1-9]\\d{0,8}")
                ? Math.max(Integer.parseInt(declared), scale)
                : DEFAULT_PRECISION + (scale > DEFAULT_PRECISION ? scale : 0);
        if (schema.defaultValue() instanceof BigDecimal fallback) {
            digits = Math.max(digits, Numbers.toDecimal(fallback, scale).precision());
        }
        return digits + Math.max(0, -scale);
    }

    static boolean isDecimal(org.apache.avro.Schema avro) {
        return Props.DECIMAL.equals(avro.getProp(Props.LOGICAL_TYPE));
    }

    static SchemaBuilder builder(org.apache.avro.Schema avro) throws ValueException {
        SchemaBuilder schema = Decimal.builder(number(avro, Props.SCALE, 0));
        int precision = number(avro, Props.PRECISION, DEFAULT_PRECISION);
        return precision == DEFAULT_PRECISION || precision == WIDE_PRECISION
                ? schema
                : schema.parameter(Props.DECLARED_PRECISION, String.valueOf(precision));
    }

    /** Returns the scalar for {@code decimal} on bytes or a fixed. */
    static Scalar scaled(org.apache.avro.Schema avro, Schema described) throws ValueException {
        int writtenScale = isDecimal(avro) ? number(avro, Props.SCALE, 0) : scale(described);
        Schema schema = ConnectSchemas.plusParameters(
                described,
                Map.of(Decimal.SCALE_FIELD, String.valueOf(number(avro, Props.NEGATIVE_SCALE, writtenScale))));
        int scale = scale(schema);
        int precision = number(avro, Props.PRECISION, Integer.MAX_VALUE);
        boolean isFixed = avro.getType() == FIXED;
        int size = isFixed ? avro.getFixedSize() : 0;
        ValueReader reader =
                (in, own) -> rescaled(in.readDecimal(isFixed ? size : in.readLength(), writtenScale), scale);
        return new Scalar(schema, reader, (value, out) -> {
            BigDecimal decimal = rescaled(rescaled(as(BigDecimal.class, value), scale), writtenScale);
            if (decimal.precision() > precision) {
                throw new ValueException("has more than the " + precision + " digits of its Avro schema");
            }
            if (isFixed) {
                out.writeFixed(padded(decimal, size));
            } else {
                out.writeDecimal(decimal);
            }
        });
    }

    /** Returns the scalar for {@code big-decimal}: bytes that hold the digits and then the scale. */
    static Scalar big(Schema schema) {
        ValueReader reader = (in, own) -> {
            Input parts = new Input(in.readFixed(in.readLength()), 0);
            BigDecimal digits = parts.readDecimal(parts.readLength(), 0);
            BigDecimal decimal = new BigDecimal(digits.unscaledValue(), parts.readInt());
            parts.requireEnd();
            return ConnectValues.toConnect(own, decimal);
        };
        return new Scalar(schema, reader, (value, out) -> {
            BigDecimal decimal = as(BigDecimal.class, ConnectValues.toJava(schema, as(Struct.class, value)));
            Output parts = new Output();
            parts.writeDecimal(decimal);
            parts.writeLong(decimal.scale());
            out.writeBytes(parts.finish());
        });
    }

    private static BigDecimal rescaled(BigDecimal decimal, int scale) throws ValueException {
        return decimal.scale() == scale ? decimal : Numbers.toDecimal(decimal, scale);
    }

    private static byte[] padded(BigDecimal decimal, int size) throws ValueException {
        byte[] digits = decimal.unscaledValue().toByteArray();
        if (digits.length > size) {
            throw new ValueException("has more digits than the " + size + " bytes of its Avro schema hold");
        }
        byte[] bytes = new byte[size];
        Arrays.fill(bytes, (byte) (decimal.signum() < 0 ? -1 : 0));
        System.arraycopy(digits, 0, bytes, size - digits.length, digits.length);
        return bytes;
    }

    /** Some writers put the number in quotes. */
    private static int number(org.apache.avro.Schema avro, String property, int fallback) throws ValueException {
        Object given = avro.getObjectProp(property);
        try {
            return given == null ? fallback : Numbers.toInt32(given);
        } catch (ValueException e) {
            throw new ValueException("is a decimal without a whole number in its schema's property " + property);
        }
    }
}
