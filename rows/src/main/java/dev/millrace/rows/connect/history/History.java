package dev.millrace.rows.connect.history;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.type.LogicalType;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;

/** The setting and the columns of a sink that keeps each version of its rows. */
public final class History {
    public static final String ENABLE = "history.enable";
    public static final String DOC = "Whether the tables keep each version of a row, with valid_from and valid_to.";

    public static final String FROM = "valid_from";
    /** Null in a current version. */
    public static final String TO = "valid_to";
    /** Equal in all versions of a row. With {@link #FROM}, it identifies a version. */
    public static final String KEY_HASH = "_key_hash";
    /** Equal in versions with the same values. */
    public static final String ROW_HASH = "_row_hash";

    public static final List<String> COLUMNS = List.of(FROM, TO, KEY_HASH, ROW_HASH);

    /** The type of {@link #FROM} and {@link #TO}. */
    public static final Schema TIME =
            ConnectTypes.builder(LogicalType.ZONED_TIMESTAMP).build();

    private History() {}

    public static boolean isEnabled(Map<String, ?> settings) {
        return String.valueOf(settings.get(ENABLE)).strip().equalsIgnoreCase("true");
    }

    /** Returns a time as a value of {@link #TIME}. */
    public static String timeOf(long epochMicros) {
        return Instant.EPOCH.plus(epochMicros, ChronoUnit.MICROS).toString();
    }

    /** Returns the refusal of a table that has a history while its sink keeps none, or the other way around. */
    public static ConnectException mismatch(Object table, boolean hasHistory) {
        return hasHistory
                ? Code.TABLE_MISMATCH.error(
                        "table {} has a history of rows, which this sink would overwrite; set {history.enable=true}, or choose another table",
                        table)
                : Code.TABLE_MISMATCH.error(
                        "table {} was not made for a history of rows; choose another table, or drop this one", table);
    }
}
