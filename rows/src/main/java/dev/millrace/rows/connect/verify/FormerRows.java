package dev.millrace.rows.connect.verify;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rows that a sink has written to one table from an earlier topic, or from records that its topic has lost. One thread. */
public interface FormerRows {

    /** The setting with which a sink keeps track of its rows. */
    String SETTING = "delete.former.rows";

    /** Returns whether the user has chosen to keep the rows that a sink's topics lack. */
    static boolean areKept(Map<String, String> sinkConfig) {
        return "false".equalsIgnoreCase(sinkConfig.get(SETTING));
    }

    /** @param reasonToStay why some rows stay, without values; null if none does */
    record Removal(long rows, @Nullable String reasonToStay) {}

    String topic();

    /** Returns the id that the topic had when the rows were written; empty if unknown. */
    String topicId();

    String table();

    /** Returns whether {@link SinkTarget#noteInput} has stored another checksum for these rows. */
    boolean hasOtherInput(long checksum);

    /** Exempts a row that the present topic has. */
    void keep(TargetRow row);

    /** Returns whether the present topic lacks one of the rows; also true if that is unknown. */
    default boolean areAnyMissing() {
        return true;
    }

    /** Returns whether more than half of the rows are not exempted. */
    boolean areMostlyMissing();

    /** Deletes the other rows, while the sink's tasks run. Can be repeated. */
    Removal remove();

    /** Ends the tracking of these rows, so that the remaining ones stay. */
    void forget();
}
