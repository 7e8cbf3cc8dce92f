package dev.millrace.connector.jdbc.dialect;

import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the type of a column from its values, where the declaration does not tell it.
 *
 * @param aggregate SQL for a summary of the values
 * @param widest returns the type for a summary; null keeps the declared one
 */
public record Survey(String aggregate, Function<String, @Nullable ColumnType> widest) {

    /** Returns the survey of a boolean column that may hold other numbers. */
    public static Survey ofBoolean(String isOtherNumber, int bits) {
        ColumnType numbers = ColumnType.read(Kind.WHOLE_NUMBER, bits, 0);
        return new Survey("MAX(" + isOtherNumber + ")", found -> found.equals("1") ? numbers : null);
    }
}
