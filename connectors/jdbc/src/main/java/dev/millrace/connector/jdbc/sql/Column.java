package dev.millrace.connector.jdbc.sql;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.NearestType;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import org.apache.kafka.connect.data.Schema;

/**
 * A column that a record writes.
 *
 * @param name as in the record; the table may have it in another case
 * @param type the Connect schema that a new column is made for
 * @param key whether it is part of the primary key
 */
public record Column(String name, Schema type, boolean key) {

    /** The least precision of a new decimal column, and the most that many programs read. */
    private static final int DECIMAL_PRECISION = 38;

    /** Returns whether a new column may be null. */
    public boolean nullable() {
        return !key && type.isOptional();
    }

    public ValueType valueType() {
        return ConnectTypes.valueType(type);
    }

    public boolean wantsNearestType() {
        return NearestType.isWanted(type);
    }

    /** Returns the n of text that stands for a {@code char(n)}; otherwise 0. */
    public int charLength() {
        String length = ConnectTypes.parameters(type).getOrDefault(LogicalType.CHAR_LENGTH, "");
        return length.matches("\\d{1,7}") ? Integer.parseInt(length) : 0;
    }

    /** Returns whether a timestamp comes as text with its zone. */
    public boolean isZoned() {
        return ConnectTypes.logicalType(type) == LogicalType.ZONED_TIMESTAMP;
    }

    /** Returns whether later decimals may have any number of digits before and after the point. */
    public boolean hasAnyScale() {
        return ConnectTypes.logicalType(type) == LogicalType.VARIABLE_SCALE_DECIMAL
                || (declaredPrecision() == 0 && scale() >= ColumnType.UNDECLARED_SCALE);
    }

    /** Returns the digits after the decimal point of a decimal. */
    public int scale() {
        return Math.max(0, ConnectTypes.scale(type));
    }

    /** Returns the digits that the source's column has; 0 when the schema does not tell. */
    public int declaredPrecision() {
        int precision = ConnectTypes.precision(type);
        return precision <= 0 ? 0 : precision + Math.max(0, -ConnectTypes.scale(type));
    }

    /** Returns the digits of a new decimal column. */
    public int precision() {
        return Math.max(Math.max(DECIMAL_PRECISION, declaredPrecision()), scale());
    }
}
