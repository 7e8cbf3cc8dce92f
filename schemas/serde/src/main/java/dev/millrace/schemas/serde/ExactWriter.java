package dev.millrace.schemas.serde;

import java.io.IOException;
import java.math.BigDecimal;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericFixed;
import org.apache.avro.io.Encoder;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificDatumWriter;
import org.jspecify.annotations.Nullable;

/**
 * Writes generic records and generated classes. Unlike Avro's writer, it refuses to cut a whole number or a fixed value, and its
 * errors name the field without showing the value. Any thread.
 */
final class ExactWriter extends SpecificDatumWriter<Object> {

    /** A value does not fit its field. Has no cause, since Avro's messages show the value. */
    static final class Mismatch extends RuntimeException {

        Mismatch(String message) {
            super(message);
        }
    }

    ExactWriter(Schema schema, SpecificData model) {
        super(schema, model);
    }

    @Override
    protected void writeField(Object record, Schema.Field field, Encoder out, Object state) throws IOException {
        try {
            super.writeField(record, field, out, state);
        } catch (Mismatch inner) {
            throw inner;
        } catch (RuntimeException e) {
            Object value = getData().getField(record, field.name(), field.pos());
            Schema type = field.schema();
            throw new Mismatch("field " + field.name() + " of type "
                    + (GeneratedClasses.isNamed(type) ? type.getFullName() : type) + " can't hold "
                    + (value == null ? "null" : "the given " + value.getClass().getSimpleName()));
        }
    }

    @Override
    protected void writeWithoutConversion(Schema schema, @Nullable Object datum, Encoder out) throws IOException {
        if (!fits(schema, datum)) {
            throw new IllegalArgumentException("A value does not fit the type " + schema.getName());
        }
        super.writeWithoutConversion(schema, datum, out);
    }

    private static boolean fits(Schema schema, @Nullable Object datum) {
        return switch (schema.getType()) {
            case INT ->
                !(datum instanceof Number number) || (isWhole(number) && number.longValue() == number.intValue());
            case LONG -> !(datum instanceof Number number) || isWhole(number);
            case FIXED -> !(datum instanceof GenericFixed fixed) || fixed.bytes().length == schema.getFixedSize();
            default -> true;
        };
    }

    private static boolean isWhole(Number number) {
        return number instanceof Integer
                || number instanceof Long
                || new BigDecimal(number.toString()).compareTo(BigDecimal.valueOf(number.longValue())) == 0;
    }
}
