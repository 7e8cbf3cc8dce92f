package dev.millrace.connector.jdbc.sink;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * A mark at which a partition can't continue.
 *
 * @param evidence the record that has shown it
 * @param otherTable the table of the mark, if the settings name another
 * @param hasWaitingRows whether some records before the mark are not written
 */
record StaleMark(
        Cause cause,
        Mark mark,
        SinkRecord evidence,
        @Nullable String otherTable,
        boolean hasWaitingRows) {

    enum Cause {
        /** The topic was deleted and created again, or the cluster is another one. */
        OTHER_TOPIC,
        /** The topic has the same id, and has lost its last records, as in a power failure. */
        LOST_RECORDS,
        /** One of the two: the topic ends before the mark, and its id is unknown. */
        SHORTER_TOPIC,
        OTHER_TABLE
    }

    TopicPartition partition() {
        return Progress.partition(evidence);
    }

    boolean mayBeOfOtherTopic() {
        return cause == Cause.OTHER_TOPIC || cause == Cause.SHORTER_TOPIC;
    }

    /** Returns the cause and the remedy, for records that are inserted. */
    String explain(String connector, String table) {
        String topic =
                "topic " + partition().topic() + " partition " + partition().partition();
        long last = mark.next() - 1;
        String again = "to write its records, empty table " + table
                + " and start again; to add them to the rows that are"
                + " there, rename the connector, or reset its offsets (DELETE /connectors/" + connector + "/offsets)";
        String onward = "set the connector's offset to the topic's end (PATCH /connectors/" + connector + "/offsets)";
        return switch (cause) {
            case OTHER_TOPIC ->
                topic + " is not the one whose records up to offset " + last + " are in the database: it was deleted"
                        + " and created again, as by --fresh, and rows without a key would double; " + again;
            case LOST_RECORDS ->
                topic + " has lost records up to offset " + last + ", which are in the database, as in a crash; "
                        + onward;
            case SHORTER_TOPIC ->
                topic + " ends before offset " + last + ", up to which the database has its records. If it was deleted"
                        + " and created again, as by --fresh: " + again + ". If it lost its last records in a crash, "
                        + onward;
            case OTHER_TABLE ->
                topic + " was written to table " + otherTable + " up to offset " + last
                        + ", and the settings name another table: restore table.name.format, or set exactly.once.table"
                        + " to a new table to write these records again";
        };
    }
}
