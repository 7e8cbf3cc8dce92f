package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.source.scan.Cursor;
import dev.millrace.connector.jdbc.source.scan.Position;
import dev.millrace.connector.jdbc.source.scan.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * Turns the rows of a scan into batches of records. Only the last row of a group has the group's key as its offset. Batches end
 * there, and workers end their transactions only between batches.
 */
final class RecordBatches implements Cursor.Output {

    private final TopicNames.Topic topic;
    private final Map<String, String> partition;
    private final OffsetFormat offsets;
    private final RecordKeys keys;
    private final int batchRows;
    private final Consumer<List<SourceRecord>> batches;

    RecordBatches(
            TopicNames.Topic topic,
            ScanPlan plan,
            RecordKeys keys,
            int batchRows,
            Consumer<List<SourceRecord>> batches) {
        this.topic = topic;
        this.partition = plan.partitions().get(0);
        this.offsets = plan.offsetFormat();
        this.keys = keys;
        this.batchRows = batchRows;
        this.batches = batches;
    }

    @Override
    public void accept(List<Row> rows, Position before, Position after) {
        Map<String, Object> offset = offsets.write(before);
        List<SourceRecord> batch = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            boolean isLast = i + 1 == rows.size();
            boolean endsGroup = isLast || !rows.get(i + 1).key().equals(row.key());
            if (endsGroup) {
                offset = isLast ? offsets.write(after, row.key()) : offsets.write(Position.after(row.key()));
            }
            SchemaAndValue key = keys.of(row.value());
            SourceRecord record = new SourceRecord(
                    partition,
                    offset,
                    topic.name(),
                    key.schema(),
                    key.value(),
                    row.value().schema(),
                    row.value());
            keys.addName(record.headers());
            if (topic.table() != null) {
                record.headers().add(topic.table());
            }
            batch.add(record);
            if (isLast || (endsGroup && batch.size() >= batchRows)) {
                batches.accept(batch);
                batch = new ArrayList<>();
            }
        }
    }
}
