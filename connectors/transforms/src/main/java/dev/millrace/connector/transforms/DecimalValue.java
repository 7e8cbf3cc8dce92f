package dev.millrace.connector.transforms;

import dev.cel.common.exceptions.CelAttributeNotFoundException;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.values.OpaqueValue;
import dev.cel.common.values.SelectableValue;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;

/** A decimal number in an expression. CEL has no such type, and a double would lose digits. */
sealed class DecimalValue extends OpaqueValue {

    static final OpaqueType TYPE = OpaqueType.create("decimal");

    /** Arithmetic on a text such as 1e999999999 would take all memory. */
    static final int SCALE_MAX = 1_000;

    private final BigDecimal number;

    DecimalValue(BigDecimal number) {
        this.number = number;
    }

    BigDecimal number() {
        return number;
    }

    /** Returns the exact value of a number or text; for a double, that of its shortest text. */
    static BigDecimal exact(Object value) {
        BigDecimal number = value instanceof DecimalValue decimal ? decimal.number : new BigDecimal(value.toString());
        checkedScale(number.scale());
        return number;
    }

    static int checkedScale(long scale) {
        if (scale < -SCALE_MAX || scale > SCALE_MAX) {
            throw new ArithmeticException("a decimal has at most " + SCALE_MAX + " places");
        }
        return (int) scale;
    }

    /** Returns an equal int or double if there is one, since CEL's equality knows only those. */
    Object comparable() {
        if (BigDecimal.valueOf(number.longValue()).compareTo(number) == 0) {
            return number.longValue();
        }
        double near = number.doubleValue();
        return Double.isFinite(near) && BigDecimal.valueOf(near).compareTo(number) == 0 ? near : this;
    }

    @Override
    public Object value() {
        return this;
    }

    @Override
    public OpaqueType celType() {
        return TYPE;
    }

    @Override
    public final boolean equals(Object other) {
        return other instanceof DecimalValue decimal && number.compareTo(decimal.number) == 0;
    }

    @Override
    public final int hashCode() {
        return number.stripTrailingZeros().hashCode();
    }

    @Override
    public String toString() {
        return exact(this).toPlainString();
    }

    /** Debezium's decimal with a variable scale, which also has the fields of its struct. */
    static final class OfStruct extends DecimalValue implements SelectableValue<String> {

        @SuppressWarnings("Immutable") // The map is not changed.
        private final Map<String, Object> fields;

        OfStruct(BigDecimal number, Map<String, Object> fields) {
            super(number);
            this.fields = fields;
        }

        @Override
        public Object select(String name) {
            return find(name).orElseThrow(() -> CelAttributeNotFoundException.forMissingMapKey(name));
        }

        @Override
        public Optional<Object> find(String name) {
            return Optional.ofNullable(fields.get(name));
        }
    }
}
