package dev.millrace.schemas.formats.protobuf;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.type.LogicalType;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/**
 * A value of a logical type, as Connect has it. A field gets the carrier untouched if it can, since not each carrier has a Java value:
 * MySQL's times may be negative, and a moment's text has an offset.
 */
record Carried(Schema schema, LogicalType type, Object value) {

    Object java() throws ValueException {
        return requireNonNull(ConnectValues.toJava(schema, value));
    }

    /** Returns the value for a scalar field, whose options may name a logical type. */
    Object forScalar(FieldDescriptor field, @Nullable LogicalType ofField) throws ValueException {
        boolean isAlike = switch (field.getJavaType()) {
            case INT, LONG -> type.isCount();
            case STRING -> value instanceof String;
            case BYTE_STRING -> type == LogicalType.BITS;
            default -> false;
        };
        if (ofField == type || (ofField == null && isAlike)) {
            return value instanceof java.util.Date ? type.toCarrier(java()) : value;
        }
        return ofField == null ? java() : ofField.toCarrier(java());
    }

    /** Returns the value for a message: the fields of a struct for an ordinary one. */
    Object forMessage(boolean isWellKnown) throws ValueException {
        return !isWellKnown && value instanceof Struct struct
                ? Map.of(
                        LogicalType.SCALE,
                        struct.get(LogicalType.SCALE),
                        LogicalType.DIGITS,
                        struct.get(LogicalType.DIGITS))
                : java();
    }
}
