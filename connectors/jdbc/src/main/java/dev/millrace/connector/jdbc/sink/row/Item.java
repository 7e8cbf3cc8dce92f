package dev.millrace.connector.jdbc.sink.row;

import java.util.List;
import java.util.Objects;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** A record and its row. A record without a row has failed, defines a table or deletes nothing, and only moves the offset. */
public record Item(SinkRecord record, @Nullable SinkRow row) {

    public static List<SinkRecord> records(List<Item> items) {
        return items.stream().map(Item::record).toList();
    }

    public static List<SinkRow> rows(List<Item> items) {
        return items.stream().map(Item::row).filter(Objects::nonNull).toList();
    }
}
