package dev.millrace.rows.connect.verify;

import java.util.Map;
import java.util.Optional;

/** A source connector whose rows can be read again, beside its running tasks. */
public interface RereadableSource {

    /**
     * Returns the settings with which a task without offsets returns all rows, shows that it has caught up at their end, and
     * changes nothing. Empty if those would not be the rows that the connector's targets must have.
     */
    Optional<Map<String, String>> settingsToReread(Map<String, String> settings);

    /**
     * Checks that a new reading would not take hidden rows for deleted ones, as after a change of the user's rights.
     *
     * @param offsets the connector's committed offsets
     * @throws org.apache.kafka.connect.errors.ConnectException if the source hides rows that the connector has sent
     */
    default void requireSentRowsVisible(Map<String, String> settings, Map<?, ?> offsets) {}
}
