package dev.millrace.connector.jdbc.sink.row;

import java.util.List;
import java.util.Objects;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * A record and the row that it was converted to. The row is null if there is nothing to write, and the record then just advances the offset. Examples are a
 * record that has failed, a record that describes a table and carries no row, and a tombstone that can match no row.
 */
public record Item(SinkRecord record, @Nullable SinkRow row) {

    public static List<SinkRecord> records(List<Item> items) {
        return items.stream().map(Item::record).toList();
    }

    public static List<SinkRow> rows(List<Item> items) {
        return items.stream().map(Item::row).filter(Objects::nonNull).toList();
    }
}
