package dev.millrace.connector.jdbc.source.row;

import org.jspecify.annotations.Nullable;

/**
 * The result of a conversion for a value that the field can't hold.
 *
 * @param nearest the value that the field has instead
 * @param loss null if no value of the field may stand in
 */
record Inexact(@Nullable Object nearest, @Nullable Loss loss) {

    static final Inexact UNFIT = new Inexact(null, null);

    /** Adds a loss to the result of a conversion. */
    static Inexact of(@Nullable Object converted, Loss loss) {
        if (converted instanceof Inexact inexact) {
            return inexact.loss == null ? inexact : new Inexact(inexact.nearest, loss);
        }
        return new Inexact(converted, loss);
    }
}
