package dev.millrace.connector.parquet.type;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Conversion;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Objects;
import org.apache.kafka.connect.data.Schema;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/**
 * Maps decimals to Parquet's and back. A column has one scale, and warehouses read no more than 38 digits.
 *
 * @param variableScale the scale for decimals that have none
 * @param asText whether decimals without a precision are written as text
 */
public record DecimalTypes(int variableScale, boolean asText) {

    public static final int PRECISION_MAX = 38;

    private static final int INT32_DIGITS = 9;
    private static final int INT64_DIGITS = 18;

    private static final Text AS_TEXT = Text.format("{parquet.decimal.format=string}");

    StoredType stored(Schema schema) {
        boolean isVariable = ConnectTypes.logicalType(schema) == LogicalType.VARIABLE_SCALE_DECIMAL;
        int scale = isVariable ? variableScale : ConnectTypes.scale(schema);
        int declared = isVariable ? 0 : ConnectTypes.precision(schema);
        int precision = Math.max(scale, declared <= 0 ? PRECISION_MAX : declared - Math.min(0, scale));
        if (precision > PRECISION_MAX || (asText && declared <= 0)) {
            return TextTypes.text(schema).withHint(LogicalType.VARIABLE_SCALE_DECIMAL);
        }
        var type = LogicalTypeAnnotation.decimalType(Math.max(0, scale), precision);
        Object remedy = isVariable
                ? Text.format("; set another {parquet.decimal.scale}, or {}", AS_TEXT)
                : declared <= 0 ? Text.format("; set {}", AS_TEXT) : "";
        Conversion unscaled = value -> unscaled(
                Numbers.toDecimal(isVariable ? Objects.requireNonNull(ConnectValues.toJava(schema, value)) : value),
                type,
                remedy);
        if (precision <= INT64_DIGITS) {
            return new StoredType(
                    precision <= INT32_DIGITS ? PrimitiveTypeName.INT32 : PrimitiveTypeName.INT64, type, unscaled);
        }
        return new StoredType(
                PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY,
                type,
                isVariable ? LogicalType.VARIABLE_SCALE_DECIMAL : null,
                value -> fixed((BigInteger) unscaled.apply(value)));
    }

    private static BigInteger unscaled(BigDecimal number, DecimalLogicalTypeAnnotation type, Object remedy)
            throws ValueException {
        boolean fitsScale =
                number.scale() <= type.getScale() || number.stripTrailingZeros().scale() <= type.getScale();
        if (!fitsScale
                || (number.signum() != 0
                        && number.precision() - number.scale() > type.getPrecision() - type.getScale())) {
            throw ValueException.of("has more digits than its column {} holds{}", type, remedy);
        }
        return number.setScale(type.getScale()).unscaledValue();
    }

    private static byte[] fixed(BigInteger number) {
        byte[] digits = number.toByteArray();
        byte[] padded = new byte[StoredType.FIXED_BYTES];
        Arrays.fill(padded, (byte) (number.signum() < 0 ? -1 : 0));
        System.arraycopy(digits, 0, padded, padded.length - digits.length, digits.length);
        return padded;
    }

    /** @param wasVariable whether the zeros at the end are only those of the column */
    static LoadedType loaded(DecimalLogicalTypeAnnotation type, boolean isOptional, boolean wasVariable) {
        if (!wasVariable) {
            return LoadedType.of(
                    ConnectTypes.decimal(type.getPrecision(), type.getScale()),
                    isOptional,
                    value -> load(value, type.getScale()));
        }
        return LoadedType.ofJava(ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL), isOptional, value -> {
            BigDecimal shortest = load(value, type.getScale()).stripTrailingZeros();
            return shortest.setScale(Math.max(0, shortest.scale()));
        });
    }

    private static BigDecimal load(Object value, int scale) throws ValueException {
        if (value instanceof Binary bytes) {
            if (bytes.length() == 0) {
                throw new ValueException("lacks the digits of a decimal");
            }
            return new BigDecimal(new BigInteger(bytes.getBytes()), scale);
        }
        return BigDecimal.valueOf(((Number) value).longValue(), scale);
    }
}
