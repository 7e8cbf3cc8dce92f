package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.rows.connect.HeaderText;
import dev.millrace.rows.connect.Mirror;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Removes the keys that a mirror makes up for the rows of a source table without a key, so that the target table gets no column for those keys. */
public final class KeylessRows {

    private KeylessRows() {}

    /**
     * Returns a record without its key, if a mirror has made that key up; any other record is returned unchanged. A tombstone with a made-up key carries the
     * deleted row in a header, and the returned record has that row as its value.
     */
    public static SinkRecord withoutKey(SinkRecord record) {
        if (!Mirror.isKeyless(record)) {
            return record;
        }
        Header deleted = record.headers().lastWithName(Mirror.ROW);
        return record.newRecord(
                record.topic(),
                record.kafkaPartition(),
                null,
                null,
                deleted == null ? record.valueSchema() : deleted.schema(),
                deleted == null ? record.value() : deleted.value(),
                record.timestamp());
    }

    /**
     * Returns whether a result of {@link #withoutKey} is a delete. Testing for a null value is not enough, since that method puts the deleted row in the value.
     */
    public static boolean isDelete(SinkRecord record) {
        return record.value() == null || record.headers().lastWithName(Mirror.ROW) != null;
    }

    /** For the delete of a row without a key, returns how many equal rows must stay in the table. Returns null for any other record. */
    static @Nullable Long equalRows(SinkRecord record) throws RowException {
        String count =
                record.key() == null && Mirror.isKeyless(record) ? HeaderText.of(record, Mirror.EQUAL_ROWS) : null;
        if (count != null && !count.matches("\\d{1,18}")) {
            throw new RowException("the record has a damaged header " + Mirror.EQUAL_ROWS);
        }
        return count == null ? null : Long.valueOf(count);
    }
}
