package dev.millrace.connector.jdbc.sink.offset;

import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * A stored offset that does not fit its topic or table, so that its partition can't continue there.
 *
 * @param evidence the record that has revealed the mismatch
 * @param otherTable the table that the offset was stored for, if the settings now name a different table; else null
 * @param hasWaitingRows whether some records before the offset are not written
 */
record StaleOffset(
        Cause cause,
        StoredOffset offset,
        SinkRecord evidence,
        @Nullable String otherTable,
        boolean hasWaitingRows) {

    enum Cause {
        /** The topic was deleted and created again, or the sink now reads from another Kafka cluster. */
        OTHER_TOPIC,
        /** The topic has the same id, and has lost its last records, as in a power failure. */
        LOST_RECORDS,
        /** The topic ends before the stored offset. Its id is unknown, so the real cause may be {@link #OTHER_TOPIC} or {@link #LOST_RECORDS}. */
        SHORTER_TOPIC,
        OTHER_TABLE
    }

    TopicPartition partition() {
        return Progress.partition(evidence);
    }

    boolean mayBeOfOtherTopic() {
        return cause == Cause.OTHER_TOPIC || cause == Cause.SHORTER_TOPIC;
    }

    /** Returns the error message for a partition that can't be written again without duplicating rows. The message tells the user the cause and the remedy. */
    Text explain(String connector, String table) {
        String topic =
                "topic " + partition().topic() + " partition " + partition().partition();
        long last = offset.next() - 1;
        String offsets = " /connectors/" + connector + "/offsets";
        Text again = Text.of(
                "to write its records, empty table " + table + " and start again",
                Term.of(Term.Kind.FILE_ADVICE, "; to add them to the rows that are there, ", ""),
                Term.of(Term.Kind.RENAME, "rename the connector, or reset its offsets (DELETE" + offsets + ")", ""));
        Text onward = Text.format(
                "set the connector's offset to the topic's end ({})",
                Term.of(Term.Kind.SET_OFFSETS, "PATCH" + offsets, ""));
        return switch (cause) {
            case OTHER_TOPIC ->
                Text.format(
                        "{} is not the one whose records up to offset {} are in the database: it was deleted and created again,"
                                + " as by --fresh, and rows without a key would double; {}",
                        topic,
                        last,
                        again);
            case LOST_RECORDS ->
                Text.format(
                        "{} has lost records up to offset {}, which are in the database, as in a crash; {}",
                        topic,
                        last,
                        onward);
            case SHORTER_TOPIC ->
                Text.of(
                        topic + " ends before offset " + last
                                + ", up to which the database has its records. If it was deleted and created again, as by --fresh: ",
                        again,
                        ". If it lost its last records in a crash, ",
                        onward);
            case OTHER_TABLE ->
                Text.format(
                        "{} was written to table {} up to offset {}, and the settings name another table: restore"
                                + " {table.name.format}, or set {exactly.once.table} to a new table to write these records again",
                        topic,
                        otherTable,
                        last);
        };
    }
}
