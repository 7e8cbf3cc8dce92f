package dev.millrace.connector.jdbc.dialect;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the type of a column from its values, where the declaration does not tell it.
 *
 * @param aggregate SQL for a summary of the values
 * @param widest returns the type for a summary; null keeps the declared one
 */
public record Survey(String aggregate, Function<String, @Nullable ResultType> widest) {

    /** Returns the survey of a boolean column that may hold other numbers. */
    public static Survey ofBoolean(String isOtherNumber, ValueKind numbers) {
        return new Survey("MAX(" + isOtherNumber + ")", found -> found.equals("1") ? ResultType.of(numbers) : null);
    }
}
