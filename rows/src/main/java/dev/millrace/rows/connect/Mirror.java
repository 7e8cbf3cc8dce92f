package dev.millrace.rows.connect;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** The settings of mirrors, and the names of their stored offsets and headers. */
public final class Mirror {

    /** The setting that makes a source a mirror. */
    public static final String ENABLE = "mirror.enable";

    /** The setting with the pause between two comparisons. */
    public static final String INTERVAL_MS = "mirror.interval.ms";

    /** The setting by which a mirror that follows does without its database's log. */
    public static final String USES_LOG = "mirror.log";

    /** The setting by which a mirror sends each version that its log has, and gives its records the header {@link #TIME}. */
    public static final String HISTORY = "mirror.history";

    /** The worker's setting for whether the name of a replication slot depends on the cluster. */
    public static final String SLOT_PER_CLUSTER = "mirror.slot.per.cluster";

    /** The key of the source partitions whose offsets outlast a comparison. */
    public static final String PARTITION = "__mirror";

    /** The source partition of the changes from a log. */
    public static final Map<String, String> LOG = Map.of(PARTITION, "#log");

    /** The source partition of the last {@link dev.millrace.rows.contract.SourceEvent.Checkpoint}. */
    public static final Map<String, String> CHECKPOINT = Map.of(PARTITION, "#checkpoint");

    /** With a topic, names the source partition without whose offset a task that follows a log reads that table again. */
    public static final String TABLE_PREFIX = "#table:";

    /** See {@link #claimPartition}. */
    public static final String CLAIM_PREFIX = "#target:";

    /** The header of a row whose key the worker has made up, since its table has none. */
    public static final String KEYLESS = "__mirror.keyless";

    /** The header of a query's records whose key is a made-up id. The tombstone of a row's last copy has {@link #ROW} too. */
    public static final String ROW_ID = "__mirror.row.id";

    /** The header of a row whose key has had another row before. */
    public static final String REPLACES = "__mirror.replaces";

    /** The header that makes a row differ from an equal one that a target may have lost in a change of its table. */
    public static final String REVISION = "__mirror.revision";

    /** The header of the tombstones for all rows of a table that has got another key, with TOPIC@NUMBER for that change. All rows follow. */
    public static final String REKEYED = "__mirror.rekeyed";

    /** The header with the time of a record's transaction or comparison, as TOPIC@MICROSECONDS. */
    public static final String TIME = "__mirror.time";

    /** The header of a keyless row's tombstone with that row, as a sink has got it. */
    public static final String ROW = "__mirror.row";

    /** The header of such a tombstone with the number of equal rows that stay. A reader may never have got the deleted one. */
    public static final String EQUAL_ROWS = "__mirror.equal.rows";

    /**
     * The header of the changes that a target applies together, with a number in decimal digits. A mirror's numbers grow, and the records
     * of one number are in one transaction of the brokers, unless they take very long. The rows of a first load have none.
     */
    public static final String TRANSACTION = "__mirror.transaction";

    /** The offset of a {@link #visibilityPartition} while the database hides some of the table's rows from the mirror. */
    public static final Map<String, String> SOME_ROWS = Map.of("rows", "some");

    /** That offset after a reading that may lack rows. Its comparison sends new and changed rows, and deletes none. */
    public static final Map<String, String> UNCERTAIN_ROWS = Map.of("rows", "uncertain");

    private Mirror() {}

    /**
     * Returns whether a task reads for a comparison.
     *
     * @param cluster null if the worker compares no rows
     * @throws ConnectException if such a worker would run a mirror as a plain source
     */
    public static boolean compares(Map<String, String> settings, @Nullable String cluster) {
        if (cluster == null && isEnabled(settings)) {
            throw new ConnectException(
                    ENABLE + " needs a worker of Millrace, which compares the rows; run the source there");
        }
        return cluster != null;
    }

    /** Returns the source partition in which any source of tables may store the table and the topic of a target. */
    public static Map<String, String> claimPartition(String target) {
        return Map.of(PARTITION, CLAIM_PREFIX + target);
    }

    public static Map<String, String> tablePartition(String topic) {
        return Map.of(PARTITION, TABLE_PREFIX + topic);
    }

    /** Returns the source partition whose offset, unless it is empty, has the next comparison send all rows of a topic. */
    public static Map<String, String> resendPartition(String topic) {
        return Map.of(PARTITION, "#resend:" + topic);
    }

    /** Returns the source partition whose offset says whether the mirror sees all rows of a topic's table. */
    public static Map<String, String> visibilityPartition(String topic) {
        return Map.of(PARTITION, "#visible:" + topic);
    }

    /** Returns the failure of a task that follows a log on another worker than Millrace's. */
    public static ConnectException needsComparisons(String reason) {
        return new ConnectException("Only a worker of Millrace can go on, by comparing the rows: " + reason
                + "; run the source there, or remove the cause, empty the topics and targets, and reset the offsets");
    }

    public static boolean isEnabled(Map<String, ?> settings) {
        return String.valueOf(settings.get(ENABLE)).strip().equalsIgnoreCase("true");
    }

    public static boolean feedsHistory(Map<String, ?> settings) {
        return String.valueOf(settings.get(HISTORY)).strip().equalsIgnoreCase("true");
    }

    public static boolean hasRowId(ConnectRecord<?> record) {
        return record.headers().lastWithName(ROW_ID) != null;
    }

    public static boolean isKeyless(ConnectRecord<?> record) {
        return record.headers().lastWithName(KEYLESS) != null;
    }

    /** Returns the record that the tombstone of a keyless row deletes; empty for any other. */
    public static Optional<SinkRecord> deletedRow(SinkRecord record) {
        return isKeyless(record) ? rowInHeader(record) : Optional.empty();
    }

    /** Returns a tombstone with its header {@link #ROW} as its value; empty for any other record. */
    public static Optional<SinkRecord> rowInHeader(SinkRecord record) {
        return Optional.ofNullable(record.value() == null ? record.headers().lastWithName(ROW) : null)
                .map(row -> record.newRecord(
                        record.topic(),
                        record.kafkaPartition(),
                        record.keySchema(),
                        record.key(),
                        row.schema(),
                        row.value(),
                        record.timestamp()));
    }

    /** Returns the warning of topics whose tables have gone. */
    public static String missingTables(Collection<String> topics) {
        return "The mirror has no table for " + String.join(", ", topics)
                + " any more, so its rows stay in the targets as they are; restore or select the table, or drop those targets.";
    }
}
