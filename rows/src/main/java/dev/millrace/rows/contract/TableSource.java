package dev.millrace.rows.contract;

import dev.millrace.rows.connect.verify.RereadableSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** A source connector or job that writes tables. The worker calls these methods on an instance that it has not started. */
public interface TableSource extends RereadableSource, PluginVersion {

    /**
     * Lists and describes the tables, without those whose columns are not known yet. Changes nothing.
     *
     * @throws org.apache.kafka.common.KafkaException when the source can't be read
     */
    List<Table> describe(Map<String, String> settings);

    /** Describes the tables of a connector that may have run before, and whose offsets may store their topics and keys. */
    default List<Table> describe(Map<String, String> settings, OffsetStorageReader offsets) {
        return describe(settings);
    }

    /**
     * Returns the bytes that the source's own system takes for the rows of the tables, as far as it tells them without a reading.
     *
     * @throws org.apache.kafka.common.KafkaException when the source can't be read
     */
    default long storedBytes(Map<String, String> settings) {
        return 0;
    }

    /** Returns whether records with equal keys are versions of one row. The worker then replays no outdated dead letter. */
    default boolean keysIdentifyRows() {
        return false;
    }

    @Override
    default Optional<Map<String, String>> settingsToReread(Map<String, String> settings) {
        return Optional.empty();
    }

    /**
     * Removes the things that the source's system keeps for a deleted mirror, such as a replication slot.
     *
     * @param cluster as in {@link TableSourceTask#initializeMirror}
     * @return a line for each thing that is dropped or kept
     */
    default List<String> release(
            Map<String, String> settings, String cluster, Map<Map<String, ?>, Map<String, ?>> offsets) {
        return List.of();
    }
}
